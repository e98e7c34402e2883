package io.membership.wire;

import java.util.stream.Stream;

import io.membership.testing.Allocations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Limits for the garbage of the codec, which does not depend on the machine's load. */
class CodecAllocationTests {

	private static final byte[] ADDRESS = { 10, 0, 0, 1 };

	private static final byte[] VERSIONS = { 1, 5, 2, 0, 0, 0 };

	private static final int REPEATS = 1000;

	static Stream<Message> messages() {
		return Stream.of(new Message.Ping(123456, "node-0042", ADDRESS, 7946, "node-0001"),
				new Message.Ack(123456, null), new Message.Suspect(7, "node-0042", "node-0001"),
				new Message.Alive(7, "node-0042", ADDRESS, 7946, null, VERSIONS));
	}

	@ParameterizedTest
	@MethodSource("messages")
	void aMessageTakesAFewHundredBytes(Message message) {
		byte[] encoded = MessageCodec.encode(message);
		assertThat(each(() -> MessageCodec.encode(message))).isLessThan(300);
		assertThat(each(() -> MessageCodec.decode(encoded, 0, encoded.length))).isLessThan(360);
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
