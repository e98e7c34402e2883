package io.membership.internal.wire;

import java.util.List;

import io.membership.internal.spi.ExtensionMessage;
import io.membership.testing.Allocations;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Each layer of the encoding copies a large payload once. */
class PayloadCopyTests {

	private static final byte[] PAYLOAD = new byte[900_000];

	@Test
	void aQueryCopiesItsPayloadOnce() {
		SerfMessage.Query query = new SerfMessage.Query(1, 2, new byte[4], 7946, "n0", List.of(), 0, 0, 1, "echo",
				PAYLOAD);
		assertCopiesOnce(() -> SerfCodec.encode(query));
		assertCopiesOnce(() -> SerfCodec.encode(query.reply("n1", 0, PAYLOAD)));
	}

	@Test
	void aMessageCopiesItsPayloadOnce() {
		for (Message message : List.of(new Message.User(PAYLOAD),
				new ExtensionMessage(ExtensionMessage.Kind.SEGMENT, PAYLOAD))) {
			assertCopiesOnce(() -> MessageCodec.encode(message));
			assertCopiesOnce(() -> MessageCodec.encodeStream(message));
		}
	}

	private static void assertCopiesOnce(Allocations.Action encoding) {
		assertThat(Allocations.of(encoding)).isLessThan(PAYLOAD.length * 11L / 10);
	}

}
