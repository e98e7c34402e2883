package io.membership.testing;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** The system clock with an offset that a test can change. Thread-safe. */
public final class ShiftedClock extends Clock {

	private volatile Duration offset = Duration.ZERO;

	/** Creates a clock without an offset. */
	public ShiftedClock() {
	}

	/**
	 * Sets the offset.
	 * @param offset how far this clock is ahead of the system clock
	 */
	public void shift(Duration offset) {
		this.offset = offset;
	}

	@Override
	public Instant instant() {
		return Instant.now().plus(this.offset);
	}

	@Override
	public ZoneId getZone() {
		return ZoneOffset.UTC;
	}

	@Override
	public Clock withZone(ZoneId zone) {
		throw new UnsupportedOperationException();
	}

}
