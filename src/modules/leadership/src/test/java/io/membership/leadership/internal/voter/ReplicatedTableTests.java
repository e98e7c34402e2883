package io.membership.leadership.internal.voter;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import io.membership.leadership.internal.table.Answer;
import io.membership.leadership.internal.table.Command;
import io.membership.leadership.internal.table.CommandCodec;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ReplicatedTableTests {

	private static final long LEASE = 5000;

	private final AtomicLong nanos = new AtomicLong();

	private final ReplicatedTable first = new ReplicatedTable(this.nanos::get, () -> 1);

	private final ReplicatedTable second = new ReplicatedTable(this.nanos::get, () -> 1);

	/**
	 * The next leader applies the last entries of the one before when it is elected.
	 */
	@Test
	void theLeaseOfACrashedHolderKeepsRunningDuringTheElection() throws IOException {
		this.first.onBecameLeader();
		replicate(new Command.Tick());
		pass(2 * LEASE);
		long holder = replicate(new Command.Open("one", LEASE, 0)).value();
		assertThat(replicate(new Command.Acquire(holder, "reports")).isSuccess()).isTrue();
		byte[] last = this.first.toLogEntry(CommandCodec.encode(new Command.Renew(holder)));
		pass(LEASE - 1);
		this.second.apply(1, last);
		this.second.onBecameLeader();
		assertThat(this.second.hasExpiredEntries()).isFalse();
		pass(10);
		assertThat(this.second.hasExpiredEntries()).isTrue();
	}

	private void pass(long millis) {
		this.nanos.addAndGet(Duration.ofMillis(millis).toNanos());
	}

	private Answer replicate(Command command) throws IOException {
		byte[] entry = this.first.toLogEntry(CommandCodec.encode(command));
		this.second.apply(1, entry);
		return CommandCodec.decodeAnswer(this.first.apply(1, entry));
	}

}
