package io.membership.channel.internal.topic;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

import io.membership.channel.ChannelVectors;
import io.membership.channel.internal.topic.TopicPacket.Data;
import io.membership.channel.internal.topic.TopicPacket.Position;
import io.membership.channel.internal.topic.TopicPacket.Range;
import io.membership.channel.internal.topic.TopicPacket.Route;
import io.membership.channel.internal.topic.TopicPacket.Segment;
import io.membership.channel.internal.topic.TopicPacket.Status;
import io.membership.channel.internal.topic.TopicPacket.StreamId;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.MessageCodec;
import io.membership.testing.Allocations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

/** The golden vectors of reliable topics. */
class TopicPacketVectorTests {

	private static final long A = Peer.idOf("a", 1_700_000_000_000L);

	private static final long B = Peer.idOf("b", 1_700_000_000_000L);

	private static final long C = Peer.idOf("c", 1_700_000_000_000L);

	private static final byte[] PAYLOAD = HexFormat.of().parseHex("03656e64" + "036f6e65" + "00" + "ac0268656164");

	static Stream<Arguments> messages() {
		StreamId stream = new StreamId(A, "_messages", -2);
		Range range = new Range(2, new Position(3, 5), 4, new Position(9, 200));
		return Stream.of(
				arguments("segment",
						new Data(new Route(A, B, 0), stream, true, 1_000_000, range,
								new Segment(8, 12, new Payload(PAYLOAD, 0)))),
				arguments("heartbeat",
						new Data(new Route(C, B, 0), new StreamId(A, "_members", 7), false, 1_000_000, range, null)),
				arguments("status",
						new Status(new Route(B, A, C), stream, true, 1_000_000, 6, Long.MIN_VALUE | 6, 150, 0)),
				arguments("part",
						new Data(new Route(A, B, 0), stream, false, 1_000_000, range,
								new Segment(8, 12, SegmentPart.split(new Payload(PAYLOAD, 0), 4, 10).get(0)))),
				arguments("status-of-parts",
						new Status(new Route(B, A, C), stream, true, 1_000_000, 6, Long.MIN_VALUE | 6, 150, 300)));
	}

	@ParameterizedTest
	@MethodSource("messages")
	void aMessageMatchesItsVector(String name, TopicPacket expected) throws WireException {
		TopicPacket decoded = TopicPacket.decode((ExtensionMessage) MessageCodec.decode(ChannelVectors.bytes(name), 0,
				ChannelVectors.bytes(name).length));
		assertThat(decoded).usingRecursiveComparison()
			.withEqualsForType((one, other) -> Arrays.equals(one.toByteArray(), other.toByteArray()), Payload.class)
			.isEqualTo(expected);
		assertThat(MessageCodec.encode(decoded.encode())).isEqualTo(ChannelVectors.bytes(name));
	}

	@Test
	void aSegmentIsCopiedOnceToBeSentAndNotAtAllToBeDecoded() {
		byte[] payload = new byte[900_000];
		Data data = new Data(new Route(A, B, C), new StreamId(A, "t".repeat(TopicPacket.MAX_TOPIC_NAME_BYTES), -2),
				true, 1, new Range(0, Position.START, 0, Position.START), new Segment(0, 0, new Payload(payload, 0)));
		ExtensionMessage received = new ExtensionMessage(ExtensionMessage.Kind.SEGMENT, data.encode().body());
		assertThat(Allocations.of(() -> MessageCodec.encode(data.encode()))).isLessThan(payload.length * 11L / 10);
		assertThat(Allocations.of(() -> TopicPacket.decode(received))).isLessThan(payload.length / 10);
	}

	@Test
	void theIdOfARunMatchesItsVector() {
		assertThat(A).isEqualTo(ByteBuffer.wrap(ChannelVectors.bytes("id")).getLong());
	}

	@Test
	void aPayloadHasAContinuationWholeMessagesAndAFirstFragment() throws WireException {
		Reassembler.Content content = Reassembler.parseSegment(new Payload(PAYLOAD, 0));
		List<ByteBuffer> parts = new ArrayList<>(content.wholeMessages().stream().map(ByteBuffer::wrap).toList());
		parts.add(0, content.continuation());
		parts.add(content.firstFragment());
		assertThat(parts).map((part) -> StandardCharsets.UTF_8.decode(part).toString())
			.containsExactly("end", "one", "", "head");
		assertThat(content.fragmentedMessageLength()).isEqualTo(300);
	}

}
