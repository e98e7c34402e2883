package io.membership.leadership.internal.session;

/**
 * A lock that this member has acquired. Thread-safe.
 *
 * @param token the fencing token. Tokens increase with each grant, so a store that
 * remembers the highest can reject a stale holder
 */
public record HeldLock(SessionKeeper keeper, MemberSession session, String name, long token) implements AutoCloseable {

	/**
	 * Returns whether no other member can hold the lock now.
	 * @return {@code false} permanently, once the lease has expired
	 */
	public boolean isValid() {
		return this.session.isValid();
	}

	/**
	 * Releases the lock, retrying in the background if no voter responds. Call it once.
	 * After the lease, work may still be running, so the lock delay applies instead.
	 */
	@Override
	public void close() {
		if (isValid()) {
			this.keeper.releaseLock(new Release(this.session.id(), this.name, this.token));
		}
		else {
			this.keeper.abandonLock(this.name);
		}
	}

	/**
	 * A lock to be released.
	 *
	 * @param session id of the session that has or may have it
	 * @param lock its name
	 * @param token its token; 0 if the answer to the request for the lock was lost
	 */
	record Release(long session, String lock, long token) {
	}

}
