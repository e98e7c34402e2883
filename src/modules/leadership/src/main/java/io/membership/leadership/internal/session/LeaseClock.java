package io.membership.leadership.internal.session;

import java.util.function.LongSupplier;

/**
 * The clock that a member uses to time its lease. It never runs slower than real time,
 * and pauses count twice, because a member that was paused needs longer to stop its work.
 * The monotonic clock stops while a virtual machine is suspended, which is detected
 * through the wall clock. Thread-safe.
 */
public final class LeaseClock {

	/** Smaller wall clock adjustments are ignored. */
	static final long SUSPENSION_THRESHOLD_NANOS = 1_000_000_000L;

	private static final long NANOS_PER_MILLI = 1_000_000L;

	private final LongSupplier nanoTime;

	private final LongSupplier wallMillis;

	private final LongSupplier stalledNanos;

	private long lastNanos;

	private long lastWallMillis;

	private long suspendedNanos;

	public LeaseClock(LongSupplier nanoTime, LongSupplier wallMillis, LongSupplier stalledNanos) {
		this.nanoTime = nanoTime;
		this.wallMillis = wallMillis;
		this.stalledNanos = stalledNanos;
		this.lastNanos = nanoTime.getAsLong();
		this.lastWallMillis = wallMillis.getAsLong();
	}

	/** Returns the nanoseconds since an arbitrary origin. */
	public synchronized long nanos() {
		long now = this.nanoTime.getAsLong();
		long wall = this.wallMillis.getAsLong();
		long ahead = (wall - this.lastWallMillis) * NANOS_PER_MILLI - (now - this.lastNanos);
		if (ahead > SUSPENSION_THRESHOLD_NANOS) {
			this.suspendedNanos += ahead;
		}
		this.lastNanos = now;
		this.lastWallMillis = wall;
		return now + this.suspendedNanos + this.stalledNanos.getAsLong();
	}

}
