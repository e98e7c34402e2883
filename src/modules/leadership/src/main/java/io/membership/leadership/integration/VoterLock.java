package io.membership.leadership.integration;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;

import io.membership.leadership.session.SessionKeeper;
import org.jspecify.annotations.Nullable;

import org.springframework.integration.support.locks.DistributedLock;

/** Maps the methods of a {@link DistributedLock} to the {@link Holds} of a registry. */
final class VoterLock implements DistributedLock {

	private static final Duration LONG = Duration.ofDays(1);

	/** A shorter timeout would keep a caller from getting even a free lock. */
	private static final Duration ROUND_TRIP = Duration.ofMillis(250);

	private final String name;

	private final Holds holds;

	VoterLock(String name, Holds holds) {
		this.name = name;
		this.holds = holds;
	}

	@Override
	public void lock() {
		lockUninterruptibly(null);
	}

	@Override
	public void lock(Duration ttl) {
		lockUninterruptibly(ttl);
	}

	private void lockUninterruptibly(@Nullable Duration ttl) {
		boolean interrupted = false;
		boolean locked = false;
		while (!locked) {
			try {
				locked = this.holds.acquire(this.name, ttl, LONG, ROUND_TRIP);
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
		boolean locked = false;
		while (!locked) {
			locked = this.holds.acquire(this.name, null, LONG, ROUND_TRIP);
		}
	}

	@Override
	public boolean tryLock() {
		try {
			return this.holds.acquire(this.name, null, Duration.ZERO, SessionKeeper.NO_DEADLINE);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	@Override
	public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
		return this.holds.acquire(this.name, null, Duration.ofNanos(unit.toNanos(time)), ROUND_TRIP);
	}

	@Override
	public boolean tryLock(Duration waitTime, Duration ttl) throws InterruptedException {
		return this.holds.acquire(this.name, ttl, waitTime, ROUND_TRIP);
	}

	@Override
	public void unlock() {
		this.holds.release(this.name);
	}

	@Override
	public Condition newCondition() {
		throw new UnsupportedOperationException("Locks of the cluster do not support conditions");
	}

}
