package io.membership.jobs.internal.guard;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLongArray;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the running calls of all methods that share a lease, so that a shutdown can wait
 * for them and the loss of the lease can interrupt them. Thread-safe.
 */
public final class GuardedJob {

	private static final Logger logger = LoggerFactory.getLogger(GuardedJob.class);

	private final Lease lease;

	private final AtomicLongArray counts = new AtomicLongArray(Outcome.values().length);

	private final List<Call> calls = new ArrayList<>();

	/** Set while no call may start; completes when the last one has returned. */
	private @Nullable CompletableFuture<Boolean> drained;

	GuardedJob(Lease lease) {
		this.lease = lease;
	}

	public Lease lease() {
		return this.lease;
	}

	/** Returns the number of runs on this member since startup. */
	public long count(Outcome outcome) {
		return this.counts.get(outcome.ordinal());
	}

	void add(Outcome outcome, long runs) {
		this.counts.addAndGet(outcome.ordinal(), runs);
	}

	/** Whether the current thread is inside a call, which covers nested ones. */
	synchronized boolean isEntered() {
		return this.calls.stream().anyMatch((call) -> call.threads.contains(Thread.currentThread()));
	}

	/**
	 * Hands the call that the current thread has just started to a coroutine.
	 * @param cancel replaces the interrupt of the thread; must not block
	 */
	synchronized Call detach(Runnable cancel) {
		Call call = this.calls.stream()
			.filter((each) -> each.threads.contains(Thread.currentThread()))
			.reduce((earlier, later) -> later)
			.orElseThrow();
		call.threads.clear();
		call.cancel = cancel;
		if (call.interrupted) {
			Thread.interrupted();
			cancel.run();
		}
		return call;
	}

	synchronized boolean isAvailable() {
		Optional<Lease.Permit> permit = acquire();
		permit.ifPresent(Lease.Permit::close);
		return permit.isPresent();
	}

	private synchronized Optional<Lease.Permit> acquire() {
		return (this.drained != null) ? Optional.empty() : this.lease.tryAcquire();
	}

	/** Starts a call on the current thread, if this member may. */
	synchronized @Nullable Call tryEnter(String method) {
		Optional<Lease.Permit> permit = acquire();
		if (permit.isEmpty()) {
			return null;
		}
		Call call = new Call(method, permit.get());
		this.calls.add(call);
		return call;
	}

	synchronized void open() {
		this.drained = null;
	}

	/** Rejects new calls; the result completes when the running ones have returned. */
	synchronized CompletableFuture<?> drain() {
		if (this.drained == null) {
			this.drained = new CompletableFuture<>();
		}
		if (this.calls.isEmpty()) {
			this.drained.complete(true);
		}
		this.calls.forEach((call) -> logger.info("The shutdown waits for {} of job '{}'", call.method, name()));
		return this.drained;
	}

	/** Interrupts the calls that have lost their lease, or all of them. */
	synchronized void interrupt(boolean all) {
		for (Call call : this.calls) {
			if (!call.interrupted && (all || !call.permit.isValid())) {
				call.interrupted = true;
				add(Outcome.INTERRUPTED, 1);
				if (call.cancel != null) {
					call.cancel.run();
				}
				else {
					call.threads.forEach(Thread::interrupt);
				}
				logger.warn("Interrupted {}, because this member may no longer run job '{}'", call.method, name());
			}
		}
	}

	String name() {
		return this.lease.name();
	}

	private synchronized void exit(Call call) {
		this.calls.remove(call);
		if (call.interrupted && call.cancel == null) {
			// the interrupt was meant for the call, not for its caller
			Thread.interrupted();
		}
		try {
			call.permit.close();
		}
		finally {
			if (this.drained != null && this.calls.isEmpty()) {
				this.drained.complete(true);
			}
		}
	}

	/** What happened to a run. */
	public enum Outcome {

		/** It started when it was triggered or called. */
		STARTED,

		/** It started after its trigger, when this member had acquired the lease. */
		LATE,

		/** No member started it. */
		SKIPPED,

		/** It was started, and interrupted because the lease was lost. */
		INTERRUPTED

	}

	/** A running call. */
	final class Call {

		/** The calling thread, or those on which a coroutine is currently running. */
		private final List<Thread> threads = new CopyOnWriteArrayList<>(List.of(Thread.currentThread()));

		private final String method;

		private final Lease.Permit permit;

		private boolean interrupted;

		private @Nullable Runnable cancel;

		private Call(String method, Lease.Permit permit) {
			this.method = method;
			this.permit = permit;
		}

		void resumed() {
			this.threads.add(Thread.currentThread());
		}

		void suspended() {
			this.threads.remove(Thread.currentThread());
		}

		void close() {
			exit(this);
		}

	}

}
