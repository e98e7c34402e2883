package io.membership.internal.spi;

import java.time.Duration;

/**
 * Permits one event per interval, for example to throttle a repeating warning. The first
 * one always passes. Thread-safe.
 */
public final class RateLimit {

	private final long intervalNanos;

	private boolean everAcquired;

	private long lastAcquiredNanos;

	private long suppressedCount;

	/**
	 * Creates a limit that lets the first event through.
	 * @param interval shortest time between two events that pass
	 */
	public RateLimit(Duration interval) {
		this.intervalNanos = interval.toNanos();
	}

	/**
	 * Takes the permit of the current interval, if it is still there.
	 * @param nanoTime the time, on the same monotonic clock in every call
	 * @return whether the caller may go ahead
	 */
	public boolean tryAcquire(long nanoTime) {
		return tryAcquire(nanoTime, 1);
	}

	/** Like {@link #tryAcquire(long)}, but multiplies the interval by a factor. */
	public synchronized boolean tryAcquire(long nanoTime, int factor) {
		if (this.everAcquired && nanoTime - this.lastAcquiredNanos < factor * this.intervalNanos) {
			this.suppressedCount++;
			return false;
		}
		this.everAcquired = true;
		this.lastAcquiredNanos = nanoTime;
		return true;
	}

	/**
	 * Returns how many events were suppressed since the last call, and resets the count.
	 */
	public synchronized long takeSuppressed() {
		long count = this.suppressedCount;
		this.suppressedCount = 0;
		return count;
	}

	/** Lets the next event through, regardless of the time. */
	public synchronized void reset() {
		this.everAcquired = false;
	}

}
