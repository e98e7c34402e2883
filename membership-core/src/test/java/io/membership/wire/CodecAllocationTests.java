package io.membership.wire;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.membership.testing.Allocations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Limits for the garbage of the codec, which does not depend on the machine's load. */
class CodecAllocationTests {

	private static final byte[] ADDRESS = { 10, 0, 0, 1 };

	private static final byte[] VERSIONS = { 1, 5, 2, 0, 0, 0 };

	private static final int REPEATS = 1000;

	/** The header of an array, and the most padding. */
	private static final int ARRAY_OVERHEAD = 24;

	private static final int NODES = 1000;

	/** Messages, and the size of their records, fields and boxed sequence numbers. */
	static Stream<Arguments> messages() {
		return Stream.of(Arguments.of(new Message.Ping(123456, "node-0042", ADDRESS, 7946, "node-0001"), 200),
				Arguments.of(new Message.Ack(123456, null), 48),
				Arguments.of(new Message.Suspect(7, "node-0042", "node-0001"), 144),
				Arguments.of(new Message.Alive(7, "node-0042", ADDRESS, 7946, null, VERSIONS, 3), 128));
	}

	@ParameterizedTest
	@MethodSource("messages")
	void aMessageTakesOnlyItsBytesOrItsRecord(Message message, int recordBytes) {
		byte[] encoded = MessageCodec.encode(message);
		assertThat(each(() -> MessageCodec.encode(message))).isLessThanOrEqualTo(encoded.length + ARRAY_OVERHEAD);
		PacketCodec codec = new PacketCodec(Settings.plain());
		Received received = new Received();
		assertThat(each(() -> {
			received.messages.clear();
			codec.decode(encoded, received);
		})).isLessThanOrEqualTo(recordBytes + 8);
		assertThat(received.messages).hasSize(1);
	}

	@Test
	void aLargeStateIsCompressedWithoutACopyAndDecodedIntoLittleMoreThanItsRecords() {
		List<Message.NodeState> nodes = IntStream.range(0, NODES)
			.mapToObj((i) -> new Message.NodeState("node-" + (10_000 + i), ADDRESS, 7946, null, 1, 0, VERSIONS, 3))
			.toList();
		Message state = new Message.PushPull(false, nodes, new byte[0]);
		StreamCodec codec = new StreamCodec(Settings.compressed());
		byte[] plain = MessageCodec.encodeStream(state);
		assertThat(Allocations.of(() -> MessageCodec.encodeStream(state))).isLessThan(plain.length + 2000);
		// 64 KiB of this are the table of the encoder
		assertThat(Allocations.of(() -> codec.encodeReply(state))).isLessThan(120_000);
		assertThat(Allocations.of(() -> MessageCodec.decodeStream(plain, 0, plain.length))).isLessThan(140 * NODES);
	}

	@Test
	void decompressionAllocatesLittleMoreThanItsOutput() {
		byte[] plain = new byte[100_000];
		for (int i = 0; i < plain.length; i++) {
			plain[i] = (byte) (i % 199);
		}
		byte[] codes = Lzw.compress(plain, 0, plain.length);
		LzwDecoder decoder = new LzwDecoder();
		assertThat(Allocations.of(() -> decoder.decode(codes, 0, codes.length, plain.length)))
			.isLessThan(plain.length + 5000);
	}

	private static long each(Allocations.Action action) {
		return Allocations.of(() -> {
			for (int i = 0; i < REPEATS; i++) {
				action.run();
			}
		}) / REPEATS;
	}

}
