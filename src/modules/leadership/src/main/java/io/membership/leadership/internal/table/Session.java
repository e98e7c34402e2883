package io.membership.leadership.internal.table;

/**
 * A session: until it expires, its member may hold locks. Times are those of the table's
 * clock, in milliseconds.
 *
 * @param id number of the session, never reused
 * @param member name of the member, untrusted text
 * @param lease how long the session lives after each renewal
 * @param lockDelay how long its locks stay taken after it has ended without a release
 * @param deadline when the session ends unless it is renewed
 */
public record Session(long id, String member, long lease, long lockDelay, long deadline) {

	Session renewed(long now) {
		return new Session(this.id, this.member, this.lease, this.lockDelay, now + this.lease);
	}

}
