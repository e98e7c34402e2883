package io.membership.leadership.internal.voter;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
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

	@Test
	void aNewLeadingVoterWhoseClocksAreAheadDoesNotEndALeaseEarly() throws IOException {
		Duration skew = Duration.ofDays(1);
		ReplicatedTable ahead = new ReplicatedTable(() -> this.nanos.get() + skew.toNanos(), skew::toMillis);
		this.first.onBecameLeader();
		ahead.apply(1, this.first.toLogEntry(CommandCodec.encode(new Command.Open("one", LEASE, 0))));
		ahead.onBecameLeader();
		pass(LEASE - 1);
		assertThat(ahead.hasExpiredEntries()).as("expired before the end of the lease").isFalse();
		pass(10);
		assertThat(ahead.hasExpiredEntries()).isTrue();
	}

	@Test
	void tokensThatAreAheadOfTheClockKeepRisingAfterARestartFromASnapshot() throws IOException {
		this.first.onBecameLeader();
		replicate(new Command.Floor(1_000_000));
		pass(2 * LEASE);
		long holder = replicate(new Command.Open("one", LEASE, 0)).value();
		Command acquire = new Command.Acquire(holder, "reports");
		long before = replicate(acquire).value();
		ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
		this.first.save(new DataOutputStream(snapshot));
		this.first.load(new DataInputStream(new ByteArrayInputStream(snapshot.toByteArray())));
		assertThat(replicate(acquire).value()).isGreaterThan(before);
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
