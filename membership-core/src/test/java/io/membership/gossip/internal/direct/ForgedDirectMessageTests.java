package io.membership.gossip.internal.direct;

import java.time.Duration;
import java.util.List;

import io.membership.gossip.internal.direct.DirectMessage.Digest;
import io.membership.gossip.internal.direct.DirectMessage.Position;
import io.membership.gossip.internal.direct.DirectMessage.Stream;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What a node can do to the direct broadcast between two others. */
class ForgedDirectMessageTests {

	private final DirectMessageReader reader = new DirectMessageReader(1_000_000);

	@Test
	void aForgedMessageDoesNotReplaceOneThatWaits() {
		this.reader.real(1);
		this.reader.forged(DirectMessageReader.packet(DirectMessageReader.STREAM, 3, "forged"));
		this.reader.real(3);
		this.reader.real(4);
		this.reader.forged(DirectMessageReader.packet(DirectMessageReader.STREAM, 4, "forged"));
		this.reader.real(2);
		assertThat(this.reader.delivered).contains("real 1", "real 2", "real 3", "real 4");
	}

	@Test
	void aStreamThatIsSaidToBeAtItsBeginningIsReceivedWhereItIs() {
		this.reader.forged(new Digest(List.of(new Position(DirectMessageReader.STREAM, 1, 2))));
		this.reader.real(1_000_000);
		assertThat(this.reader.delivered).containsExactly("real 1000000");
	}

	@Test
	void messagesThatWaitTakeNoMoreMemoryThanAllowed() {
		for (int run = 0; run < 100; run++) {
			Stream stream = new Stream("sender", run);
			this.reader.forged(DirectMessageReader.packet(stream, 1, "first"));
			for (int number = 3; number < 10; number++) {
				this.reader.forged(DirectMessageReader.packet(stream, number, "x".repeat(1000)));
			}
			assertThat(this.reader.memory.used()).isLessThanOrEqualTo(this.reader.memory.limit());
		}
		this.reader.run(Duration.ofSeconds(12));
		this.reader.real(1);
		assertThat(this.reader.memory.used()).isLessThan(2000);
	}

	@Test
	void aNodeThatReportsMissingMessagesGetsRequestsOnlyWhileItIsAMember() {
		this.reader.addStranger();
		this.reader.real(1);
		this.reader.forged(new Digest(List.of(new Position(DirectMessageReader.STREAM, 1, 9))));
		this.reader.run(Duration.ofMillis(80));
		assertThat(this.reader.receivers).contains(this.reader.stranger);

		this.reader.removeStranger();
		this.reader.receivers.clear();
		this.reader.run(Duration.ofSeconds(5));

		assertThat(this.reader.receivers).isNotEmpty().doesNotContain(this.reader.stranger);
	}

	@Test
	void aReportOfAStrangerBringsItNoRequests() {
		this.reader.real(1);
		this.reader.forged(new Digest(List.of(new Position(DirectMessageReader.STREAM, 1, 9))));
		this.reader.run(Duration.ofSeconds(5));
		assertThat(this.reader.receivers).isNotEmpty().doesNotContain(this.reader.stranger);
	}

}
