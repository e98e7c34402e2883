package io.membership.leadership.internal.session;

import java.time.Duration;

/**
 * This member's local view of its session. Once it has expired, it stays expired.
 * Thread-safe.
 */
final class MemberSession {

	/** The lease divided by this is reserved for clock drift. */
	private static final long MARGIN = 100;

	private final long id;

	private final LeaseClock clock;

	private final long leaseNanos;

	private volatile long until;

	private volatile boolean over;

	MemberSession(long id, Duration lease, LeaseClock clock, long sent) {
		this.id = id;
		this.clock = clock;
		this.leaseNanos = lease.toNanos() - lease.toNanos() / MARGIN;
		this.until = sent + this.leaseNanos;
	}

	long id() {
		return this.id;
	}

	/**
	 * Records a renewal.
	 * @param sent time of the clock before the request that renewed the session
	 */
	void renewed(long sent) {
		this.until = sent + this.leaseNanos;
	}

	void end() {
		this.over = true;
	}

	/** Whether no other member can have a lock of this session. */
	boolean isValid() {
		if (!this.over && this.clock.nanos() - this.until >= 0) {
			this.over = true;
		}
		return !this.over;
	}

}
