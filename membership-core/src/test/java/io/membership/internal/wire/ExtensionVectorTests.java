package io.membership.internal.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import io.membership.cluster.internal.AnnouncedTags;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.RefusalTrailer;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.WireException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static io.membership.internal.wire.ExtensionVectors.RUN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.params.provider.Arguments.arguments;

/** The fields and flags that this library adds to the messages of memberlist and Serf. */
class ExtensionVectorTests {

	private static final byte[] IP = { 10, 0, 0, 1 };

	private static final byte[] VSN = { 1, 5, 2, 2, 5, 4 };

	private static final int ALL = Message.Alive.CAPABILITY_CHANNELS | Message.Alive.CAPABILITY_RECIPIENT_CHECK
			| Message.Alive.CAPABILITY_EXIT_WATCH;

	private static final String SPAN = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

	static Stream<Arguments> packets() {
		return Stream.of(arguments("alive", new Message.Alive(3, "a", IP, 7946, null, VSN, ALL, RUN)),
				arguments("dead", new Message.Dead(3, "a", "b", RUN)));
	}

	static Stream<Arguments> streams() {
		Message.NodeState exited = new Message.NodeState("a", IP, 7946, null, 3, 2, VSN, ALL, RUN, true);
		return Stream.of(arguments("push-pull", new Message.PushPull(false, List.of(exited), new byte[0])),
				arguments("push-pull-searching", new Message.PushPull(true, List.of(), new byte[0], true, 0)),
				arguments("push-pull-application", new Message.PushPull(true, List.of(), new byte[0], false, 0x1234)));
	}

	static Stream<Arguments> serf() {
		return Stream.of(arguments("user-event", new SerfMessage.UserEvent(7, "deploy", text("v2"), false, SPAN, 0)),
				arguments("query",
						new SerfMessage.Query(7, 9, IP, 7946, "a", List.of(),
								SerfMessage.Query.FLAG_REFUSALS | SerfMessage.Query.FLAG_STREAMS, 0, 1_000_000_000,
								"load", text("v2"), SPAN, 0, 0)),
				arguments("direct-query",
						new SerfMessage.Query(7, 9, IP, 7946, "a", List.of(), SerfMessage.Query.FLAG_NO_BROADCAST, 0,
								1_000_000_000, "load", text("v2"), "", RUN, RUN + 1)),
				arguments("direct-response", new SerfMessage.QueryResponse(7, 9, "b", 0, text("ok"), RUN)),
				arguments("query-refusal",
						new SerfMessage.QueryResponse(7, 9, "b", SerfMessage.QueryResponse.FLAG_REFUSED, text("busy"))),
				arguments("query-rejection", new SerfMessage.QueryResponse(7, 9, "b",
						SerfMessage.QueryResponse.FLAG_REFUSED | SerfMessage.QueryResponse.FLAG_NOT_RUN, text("busy"))),
				arguments("query-failure", new SerfMessage.QueryResponse(7, 9, "b",
						SerfMessage.QueryResponse.FLAG_REFUSED, text("failed"), 0, "a.B")));
	}

	@ParameterizedTest
	@MethodSource("packets")
	void aPacketMatchesItsVector(String name, Message expected) throws WireException {
		Message decoded = ExtensionVectors.packet(name);
		assertThat(decoded).usingRecursiveComparison().isEqualTo(expected);
		assertThat(MessageCodec.encode(decoded)).isEqualTo(ExtensionVectors.bytes(name));
	}

	@ParameterizedTest
	@MethodSource("streams")
	void aStreamMessageMatchesItsVector(String name, Message expected) throws WireException {
		Message decoded = ExtensionVectors.stream(name);
		assertThat(decoded).usingRecursiveComparison().isEqualTo(expected);
		assertThat(MessageCodec.encodeStream(decoded)).isEqualTo(ExtensionVectors.bytes(name));
	}

	@ParameterizedTest
	@MethodSource("serf")
	void aSerfMessageMatchesItsVector(String name, SerfMessage expected) throws WireException {
		SerfMessage decoded = SerfCodec.decode(ExtensionVectors.bytes(name));
		assertThat(decoded).usingRecursiveComparison().isEqualTo(expected);
		assertThat(SerfCodec.encode(decoded)).isEqualTo(ExtensionVectors.bytes(name));
	}

	@Test
	void aTrailerMatchesItsVector() {
		byte[] refusal = ExtensionVectors.bytes("label-refusal");
		assertThat(RefusalTrailer.append(StreamCodec.encodeLabelRefusal(), 0x1234)).isEqualTo(refusal);
		assertThat(RefusalTrailer.read(ByteBuffer.wrap(refusal))).isEqualTo(0x1234);
		assertThat(RefusalTrailer.read(ByteBuffer.wrap(refusal, 0, refusal.length - 1))).isZero();
		byte[] ack = ExtensionVectors.bytes("ack-searching");
		assertThat(RefusalTrailer.append(MessageCodec.encodeStream(new Message.Ack(1, null)),
				FrameRefusedException.SEARCHING))
			.isEqualTo(ack);
		assertThat(RefusalTrailer.read(ByteBuffer.wrap(ack))).isEqualTo(FrameRefusedException.SEARCHING);
	}

	@Test
	void theKindsKeepTheirNumbers() {
		assertThat(Arrays.stream(ExtensionMessage.Kind.values()).map(Enum::name)).startsWith("SEGMENT", "STATUS",
				"CHANNEL", "WATCH", "RECIPIENT");
	}

	@Test
	void anUnknownKindIsDropped() {
		assertThatExceptionOfType(WireException.class)
			.isThrownBy(() -> MessageCodec.decode(new byte[] { (byte) 192, (byte) 255 }, 0, 2))
			.satisfies((ex) -> assertThat(ex.reason()).isEqualTo(WireDrop.UNKNOWN_TYPE));
	}

	@Test
	void theTagOfChannelsIsTheRunIdInBase36() {
		assertThat(AnnouncedTags.formatChannelsTag(RUN)).isEqualTo("loyw3v28");
		assertThat(AnnouncedTags.formatChannelsTag(-RUN)).isEqualTo("-loyw3v28");
	}

	private static byte[] text(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

}
