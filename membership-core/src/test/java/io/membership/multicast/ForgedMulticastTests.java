package io.membership.multicast;

import java.time.Duration;
import java.util.List;

import io.membership.multicast.MulticastMessage.Digest;
import io.membership.multicast.MulticastMessage.Position;
import io.membership.multicast.MulticastMessage.Stream;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What a node can do to the multicast between two others. */
class ForgedMulticastTests {

	private final MulticastReader reader = new MulticastReader(1_000_000);

	@Test
	void aForgedMessageDoesNotReplaceOneThatWaits() {
		this.reader.real(1);
		this.reader.forged(MulticastReader.packet(MulticastReader.STREAM, 3, "forged"));
		this.reader.real(3);
		this.reader.real(4);
		this.reader.forged(MulticastReader.packet(MulticastReader.STREAM, 4, "forged"));
		this.reader.real(2);
		assertThat(this.reader.delivered).contains("real 1", "real 2", "real 3", "real 4");
	}

	@Test
	void aStreamThatIsSaidToBeAtItsBeginningIsReceivedWhereItIs() {
		this.reader.forged(new Digest(List.of(new Position(MulticastReader.STREAM, 1, 2))));
		this.reader.real(1_000_000);
		assertThat(this.reader.delivered).containsExactly("real 1000000");
	}

	@Test
	void messagesThatWaitTakeNoMoreMemoryThanAllowed() {
		for (int run = 0; run < 100; run++) {
			Stream stream = new Stream("sender", run);
			this.reader.forged(MulticastReader.packet(stream, 1, "first"));
			for (int number = 3; number < 10; number++) {
				this.reader.forged(MulticastReader.packet(stream, number, "x".repeat(1000)));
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
		this.reader.forged(new Digest(List.of(new Position(MulticastReader.STREAM, 1, 9))));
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
		this.reader.forged(new Digest(List.of(new Position(MulticastReader.STREAM, 1, 9))));
		this.reader.run(Duration.ofSeconds(5));
		assertThat(this.reader.receivers).isNotEmpty().doesNotContain(this.reader.stranger);
	}

}
