package io.membership.leadership.shedlock;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

import io.membership.leadership.session.HeldLock;
import io.membership.leadership.session.SessionKeeper;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;

import org.springframework.aop.framework.AopInfrastructureBean;

/**
 * A ShedLock provider backed by the voters. As with a database, a lock that is not
 * released stays taken for {@code lockAtMostFor}, whatever happens to its holder:
 * ShedLock cannot stop a task that has lost its lock. Thread-safe.
 */
public final class VoterLockProvider implements ExtensibleLockProvider, AopInfrastructureBean {

	private static final String PREFIX = "shedlock/";

	private final SessionKeeper sessions;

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
			return this.sessions
				.tryLockFor(PREFIX + configuration.getName(), configuration.getLockAtMostFor(),
						SessionKeeper.NO_DEADLINE)
				.map((lock) -> new Taken(configuration, lock));
		}
		catch (IOException ex) {
			throw new LockException("Could not acquire the lock '" + configuration.getName() + "'", ex);
		}
	}

	/** The lock of a running task. */
	private static final class Taken extends AbstractSimpleLock {

		private final HeldLock lock;

		private Taken(LockConfiguration configuration, HeldLock lock) {
			super(configuration);
			this.lock = lock;
		}

		@Override
		protected void doUnlock() {
			Duration least = this.lockConfiguration.getLockAtLeastFor();
			Duration left = Duration.between(ClockProvider.now(), this.lockConfiguration.getLockAtLeastUntil());
			// ShedLock's clock is rounded down, and can be set back
			this.lock.release((left.compareTo(least) < 0) ? left : least);
		}

		@Override
		protected Optional<SimpleLock> doExtend(LockConfiguration configuration) {
			try {
				return this.lock.extend(configuration.getLockAtMostFor(), SessionKeeper.NO_DEADLINE)
					.map((extended) -> new Taken(configuration, extended));
			}
			catch (IOException ex) {
				throw new LockException("Could not extend the lock '" + configuration.getName() + "'", ex);
			}
		}

	}

}
