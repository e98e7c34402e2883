package io.membership.leadership.integration;

import java.io.IOException;
import java.util.ConcurrentModificationException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

import io.membership.leadership.session.HeldLock;
import io.membership.leadership.session.SessionKeeper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A lock that is acquired first within this process and then in the cluster. */
final class VoterLock implements Lock {

	private static final long RETRY_NANOS = 200_000_000;

	private static final Logger logger = LoggerFactory.getLogger(VoterLock.class);

	private final String name;

	private final SessionKeeper sessions;

	private final Map<String, VoterLock> registry;

	private final ReentrantLock local = new ReentrantLock();

	/** Guarded by the local lock. */
	private @Nullable HeldLock lock;

	VoterLock(String name, SessionKeeper sessions, Map<String, VoterLock> registry) {
		this.name = name;
		this.sessions = sessions;
		this.registry = registry;
	}

	@Override
	public void lock() {
		boolean interrupted = false;
		while (true) {
			try {
				lockInterruptibly();
				break;
			}
			catch (InterruptedException ex) {
				interrupted = true;
			}
		}
		if (interrupted) {
			Thread.currentThread().interrupt();
		}
	}

	@Override
	public void lockInterruptibly() throws InterruptedException {
		while (!tryLock(1, TimeUnit.DAYS)) {
			logger.debug("The lock {} is still taken", this.name);
		}
	}

	@Override
	public boolean tryLock() {
		return this.local.tryLock() && takeOrUnlock();
	}

	@Override
	public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
		long end = System.nanoTime() + unit.toNanos(time);
		if (!this.local.tryLock(time, unit)) {
			return false;
		}
		boolean taken = false;
		try {
			taken = take();
			for (long left = end - System.nanoTime(); !taken && left > 0; left = end - System.nanoTime()) {
				TimeUnit.NANOSECONDS.sleep(Math.min(left, RETRY_NANOS));
				taken = take();
			}
			return taken;
		}
		finally {
			if (!taken) {
				this.local.unlock();
			}
		}
	}

	private boolean takeOrUnlock() {
		boolean taken = false;
		try {
			taken = take();
			return taken;
		}
		finally {
			if (!taken) {
				this.local.unlock();
			}
		}
	}

	/** The lock is reentrant, even when the voters are unreachable. */
	private boolean take() {
		if (this.local.getHoldCount() > 1) {
			return true;
		}
		try {
			this.lock = this.sessions.tryLock(this.name).orElse(null);
		}
		catch (IOException ex) {
			logger.debug("No voter answers the request for the lock {}", this.name, ex);
			return false;
		}
		if (this.lock != null) {
			this.registry.put(this.name, this);
		}
		return this.lock != null;
	}

	/**
	 * Releases the lock.
	 * @throws IllegalMonitorStateException if this thread does not hold it
	 * @throws ConcurrentModificationException if the lease expired, so that another
	 * member may have held the lock in the meantime
	 */
	@Override
	public void unlock() {
		HeldLock current = this.lock;
		if (!this.local.isHeldByCurrentThread() || current == null) {
			throw new IllegalMonitorStateException("This thread does not hold the lock " + this.name);
		}
		boolean last = this.local.getHoldCount() == 1;
		boolean valid = current.isValid();
		try {
			if (last) {
				this.lock = null;
				this.registry.remove(this.name);
				current.close();
			}
		}
		finally {
			this.local.unlock();
		}
		if (last && !valid) {
			throw new ConcurrentModificationException("The lease of the lock " + this.name
					+ " ended before the work did, so another member may have done the same work");
		}
	}

	@Override
	public Condition newCondition() {
		throw new UnsupportedOperationException("Locks of the cluster do not support conditions");
	}

}
