package io.membership.leadership.internal.session;

import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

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

	private static final Duration RETRY = Duration.ofMillis(500);

	private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

	private static final Logger logger = LoggerFactory.getLogger(Candidate.class);

	private final String role;

	private final SessionKeeper sessions;

	private final RoleListener listener;

	private final Duration restAfterYield;

	private final Worker worker;

	private final Executor work;

	private final Executor events;

	private volatile @Nullable Term term;

	private volatile Duration drainTimeout = Duration.ofSeconds(30);

	private final AtomicLong lost = new AtomicLong();

	private boolean reachable = true;

	Candidate(String role, SessionKeeper sessions, RoleListener listener, Duration restAfterYield) {
		this.role = role;
		this.sessions = sessions;
		this.listener = listener;
		this.restAfterYield = restAfterYield;
		this.worker = new Worker("membership-leader-" + role, this::stand);
		this.work = serial("membership-leader-work-" + role);
		this.events = serial("membership-leader-events-" + role);
	}

	/** Returns an executor whose only thread ends when it is idle. */
	private static Executor serial(String name) {
		return new ThreadPoolExecutor(0, 1, 100, TimeUnit.MILLISECONDS, new LinkedBlockingQueue<>(), (task) -> {
			Thread thread = new Thread(task, name);
			thread.setDaemon(true);
			return thread;
		});
	}

	void setDrainTimeout(Duration timeout) {
		this.drainTimeout = timeout;
	}

	void start() {
		this.worker.start();
	}

	/**
	 * Relinquishes the role if this member holds it.
	 * @return waits until the role is released
	 */
	Runnable stop() {
		Runnable ended = this.worker.end();
		giveUp();
		return () -> {
			ended.run();
			Term last = this.term;
			if (last != null) {
				last.released().join();
			}
		};
	}

	/** Lets another member lead once the running calls have returned. Never blocks. */
	void giveUp() {
		Term current = this.term;
		if (current != null) {
			current.resign();
		}
	}

	/** Permits a guarded call, which delays a voluntary handover. */
	Optional<Lease.Permit> tryEnter() {
		Term current = this.term;
		return (current != null) ? current.tryEnter() : Optional.empty();
	}

	long lost() {
		return this.lost.get();
	}

	/** Returns the lock while this member leads. */
	@Nullable HeldLock held() {
		Term current = this.term;
		return (current != null && current.isLeading()) ? current.lock() : null;
	}

	private Duration stand() {
		Optional<HeldLock> won = tryLock();
		if (won.isEmpty()) {
			return RETRY;
		}
		Term current = new Term(won.get());
		this.term = current;
		try {
			if (this.worker.isRunning()) {
				lead(current);
			}
			else {
				current.end();
				current.lock().close();
			}
		}
		finally {
			current.released().complete(true);
		}
		return current.isResigning() ? this.restAfterYield : Duration.ZERO;
	}

	private Optional<HeldLock> tryLock() {
		try {
			Optional<HeldLock> won = this.sessions.tryLock(this.role);
			this.reachable = true;
			return won;
		}
		catch (IOException ex) {
			if (this.reachable) {
				logger.info("No leading voter answers, so no member can take over the role '{}': {}", this.role,
						ex.getMessage());
			}
			this.reachable = false;
			return Optional.empty();
		}
	}

	private void lead(Term current) {
		long token = current.lock().token();
		logger.info("This member leads '{}' with fencing token {}", this.role, token);
		CompletableFuture<Boolean> started = new CompletableFuture<>();
		Future<?> starting = submit(this.work, current, () -> {
			this.listener.start(this.role);
			started.complete(true);
		});
		this.work.execute(() -> started.complete(false));
		Future<?> granting = submit(this.events, current, () -> {
			if (started.join()) {
				this.listener.granted(this.role, token);
			}
		});
		current.await(current::isResigning, FOREVER);
		Duration timeout = this.drainTimeout;
		current.await(() -> current.isIdle() && starting.isDone(), timeout);
		current.end();
		logEnd(current, timeout);
		starting.cancel(true);
		CompletableFuture<?> stopped = CompletableFuture.runAsync(task(current, () -> this.listener.stop(this.role)),
				this.work);
		Future<?> revoking = submit(this.events, current, () -> {
			stopped.join();
			this.listener.revoked(this.role, token);
		});
		// calls that have timed out get one lease period to react to their interrupt
		current.await(current::isIdle, this.restAfterYield);
		current.await(revoking::isDone, timeout);
		granting.cancel(true);
		current.lock().close();
		stopped.join();
	}

	private void logEnd(Term current, Duration timeout) {
		boolean lost = !current.lock().isValid();
		this.lost.addAndGet(lost ? 1 : 0);
		if (!lost && !current.isIdle()) {
			logger.warn(
					"Calls of @LeaderElected methods for the role '{}' have not returned within {}, so they are interrupted",
					this.role, timeout);
		}
		logger.atLevel(lost ? Level.WARN : Level.INFO)
			.log(lost ? "This member no longer leads '{}', because its lease has expired"
					: "This member gives up the role '{}'", this.role);
	}

	private Future<?> submit(Executor executor, Term current, Runnable action) {
		FutureTask<Boolean> task = task(current, action);
		executor.execute(task);
		return task;
	}

	private FutureTask<Boolean> task(Term current, Runnable action) {
		return new FutureTask<>(() -> {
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
				current.wake();
			}

		};
	}

}
