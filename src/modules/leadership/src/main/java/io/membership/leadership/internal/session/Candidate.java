package io.membership.leadership.internal.session;

import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;

import io.membership.internal.runtime.LimitedExecutor;
import io.membership.internal.runtime.WorkerPool;
import io.membership.jobs.internal.guard.Lease;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Competes for one role: tries to acquire its lock and leads while holding it. Its thread
 * runs no application code, so it always notices the end of the lease. Thread-safe.
 */
final class Candidate {

	private static final Duration RETRY_DELAY = Duration.ofMillis(500);

	private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

	private static final Logger logger = LoggerFactory.getLogger(Candidate.class);

	private final String role;

	private final SessionKeeper sessionKeeper;

	private final RoleListener listener;

	private final Duration lease;

	private final Worker worker;

	private final WorkerPool listenerThreads;

	private final Executor eventExecutor;

	private volatile @Nullable Term term;

	private volatile Duration drainTimeout = Duration.ofSeconds(30);

	private final AtomicLong expiredLeaseCount = new AtomicLong();

	private boolean votersReachable = true;

	Candidate(String role, SessionKeeper sessionKeeper, RoleListener listener, Duration lease) {
		this.role = role;
		this.sessionKeeper = sessionKeeper;
		this.listener = listener;
		this.lease = lease;
		this.worker = new Worker("membership-leader-" + role, this::competeForRole);
		this.listenerThreads = new WorkerPool("membership-leader-listener-" + role);
		this.eventExecutor = new LimitedExecutor(this.listenerThreads, 1);
	}

	void setDrainTimeout(Duration timeout) {
		this.drainTimeout = timeout;
	}

	void start() {
		this.listenerThreads.reserveThreads();
		this.worker.start();
	}

	/**
	 * Relinquishes the role if this member holds it.
	 * @return waits until the role is released
	 */
	Runnable requestStop() {
		Runnable ended = this.worker.requestStop();
		yieldRole();
		return () -> {
			ended.run();
			Term last = this.term;
			if (last != null) {
				last.whenReleased().join();
			}
			this.listenerThreads.close();
		};
	}

	/** Lets another member lead once the running calls have returned. Never blocks. */
	void yieldRole() {
		Term current = this.term;
		if (current != null) {
			current.resign();
		}
	}

	/** Permits a guarded call, which delays a voluntary handover. */
	Optional<Lease.Permit> tryBeginCall() {
		Term current = this.term;
		return (current != null) ? current.tryBeginCall() : Optional.empty();
	}

	long expiredLeaseCount() {
		return this.expiredLeaseCount.get();
	}

	/** Returns the lock while this member leads. */
	@Nullable HeldLock heldLock() {
		Term current = this.term;
		return (current != null && current.isLeading()) ? current.lock() : null;
	}

	private Duration competeForRole() {
		Optional<HeldLock> won = tryLock();
		if (won.isEmpty()) {
			return RETRY_DELAY;
		}
		Term current = new Term(won.get());
		this.term = current;
		try {
			if (this.worker.isRunning()) {
				leadUntilTermEnds(current);
			}
			else {
				current.end();
				current.lock().close();
			}
		}
		finally {
			current.whenReleased().complete(true);
		}
		return current.isResigning() ? this.lease : Duration.ZERO;
	}

	private Optional<HeldLock> tryLock() {
		try {
			Optional<HeldLock> won = this.sessionKeeper.tryLock(this.role);
			this.votersReachable = true;
			return won;
		}
		catch (IOException ex) {
			if (this.votersReachable) {
				logger.info("No leading voter answers, so no member can take over the role '{}': {}", this.role,
						ex.getMessage());
			}
			this.votersReachable = false;
			return Optional.empty();
		}
	}

	private void leadUntilTermEnds(Term current) {
		long token = current.lock().token();
		logger.info("This member leads '{}' with fencing token {}", this.role, token);
		Future<?> granting = submitListenerTask(current, () -> this.listener.onGranted(this.role, token));
		current.awaitCondition(current::isResigning, FOREVER);
		Duration timeout = this.drainTimeout;
		current.awaitCondition(current::isIdle, timeout);
		current.end();
		reportEndOfTerm(current, timeout);
		Future<?> revoking = submitListenerTask(current, () -> this.listener.onRevoked(this.role, token));
		// calls that have timed out get one lease period to react to their interrupt
		current.awaitCondition(current::isIdle, this.lease);
		current.awaitCondition(revoking::isDone, timeout);
		granting.cancel(true);
		current.lock().close();
	}

	private void reportEndOfTerm(Term current, Duration timeout) {
		boolean lost = !current.lock().isValid();
		this.expiredLeaseCount.addAndGet(lost ? 1 : 0);
		if (!lost && !current.isIdle()) {
			logger.warn(
					"Calls of @LeaderElected methods for the role '{}' have not returned within {}, so they are interrupted",
					this.role, timeout);
		}
		logger.atLevel(lost ? Level.WARN : Level.INFO)
			.log(lost ? "This member no longer leads '{}', because its lease has expired"
					: "This member gives up the role '{}'", this.role);
	}

	private Future<?> submitListenerTask(Term current, Runnable action) {
		FutureTask<Boolean> task = new FutureTask<>(() -> {
			try {
				action.run();
			}
			catch (RuntimeException | Error ex) {
				logger.error("This member failed to take over or give up the role '{}'; another member can lead",
						this.role, ex);
				current.resign();
			}
		}, true) {

			@Override
			protected void done() {
				current.wakeWaiters();
			}

		};
		this.eventExecutor.execute(task);
		return task;
	}

}
