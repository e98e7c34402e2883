package io.membership.leadership.internal.table;

import java.util.function.LongSupplier;

/**
 * A lower bound for the latest leader's clock, as known to another voter. A voter applies
 * each entry after the leader has timestamped it, sometimes much later: a crashed
 * leader's last entries are applied after the next election. The entry that arrived with
 * the shortest delay therefore determines the bound. Not thread-safe.
 */
public final class ClockFloor {

	private static final long NANOS_PER_MILLI = 1_000_000L;

	/** One millisecond in this many is discounted to allow for clock drift. */
	private static final long DRIFT_MARGIN_DIVISOR = 1000;

	private final LongSupplier nanoTime;

	private long observedLeaderTerm = -1;

	private long observedLeaderMillis;

	private long observedAtNanos;

	/**
	 * Starts from a known lower bound.
	 * @param nanoTime the monotonic clock of this process
	 * @param millis a lower bound for the leader's current time
	 */
	public ClockFloor(LongSupplier nanoTime, long millis) {
		this.nanoTime = nanoTime;
		resetTo(millis);
	}

	/**
	 * Records the time of an entry. The clock of a new leader can be behind the previous
	 * leader's, so its first entry replaces all that is known.
	 * @param leaderTerm the leader's term
	 * @param millis time that the leader's clock had shown before now
	 */
	public void observeLeaderTime(long leaderTerm, long millis) {
		if (leaderTerm != this.observedLeaderTerm || millis > millis()) {
			this.observedLeaderTerm = leaderTerm;
			resetTo(millis);
		}
	}

	private void resetTo(long millis) {
		this.observedLeaderMillis = millis;
		this.observedAtNanos = this.nanoTime.getAsLong();
	}

	public long millis() {
		long since = (this.nanoTime.getAsLong() - this.observedAtNanos) / NANOS_PER_MILLI;
		return this.observedLeaderMillis + since - since / DRIFT_MARGIN_DIVISOR;
	}

}
