package io.membership.leadership.internal.session;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;

import io.membership.leadership.Consistency;
import io.membership.leadership.internal.session.HeldLock.Release;
import io.membership.leadership.internal.table.Answer;
import io.membership.leadership.internal.table.Command;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a session of this member alive, and acquires and releases locks with it. Opens
 * the session for the first lock, and a new one after it has expired. Renewals have a
 * dedicated thread and connection, so no number of requests or releases delays them.
 * Thread-safe.
 */
public final class SessionKeeper implements AutoCloseable {

	/** Renewals within a lease, so that some may fail. */
	private static final int RENEWALS = 4;

	private static final long CLOSE_LIMIT_MILLIS = 2000;

	private static final Duration RETRY = Duration.ofMillis(250);

	private static final Logger logger = LoggerFactory.getLogger(SessionKeeper.class);

	private final VoterConnection voters;

	/** Separate, because a request that times out resets its whole connection. */
	private final VoterConnection renewals;

	private final LeaseClock clock;

	private final Supplier<String> member;

	private final Duration lease;

	private final Duration lockDelay;

	/** Locks that this process holds, is acquiring or is releasing. */
	private final Set<String> busy = ConcurrentHashMap.newKeySet();

	/** Releases that no voter has confirmed yet. */
	private final Queue<Release> unconfirmed = new LinkedBlockingQueue<>();

	private final Worker worker = new Worker("membership-session", this::keepAlive);

	private final Worker releaser = new Worker("membership-lock-release", this::repeatReleases);

	private volatile @Nullable MemberSession session;

	/** Renewals since there was a lock; confined to the worker. */
	private int idle;

	public SessionKeeper(VoterConnection voters, LeaseClock clock, Supplier<String> member, Duration lease,
			Duration lockDelay) {
		this.voters = voters;
		this.renewals = voters.separate();
		this.clock = clock;
		this.member = member;
		this.lease = lease;
		this.lockDelay = lockDelay;
	}

	/** Starts renewing the session. */
	public void start() {
		this.worker.start();
		this.releaser.start();
	}

	/**
	 * Acquires a lock if it is free. Blocks for at most a few seconds.
	 * @param name name of the lock
	 * @return the lock; empty if another member or another caller in this process has it
	 * @throws IOException if no leader has answered in time
	 */
	public Optional<HeldLock> tryLock(String name) throws IOException {
		if (!this.busy.add(name)) {
			return Optional.empty();
		}
		MemberSession current = null;
		try {
			// most attempts end here, without an entry in the log
			if (this.voters.read(name, Consistency.LEASED).locks().isEmpty()) {
				current = open();
			}
		}
		finally {
			if (current == null) {
				this.busy.remove(name);
			}
		}
		return (current != null) ? acquire(current, name) : Optional.empty();
	}

	private Optional<HeldLock> acquire(MemberSession current, String name) throws IOException {
		Answer answer;
		try {
			answer = this.voters.send(new Command.Acquire(current.id(), name));
		}
		catch (IOException ex) {
			// this member may have it without knowing
			this.unconfirmed.add(new Release(current.id(), name, 0));
			throw ex;
		}
		if (answer.done()) {
			HeldLock lock = new HeldLock(this, current, name, answer.value());
			if (lock.isValid()) {
				return Optional.of(lock);
			}
			// the answer came after the end of the lease
			lock.close();
			return Optional.empty();
		}
		this.busy.remove(name);
		if (answer.status() == Answer.Status.NO_SESSION) {
			current.end();
		}
		if (answer.status() == Answer.Status.FULL) {
			throw new IOException("The voters have reached their limit of roles");
		}
		return Optional.empty();
	}

