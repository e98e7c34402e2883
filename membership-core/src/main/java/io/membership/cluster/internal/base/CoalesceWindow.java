package io.membership.cluster.internal.base;

/**
 * Tracks a coalescing window, which closes after the quiescent period without events or
 * at the end of the period that started with the first event. Times are nanoseconds of
 * one monotonic clock.
 */
final class CoalesceWindow {

	private final long periodNanos;

	private final long quiescentNanos;

	private boolean open;

	private long firstEventNanos;

	private long lastEventNanos;

	CoalesceWindow(long periodNanos, long quiescentNanos) {
		this.periodNanos = periodNanos;
		this.quiescentNanos = quiescentNanos;
	}

	void recordEvent(long now) {
		if (!this.open) {
			this.open = true;
			this.firstEventNanos = now;
		}
		this.lastEventNanos = now;
	}

	/** Returns whether there are collected events. */
	boolean isOpen() {
		return this.open;
	}

	/**
	 * Returns the nanoseconds until the next flush; zero or negative if it is due. Call
	 * only if open.
	 */
	long nanosUntilFlush(long now) {
		return Math.min(this.firstEventNanos - now + this.periodNanos, this.lastEventNanos - now + this.quiescentNanos);
	}

	/** Called when all collected events were flushed. */
	void close() {
		this.open = false;
	}

}
