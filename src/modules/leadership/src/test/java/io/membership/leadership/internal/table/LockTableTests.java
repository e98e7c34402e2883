package io.membership.leadership.internal.table;

import java.io.IOException;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LockTableTests {

	private static final long LEASE = 8000;

	private static final long DELAY = 1000;

	private final LockTable table = new LockTable(0, 0, -LEASE - DELAY, List.of(), List.of());

	@Test
	void aFreeLockIsGrantedOnce() {
		long one = open(0, "one");
		long two = open(0, "two");
		assertThat(acquire(1, one).isSuccess()).isTrue();
		assertThat(acquire(2, two).status()).isEqualTo(Answer.Status.TAKEN);
	}

	@Test
	void aLateReleaseDoesNotEndTheNextGrant() {
		long one = open(0, "one");
		long first = acquire(1, one).value();
		assertThat(acquire(1, one).value()).isGreaterThan(first);
		assertThat(this.table.apply(2, new Command.Release(one, "reports", first)).isSuccess()).isFalse();
		assertThat(acquire(3, open(3, "two")).status()).isEqualTo(Answer.Status.TAKEN);
	}

	@Test
	void aReleasedLockIsImmediatelyFreeAndItsTokenIncreases() {
		long one = open(0, "one");
		long two = open(0, "two");
		long first = acquire(1, one).value();
		assertThat(this.table.apply(2, new Command.Release(one, "reports", first)).isSuccess()).isTrue();
		assertThat(acquire(2, two).value()).isGreaterThan(first);
	}

	@Test
	void onlyTheHolderReleases() {
		long one = open(0, "one");
		long two = open(0, "two");
		long token = acquire(1, one).value();
		assertThat(this.table.apply(2, new Command.Release(two, "reports", token)).isSuccess()).isFalse();
		assertThat(acquire(3, two).status()).isEqualTo(Answer.Status.TAKEN);
	}

	@Test
	void theLockOfASilentMemberIsFreeAfterItsLeaseAndTheDelay() {
		long one = open(0, "one");
		acquire(1, one);
		long two = open(LEASE - 1, "two");
		assertThat(acquire(LEASE + DELAY - 1, two).status()).isEqualTo(Answer.Status.TAKEN);
		assertThat(acquire(LEASE + DELAY, two).isSuccess()).isTrue();
	}

	@Test
	void aRenewalExtendsTheLease() {
		long one = open(0, "one");
		assertThat(this.table.apply(LEASE - 1, new Command.Renew(one)).isSuccess()).isTrue();
		assertThat(this.table.apply(2 * LEASE - 2, new Command.Renew(one)).isSuccess()).isTrue();
		assertThat(this.table.apply(3 * LEASE - 2, new Command.Renew(one)).status())
			.isEqualTo(Answer.Status.NO_SESSION);
	}

	@Test
	void aClosedSessionFreesItsLocksImmediately() {
		long one = open(0, "one");
		long two = open(0, "two");
		acquire(1, one);
		assertThat(this.table.apply(2, new Command.Close(one)).isSuccess()).isTrue();
		assertThat(acquire(2, two).isSuccess()).isTrue();
	}

	@Test
	void theClockNeverGoesBack() {
		open(100, "one");
		this.table.apply(50, new Command.Tick());
		assertThat(this.table.clockMillis()).isEqualTo(100);
	}

	@Test
	void aTickIsDueWhenASessionOrADelayEnds() {
		long one = open(0, "one");
		acquire(0, one);
		assertThat(this.table.hasExpiredEntries(LEASE - 1)).isFalse();
		assertThat(this.table.hasExpiredEntries(LEASE)).isTrue();
		this.table.apply(LEASE, new Command.Tick());
		assertThat(this.table.sessions()).isEmpty();
		assertThat(this.table.locks()).singleElement().satisfies((lock) -> assertThat(lock.session()).isZero());
		assertThat(this.table.hasExpiredEntries(LEASE + DELAY - 1)).isFalse();
		this.table.apply(LEASE + DELAY, new Command.Tick());
		assertThat(this.table.locks()).isEmpty();
		assertThat(this.table.hasExpiredEntries(Long.MAX_VALUE)).isFalse();
	}

	@Test
	void aTableThatIsRecreatedYearsLaterGrantsHigherTokens() {
		long token = acquire(1000, open(1000, "one")).value();
		LockTable empty = new LockTable();
		empty.apply(2000, new Command.Tick());
		long later = 2000 + LEASE + DELAY;
		long session = empty.apply(later, new Command.Open("one", LEASE, DELAY)).value();
		assertThat(empty.apply(later, new Command.Acquire(session, "reports")).value()).isGreaterThan(token);
	}

	@Test
	void aRecreatedTableGrantsNothingWhileAnEarlierLeaseMayStillBeValid() throws IOException {
		LockTable empty = new LockTable();
		long session = empty.apply(2000, new Command.Open("one", LEASE, DELAY)).value();
		LockTable copy = CodecTests.copy(empty);
		copy.apply(2000 + LEASE - 1, new Command.Renew(session));
		Command.Acquire acquire = new Command.Acquire(session, "reports");
		assertThat(copy.apply(2000 + LEASE + DELAY - 1, acquire).status()).isEqualTo(Answer.Status.TAKEN);
		assertThat(copy.apply(2000 + LEASE + DELAY, acquire).isSuccess()).isTrue();
	}

	@Test
	@Tag("ci")
	void tooManySessionsAreRefused() {
		for (int i = 0; i < LockTable.MAX_SESSIONS; i++) {
			open(0, "one");
		}
		assertThat(this.table.apply(0, new Command.Open("two", LEASE, DELAY)).status()).isEqualTo(Answer.Status.FULL);
	}

	private long open(long time, String member) {
		return this.table.apply(time, new Command.Open(member, LEASE, DELAY)).value();
	}

	private Answer acquire(long time, long session) {
		return this.table.apply(time, new Command.Acquire(session, "reports"));
	}

}
