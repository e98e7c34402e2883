package io.membership.leadership.session;

import java.time.Duration;

/** A lock that this member has got. Thread-safe. */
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
	 * Returns the name of the lock.
	 * @return the name
	 */
	public String name() {
		return this.name;
	}

	/**
	 * Returns the fencing token. Each grant of a lock has a higher one than those before,
	 * so a store that remembers the highest can refuse a holder that is late.
	 * @return the token
	 */
	public long token() {
		return this.token;
	}

	/**
	 * Returns whether no other member can have the lock now.
	 * @return {@code false} once the lease is over, for ever
	 */
	public boolean isValid() {
		return this.session.isValid();
	}

	/** Gives the lock back, in the background if no voter answers. Call it once. */
	@Override
	public void close() {
		release(Duration.ZERO);
	}

	/**
	 * Gives the lock back, in the background if no voter answers. Call it once.
	 * @param keep how long the lock stays taken nevertheless
	 */
	public void release(Duration keep) {
		this.keeper.release(new Release(this.session, this.name, this.token, keep));
	}

	/**
	 * A lock to be given back.
	 *
	 * @param session the session that has or may have it
	 * @param lock its name
	 * @param token its token; 0 if the answer to the request for the lock was lost
	 * @param keep how long it stays taken nevertheless
	 */
	record Release(MemberSession session, String lock, long token, Duration keep) {
	}

}
