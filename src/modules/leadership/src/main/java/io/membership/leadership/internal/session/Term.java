package io.membership.leadership.internal.session;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.membership.jobs.internal.guard.Lease;

/**
 * One period in which this member holds a role, with the guarded calls that run in it.
 * Thread-safe.
 */
final class Term {

	private static final long POLL_NANOS = 100_000_000;

	private final HeldLock lock;

	private final CompletableFuture<Boolean> roleReleased = new CompletableFuture<>();

	private int runningCalls;

	private boolean resigning;

	private volatile boolean ended;

	Term(HeldLock lock) {
		this.lock = lock;
	}

	HeldLock lock() {
		return this.lock;
	}

	/** Completes when the role is released. */
	CompletableFuture<Boolean> whenReleased() {
		return this.roleReleased;
	}

	boolean isLeading() {
		return !this.ended && this.lock.isValid();
	}

	synchronized Optional<Lease.Permit> tryBeginCall() {
		if (this.resigning || !isLeading()) {
			return Optional.empty();
		}
		this.runningCalls++;
		return Optional.of(new Lease.Permit() {

			@Override
			public boolean isValid() {
				return isLeading();
			}

			@Override
			public void close() {
				endCall();
			}

		});
	}

	private synchronized void endCall() {
		this.runningCalls--;
		if (this.resigning) {
			notifyAll();
		}
	}

	synchronized boolean isIdle() {
		return this.runningCalls == 0;
	}

	/** Rejects new calls. */
	synchronized void resign() {
		this.resigning = true;
		notifyAll();
	}

	synchronized boolean isResigning() {
		return this.resigning;
	}

	/** Invalidates the permits of the calls that still run. */
	void end() {
		this.ended = true;
	}

	synchronized void wakeWaiters() {
		notifyAll();
	}

	/** Waits for a condition, but not beyond the timeout or the lease. */
	synchronized void awaitCondition(BooleanSupplier condition, Duration timeout) {
		long start = System.nanoTime();
		try {
			while (!condition.getAsBoolean() && this.lock.isValid()
					&& Duration.ofNanos(System.nanoTime() - start).compareTo(timeout) < 0) {
				TimeUnit.NANOSECONDS.timedWait(this, POLL_NANOS);
			}
		}
		catch (InterruptedException ex) {
			resign();
		}
	}

}
