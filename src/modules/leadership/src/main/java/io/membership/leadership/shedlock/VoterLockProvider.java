package io.membership.leadership.shedlock;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

import io.membership.leadership.session.HeldLock;
import io.membership.leadership.session.SessionKeeper;
import io.membership.leadership.session.Worker;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;

import org.springframework.aop.framework.AopInfrastructureBean;

/**
 * A ShedLock provider backed by the cluster's locks. A lock is released a few seconds
 * after its process crashes, rather than after {@code lockAtMostFor}, which only limits a
 * task that hangs. Thread-safe.
 */
public final class VoterLockProvider implements LockProvider, AutoCloseable, AopInfrastructureBean {

	private static final String PREFIX = "shedlock/";

	private static final Duration LOOK = Duration.ofMillis(200);

	private final SessionKeeper sessions;

	private final Map<HeldLock, Instant> limits = new ConcurrentHashMap<>();

	private final Worker worker = new Worker("membership-shedlock", this::endHanging);

	/**
	 * Creates the provider.
	 * @param sessions takes the locks
	 */
	public VoterLockProvider(SessionKeeper sessions) {
		this.sessions = sessions;
	}

	/**
	 * Takes a lock if it is free.
	 * @throws LockException if no voter answers
	 */
	@Override
	public Optional<SimpleLock> lock(LockConfiguration configuration) {
		try {
			return this.sessions.tryLock(PREFIX + configuration.getName()).map((lock) -> {
				this.limits.put(lock, configuration.getLockAtMostUntil());
				this.worker.start();
				return new Taken(configuration, lock);
			});
		}
		catch (IOException ex) {
			throw new LockException("No voter answers the request for the lock '" + configuration.getName() + "'", ex);
		}
	}

	private Duration endHanging() {
		Instant now = Instant.now();
		this.limits.forEach((lock, limit) -> {
			if (limit.isBefore(now)) {
				release(lock, Duration.ZERO);
			}
		});
		return LOOK;
	}

	private void release(HeldLock lock, Duration keep) {
		if (this.limits.remove(lock) != null) {
			lock.release(keep);
		}
	}

	@Override
	public void close() {
		this.worker.stop();
	}

	/** A lock of a task that runs. */
	private final class Taken extends AbstractSimpleLock {

		private final HeldLock lock;

		private Taken(LockConfiguration configuration, HeldLock lock) {
			super(configuration);
			this.lock = lock;
		}

		@Override
		protected void doUnlock() {
			Duration keep = Duration.between(Instant.now(), this.lockConfiguration.getLockAtLeastUntil());
			release(this.lock, keep.isNegative() ? Duration.ZERO : keep);
		}

	}

}
