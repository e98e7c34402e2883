package io.membership.leadership.internal.table;

import java.util.function.LongSupplier;

/**
 * The clock with which one leader timestamps commands during its term: its starting time
 * plus the elapsed monotonic time. Independent of the wall clock. Thread-safe.
 */
public final class LeaderClock {

	private static final long NANOS_PER_MILLI = 1_000_000L;

	private final LongSupplier nanoTime;

	private final long beginMillis;

	private final long beginNanos;

	public LeaderClock(LongSupplier nanoTime, long millis) {
		this.nanoTime = nanoTime;
		this.beginMillis = millis;
		this.beginNanos = nanoTime.getAsLong();
	}

	public long millis() {
		return this.beginMillis + (this.nanoTime.getAsLong() - this.beginNanos) / NANOS_PER_MILLI;
	}

}
