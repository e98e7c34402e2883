package io.membership.gossip.internal.direct;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

import io.membership.gossip.internal.direct.DirectMessage.Data;
import io.membership.gossip.internal.direct.DirectMessage.Position;
import io.membership.gossip.internal.direct.DirectMessage.Range;
import io.membership.gossip.internal.direct.DirectMessage.Route;
import io.membership.gossip.internal.direct.DirectMessage.Segment;
import io.membership.gossip.internal.direct.DirectMessage.Status;
import io.membership.gossip.internal.direct.DirectMessage.StreamId;
import io.membership.wire.ExtensionVectors;
import io.membership.wire.Message;
import io.membership.wire.MessageCodec;
import io.membership.wire.WireException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

/** The golden vectors of direct broadcast. */
class DirectMessageVectorTests {

	private static final long A = Peer.idOf("a", ExtensionVectors.RUN);

	private static final long B = Peer.idOf("b", ExtensionVectors.RUN);

	private static final long C = Peer.idOf("c", ExtensionVectors.RUN);

	private static final byte[] PAYLOAD = HexFormat.of().parseHex("03656e64" + "036f6e65" + "00" + "ac0268656164");

	static Stream<Arguments> messages() {
		StreamId stream = new StreamId(A, "_messages", -2);
		Range range = new Range(2, new Position(3, 5), 4, new Position(9, 200));
		return Stream.of(
				arguments("segment",
						new Data(new Route(A, B, 0), stream, true, 1_000_000, range, new Segment(8, 12, PAYLOAD))),
				arguments("heartbeat",
						new Data(new Route(C, B, 0), new StreamId(A, "_members", 7), false, 1_000_000, range, null)),
				arguments("status",
						new Status(new Route(B, A, C), stream, true, 1_000_000, 6, Long.MIN_VALUE | 6, 150)));
	}

	@ParameterizedTest
	@MethodSource("messages")
	void aMessageMatchesItsVector(String name, DirectMessage expected) throws WireException {
		DirectMessage decoded = DirectMessage.decode((Message.Extension) ExtensionVectors.packet(name));
		assertThat(decoded).usingRecursiveComparison().isEqualTo(expected);
		assertThat(MessageCodec.encode(decoded.encode())).isEqualTo(ExtensionVectors.bytes(name));
	}

	@Test
	void theIdOfARunMatchesItsVector() {
		assertThat(A).isEqualTo(ByteBuffer.wrap(ExtensionVectors.bytes("id")).getLong());
	}

	@Test
	void aPayloadHasAContinuationWholeMessagesAndAFirstFragment() throws WireException {
		Reassembler.Content content = Reassembler.parse(PAYLOAD);
		List<byte[]> parts = new ArrayList<>(content.messages());
		parts.add(0, content.continuation());
		parts.add(content.head());
		assertThat(parts).map((part) -> new String(part, StandardCharsets.UTF_8))
			.containsExactly("end", "one", "", "head");
		assertThat(content.length()).isEqualTo(300);
	}

}
