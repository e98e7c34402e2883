package io.membership.leadership.internal.session;

import java.time.Duration;

/**
 * This member's local view of its session. Once it has expired, it stays expired.
 * Thread-safe.
 */
final class MemberSession {

	/** The lease divided by this is reserved for clock drift. */
	private static final long DRIFT_MARGIN_DIVISOR = 100;

	private final long id;

	private final LeaseClock clock;

	private final long leaseNanos;

	private volatile long validUntilNanos;

	private volatile boolean expired;

	MemberSession(long id, Duration lease, LeaseClock clock, long sent) {
		this.id = id;
		this.clock = clock;
		this.leaseNanos = lease.toNanos() - lease.toNanos() / DRIFT_MARGIN_DIVISOR;
		this.validUntilNanos = sent + this.leaseNanos;
	}

	long id() {
		return this.id;
	}

	/**
	 * Records a renewal.
	 * @param sent time of the clock before the request that renewed the session
	 */
	void recordRenewal(long sent) {
		this.validUntilNanos = sent + this.leaseNanos;
	}

	void invalidate() {
		this.expired = true;
	}

	/** Whether no other member can have a lock of this session. */
	boolean isValid() {
		if (!this.expired && this.clock.nanos() - this.validUntilNanos >= 0) {
			this.expired = true;
		}
		return !this.expired;
	}

}
