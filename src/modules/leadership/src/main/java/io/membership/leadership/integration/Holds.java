package io.membership.leadership.integration;

import java.io.IOException;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

import io.membership.leadership.session.HeldLock;
import io.membership.leadership.session.SessionKeeper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The reentrant locks that threads of this process hold or wait for. Each is acquired
 * first within the process and then in the cluster. Thread-safe.
 */
final class Holds {

	/** The default time to live of {@code JdbcLockRegistry}. */
	private static final Duration PROTECTION = Duration.ofSeconds(10);

	private static final long RETRY_NANOS = 100_000_000;

	private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(1);

	private static final Logger logger = LoggerFactory.getLogger(Holds.class);

	private final SessionKeeper sessions;

	private final Map<String, Hold> holds = new ConcurrentHashMap<>();

	/** For each lock that expired in a thread, the number of outstanding unlock calls. */
	@SuppressWarnings("ThreadLocalUsage")
	private final ThreadLocal<Map<String, Integer>> lost = ThreadLocal.withInitial(HashMap::new);

	private final AtomicLong nextWarning = new AtomicLong(System.nanoTime());

	Holds(SessionKeeper sessions) {
		this.sessions = sessions;
	}

	/**
	 * Acquires a lock.
	 * @param name name of the lock
	 * @param ttl its time to live; {@code null} to renew it until it is released
	 * @param wait how long to wait for the lock
	 * @param roundTrip how long the voters may take to answer, if that is longer
	 * @return whether this thread has the lock
	 * @throws InterruptedException if the thread is interrupted
	 */
	boolean acquire(String name, @Nullable Duration ttl, Duration wait, Duration roundTrip)
			throws InterruptedException {
		long nanos = Math.max(0, TimeUnit.NANOSECONDS.convert(wait));
		long end = System.nanoTime() + nanos;
		Hold hold = this.holds.compute(name, (key, known) -> ((known != null) ? known : new Hold()).use());
		boolean entered = false;
		boolean acquired = false;
		try {
			entered = hold.local.tryLock(nanos, TimeUnit.NANOSECONDS);
			while (entered) {
				Duration timeout = Duration.ofNanos(Math.max(end - System.nanoTime(), roundTrip.toNanos()));
				acquired = attempt(name, hold, ttl, timeout);
				long left = end - System.nanoTime();
				if (acquired || left <= 0 || (hold.local.getHoldCount() > 1 && !hold.isValid())) {
					break;
				}
				TimeUnit.NANOSECONDS.sleep(Math.min(left, RETRY_NANOS));
			}
			return acquired;
		}
		finally {
			if (entered && !acquired) {
				hold.local.unlock();
				dropIfExpired(name, hold);
			}
			if (!acquired) {
				leave(name);
			}
		}
	}

	private boolean attempt(String name, Hold hold, @Nullable Duration ttl, Duration timeout)
			throws InterruptedException {
		HeldLock current = hold.lock;
		if (current != null && (ttl == null || !current.isValid() || !current.expiresWithin(ttl))) {
			return current.isValid();
		}
		try {
			if (ttl == null) {
				hold.lock = this.sessions.tryLock(name, PROTECTION, timeout).orElse(null);
			}
			else {
				hold.lock = ((current != null) ? current.extend(ttl, timeout)
						: this.sessions.tryLockFor(name, ttl, timeout))
					.orElse(null);
			}
			return hold.lock != null;
		}
		catch (IOException ex) {
			if (Thread.interrupted()) {
				throw new InterruptedException();
			}
			long now = System.nanoTime();
			long due = this.nextWarning.get();
			if (now - due >= 0 && this.nextWarning.compareAndSet(due, now + WARNING_NANOS)) {
				logger.warn("Could not acquire '{}', and other locks fail too until the voters answer: {}", name,
						ex.getMessage());
			}
			return false;
		}
	}

	/**
	 * Ends the outer holds of a thread that could not reenter its lock.
	 * {@code LockRegistryLeaderInitiator} never unlocks them, so they would keep the lock
	 * from being released after its next election.
	 */
	private void dropIfExpired(String name, Hold hold) {
		int count = hold.local.getHoldCount();
		if (count == 0 || hold.isValid()) {
			return;
		}
		HeldLock current = hold.lock;
		logger.warn("The lock '{}' expired while this thread held it", name);
		if (current != null) {
			current.abandon();
		}
		hold.lock = null;
		this.lost.get().merge(name, count, Integer::sum);
		for (int i = 0; i < count; i++) {
			hold.local.unlock();
			leave(name);
		}
	}

	/**
	 * Releases one hold of this thread.
	 * @param name name of the lock
	 * @throws IllegalMonitorStateException if this thread does not hold it
	 * @throws ConcurrentModificationException if the lock expired, so that another member
	 * may have held it in the meantime
	 */
	void release(String name) {
		Hold hold = this.holds.get(name);
		HeldLock current = (hold != null && hold.local.isHeldByCurrentThread()) ? hold.lock : null;
		if (hold == null || current == null) {
			Map<String, Integer> outstanding = this.lost.get();
			if (!outstanding.containsKey(name)) {
				throw new IllegalMonitorStateException("This thread does not hold the lock " + name);
			}
			outstanding.computeIfPresent(name, (key, count) -> (count > 1) ? count - 1 : null);
			throw expired(name);
		}
		boolean last = hold.local.getHoldCount() == 1;
		boolean valid = current.isValid();
		try {
			if (last) {
				hold.lock = null;
				current.close();
			}
		}
		finally {
			hold.local.unlock();
			leave(name);
		}
		if (last && !valid) {
			throw expired(name);
		}
	}

	private void leave(String name) {
		this.holds.computeIfPresent(name, (key, hold) -> (--hold.users > 0) ? hold : null);
	}

	private static ConcurrentModificationException expired(String name) {
		return new ConcurrentModificationException(
				"The lock " + name + " expired before the work ended, so another member may have done the same work");
	}

	/** The state of one lock. */
	private static final class Hold {

		private final ReentrantLock local = new ReentrantLock();

		/** Guarded by the local lock. */
		private @Nullable HeldLock lock;

		/** Holds and waiting threads; guarded by the map. */
		private int users;

		private boolean isValid() {
			return this.lock != null && this.lock.isValid();
		}

		private Hold use() {
			this.users++;
			return this;
		}

	}

}
