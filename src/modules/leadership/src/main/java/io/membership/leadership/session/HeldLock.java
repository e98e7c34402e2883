package io.membership.leadership.session;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** A lock that this member has acquired. Thread-safe. */
public final class HeldLock implements AutoCloseable {

	private final SessionKeeper keeper;

	private final MemberSession session;

	private final String name;

	private final long token;

	private final int generation;

	HeldLock(SessionKeeper keeper, MemberSession session, String name, long token) {
		this.keeper = keeper;
		this.session = session;
		this.name = name;
		this.token = token;
		this.generation = keeper.generation();
	}

	/**
	 * Returns the name of the lock.
	 * @return the name
	 */
	public String name() {
		return this.name;
	}

	/**
	 * Returns the fencing token. Tokens increase with each grant, so a store that
	 * remembers the highest can reject a stale holder.
	 * @return the token
	 */
	public long token() {
		return this.token;
	}

	/**
	 * Returns whether no other member can hold the lock now.
	 * @return {@code false} permanently, once the lease has expired
	 */
	public boolean isValid() {
		return this.session.isValid() && this.generation == this.keeper.generation();
	}

	/**
	 * Returns whether this lock has a time to live that ends within a given time.
	 * @param time the time
	 * @return {@code false} also if the lock is renewed with the member's session
	 */
	public boolean expiresWithin(Duration time) {
		return this.session.isTimed() && this.session.remaining().compareTo(time) < 0;
	}

	/**
	 * Sets a new time to live for a lock that has one.
	 * @param timeToLive the time to live, from now
	 * @param timeout how long to wait for the voters
	 * @return the lock that replaces this one; empty if this one has expired
	 * @throws IOException if no leader has answered in time, or the thread is interrupted
	 */
	public Optional<HeldLock> extend(Duration timeToLive, Duration timeout) throws IOException {
		return this.keeper.extend(this.session.id(), this.name, this.token, timeToLive, timeout);
	}

	/**
	 * Forgets a lock that is no longer valid, instead of releasing it. The voters free it
	 * after its delay. Does not block.
	 */
	public void abandon() {
		this.keeper.forget(this.session, this.name);
	}

	/**
	 * Releases the lock, retrying in the background if no voter responds. Call it once.
	 */
	@Override
	public void close() {
		release(Duration.ZERO);
	}

	/**
	 * Releases the lock, retrying in the background if no voter responds. Call it once.
	 * @param keep how long the lock remains unavailable after the release
	 */
	public void release(Duration keep) {
		this.keeper.release(new Release(this.session, this.name, this.token, keep));
	}

	/** For request threads, which must not wait for each other. */
	void releaseOnThisThread() {
		this.keeper.releaseNow(new Release(this.session, this.name, this.token, Duration.ZERO));
	}

	/**
	 * A lock to be released.
	 * 
	 * @param session the session that has or may have it
	 * @param lock its name
	 * @param token its token; 0 if the answer to the request for the lock was lost
	 * @param keep how long it remains unavailable after the release
	 */
	record Release(MemberSession session, String lock, long token, Duration keep) {
	}

}