	private synchronized MemberSession open() throws IOException {
		MemberSession current = this.session;
		if (current != null && current.isValid()) {
			return current;
		}
		long sent = this.clock.nanos();
		Answer answer = this.renewals
			.send(new Command.Open(this.member.get(), this.lease.toMillis(), this.lockDelay.toMillis()));
		if (!answer.done()) {
			throw new IOException("The voters have reached their limit of sessions");
		}
		MemberSession opened = new MemberSession(answer.value(), this.lease, this.clock, sent);
		this.session = opened;
		return opened;
	}

	void release(Release release) {
		try {
			finish(release);
		}
		catch (IOException ex) {
			logger.debug("Could not release a role at the voters; retrying", ex);
			this.unconfirmed.add(release);
		}
	}

	/**
	 * Releases a lock even if the session has expired locally: the voters may consider it
	 * alive for a few more seconds, during which another member could already use the
	 * lock.
	 */
	private void finish(Release release) throws IOException {
		long id = release.session();
		long token = release.token();
		if (token == 0) {
			Answer answer = this.voters.send(new Command.Acquire(id, release.lock()));
			token = answer.done() ? answer.value() : 0;
		}
		if (token != 0) {
			this.voters.send(new Command.Release(id, release.lock(), token));
		}
		this.busy.remove(release.lock());
	}

	private Duration repeatReleases() {
		try {
			for (Release next = this.unconfirmed.peek(); next != null; next = this.unconfirmed.peek()) {
				finish(next);
				this.unconfirmed.remove(next);
			}
		}
		catch (IOException ex) {
			logger.debug("Could not release a role at the voters; retrying", ex);
		}
		return this.lease.dividedBy(RENEWALS);
	}

	private Duration keepAlive() {
		MemberSession current = this.session;
		try {
			if (current != null && current.isValid()) {
				renew(current);
			}
			return this.lease.dividedBy(RENEWALS);
		}
		catch (IOException ex) {
			logger.debug("Could not renew the session with the voters; retrying", ex);
			return RETRY;
		}
	}

	/** Lets a session expire if it has held no lock for a whole lease. */
	private void renew(MemberSession current) throws IOException {
		this.idle = this.busy.isEmpty() ? this.idle + 1 : 0;
		if (this.idle > RENEWALS && endIfUnused(current)) {
			this.renewals.send(new Command.Close(current.id()));
			return;
		}
		long sent = this.clock.nanos();
		if (this.renewals.send(new Command.Renew(current.id())).done()) {
			current.renewed(sent);
		}
		else {
			current.end();
			logger.warn("The voters have ended the session of this member, which loses its roles");
		}
	}

	/** Excludes {@link #open()}, so that a new lock never gets a closing session. */
	private synchronized boolean endIfUnused(MemberSession current) {
		if (!this.busy.isEmpty()) {
			return false;
		}
		current.end();
		return true;
	}

	/**
	 * Invalidates the session and all locks immediately, without notifying the voters.
	 */
	public void invalidate() {
		MemberSession current = this.session;
		if (current != null) {
			current.end();
		}
	}

	private void endInTime(MemberSession current) {
		Thread closing = new Thread(() -> end(current), "membership-session-end");
		closing.setDaemon(true);
		closing.start();
		try {
			closing.join(CLOSE_LIMIT_MILLIS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void end(MemberSession current) {
		try {
			this.voters.send(new Command.Close(current.id()));
		}
		catch (IOException ex) {
			logger.debug("Could not close the session with the voters; it expires with its lease", ex);
		}
	}

	/**
	 * Closes the session, which invalidates its locks. If a task may still be using one,
	 * the voters keep the locks until the lease and the lock delay have expired. Blocks
	 * for at most two seconds.
	 */
	@Override
	public void close() {
		this.releaser.end();
		this.worker.stop();
		MemberSession current = this.session;
		if (current != null && current.isValid()) {
			current.end();
			if (this.busy.isEmpty()) {
				endInTime(current);
			}
			else {
				logger.info(
						"Stopping with {} roles still in use; other members can acquire them when the lease expires",
						this.busy.size());
			}
		}
		this.renewals.close();
		this.busy.clear();
		this.unconfirmed.clear();
	}

}
