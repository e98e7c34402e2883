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

	private final CompletableFuture<Boolean> released = new CompletableFuture<>();

	private int calls;

	private boolean resigning;

	private volatile boolean over;

	Term(HeldLock lock) {
		this.lock = lock;
	}

	HeldLock lock() {
		return this.lock;
	}

	/** Completes when the role is released and its beans have stopped. */
	CompletableFuture<Boolean> released() {
		return this.released;
	}

	boolean isLeading() {
		return !this.over && this.lock.isValid();
	}

	synchronized Optional<Lease.Permit> tryEnter() {
		if (this.resigning || !isLeading()) {
			return Optional.empty();
		}
		this.calls++;
		return Optional.of(new Lease.Permit() {

			@Override
			public boolean isValid() {
				return isLeading();
			}

			@Override
			public void close() {
				exit();
			}

		});
	}

	private synchronized void exit() {
		this.calls--;
		if (this.resigning) {
			notifyAll();
		}
	}

	synchronized boolean isIdle() {
		return this.calls == 0;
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
		this.over = true;
	}

	synchronized void wake() {
		notifyAll();
	}

	/** Waits for a condition, but not beyond the timeout or the lease. */
	synchronized void await(BooleanSupplier condition, Duration timeout) {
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
