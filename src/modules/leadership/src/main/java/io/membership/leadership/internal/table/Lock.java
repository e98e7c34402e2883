package io.membership.leadership.internal.table;

/**
 * A lock that is taken, or was until recently.
 *
 * @param name name of the lock, untrusted text
 * @param session id of the session that has it; 0 during the lock delay
 * @param token fencing token of the latest grant
 * @param freeAtMillis when its delay ends, by the table's clock in milliseconds; 0 while
 * a session has the lock
 */
public record Lock(String name, long session, long token, long freeAtMillis) {

	boolean isFreeAt(long time) {
		return this.session == 0 && this.freeAtMillis <= time;
	}

	Lock withLockDelayUntil(long time) {
		return new Lock(this.name, 0, this.token, time);
	}

}
