package io.membership.leadership.internal.session;

/** A lock that this member has acquired. Thread-safe. */
public final class HeldLock implements AutoCloseable {

	private final SessionKeeper keeper;

	private final MemberSession session;

	private final String name;

	private final long token;

	HeldLock(SessionKeeper keeper, MemberSession session, String name, long token) {
		this.keeper = keeper;
		this.session = session;
		this.name = name;
		this.token = token;
	}

	/**
	 * Returns the fencing token. Tokens increase with each grant, so a store that
	 * remembers the highest can reject a stale holder.
	 */
	public long token() {
		return this.token;
	}

	/**
	 * Returns whether no other member can hold the lock now.
	 * @return {@code false} permanently, once the lease has expired
	 */
	public boolean isValid() {
		return this.session.isValid();
	}

	/**
	 * Releases the lock, retrying in the background if no voter responds. Call it once.
	 */
	@Override
	public void close() {
		this.keeper.releaseLock(new Release(this.session.id(), this.name, this.token));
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
