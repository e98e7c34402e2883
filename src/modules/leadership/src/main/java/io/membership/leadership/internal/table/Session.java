package io.membership.leadership.internal.table;

/**
 * A session: until it expires, its member may hold locks. Times are those of the table's
 * clock, in milliseconds.
 *
 * @param id number of the session, never reused
 * @param member name of the member, untrusted text
 * @param leaseMillis how long the session lives after each renewal
 * @param lockDelayMillis how long its locks stay taken after it has ended without a
 * release
 * @param deadlineMillis when the session ends unless it is renewed
 */
public record Session(long id, String member, long leaseMillis, long lockDelayMillis, long deadlineMillis) {

	Session withRenewedLease(long now) {
		return new Session(this.id, this.member, this.leaseMillis, this.lockDelayMillis, now + this.leaseMillis);
	}

}
