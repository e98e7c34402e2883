package io.membership.leadership.table;

import java.util.function.LongSupplier;

/**
 * The least that the clock of the latest leader shows, as far as another voter can know.
 * A voter applies each entry after the leader has stamped it, sometimes much later: the
 * last entries of a leader that crashes are applied after the next election. So the entry
 * counts that arrived with the shortest delay. Not thread-safe.
 */
public final class ClockFloor {

	private static final long NANOS = 1_000_000L;

	/** One in so many milliseconds is left out, for clocks that differ in speed. */
	private static final long DRIFT = 1000;

	private final LongSupplier nanoTime;

	private long term = -1;

	private long seenMillis;

	private long seenNanos;

	/**
	 * Creates the clock.
	 * @param nanoTime the monotonic clock of this process
	 * @param millis the least that the leader's clock shows now
	 */
	public ClockFloor(LongSupplier nanoTime, long millis) {
		this.nanoTime = nanoTime;
		set(millis);
	}

	/**
	 * Notes the time of an entry. The clock of a new leader can be behind the one before,
	 * so its first entry replaces all that is known.
	 * @param leaderTerm number of the election that the leader had won
	 * @param millis time that the leader's clock had shown before now
	 */
	public void see(long leaderTerm, long millis) {
		if (leaderTerm != this.term || millis > millis()) {
			this.term = leaderTerm;
			set(millis);
		}
	}

	private void set(long millis) {
		this.seenMillis = millis;
		this.seenNanos = this.nanoTime.getAsLong();
	}

	/**
	 * Returns the time.
	 * @return milliseconds
	 */
	public long millis() {
		long since = (this.nanoTime.getAsLong() - this.seenNanos) / NANOS;
		return this.seenMillis + since - since / DRIFT;
	}

}
