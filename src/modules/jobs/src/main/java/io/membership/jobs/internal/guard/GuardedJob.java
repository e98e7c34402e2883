package io.membership.jobs.internal.guard;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLongArray;

import io.membership.jobs.Coordination;
import io.membership.jobs.Job;
import io.membership.jobs.internal.JobsRuntime;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the running calls of all methods that share a job key, so that a shutdown can
 * wait for them and the loss of ownership can interrupt them. Thread-safe.
 */
public final class GuardedJob {

	private static final Logger logger = LoggerFactory.getLogger(GuardedJob.class);

	private final JobsRuntime runtime;

	private final Job job;

	private final Set<String> scheduledMethods = ConcurrentHashMap.newKeySet();

	private final AtomicLongArray runCountsByOutcome = new AtomicLongArray(Outcome.values().length);

	private final List<Call> runningCalls = new ArrayList<>();

	/** Set while no call may start; completes when the last one has returned. */
	private @Nullable CompletableFuture<Boolean> drainCompleted;

	private boolean scheduled = true;

	/** Registers the local member as a candidate for the job. */
	GuardedJob(String key, JobsRuntime runtime) {
		this.runtime = runtime;
		this.job = runtime.coordination().job(key);
	}

	/** Returns whether this member is the owner, even if it is handing the job over. */
	public boolean isOwnedLocally() {
		String localName = this.runtime.node().membership().name();
		return this.job.owner().filter((owner) -> owner.name().equals(localName)).isPresent();
	}

	boolean hasOwner() {
		return this.job.owner().isPresent();
	}

	Coordination coordination() {
		return this.runtime.coordination();
	}

	/** Returns the number of runs on this member since startup. */
	public long runCount(Outcome outcome) {
		return this.runCountsByOutcome.get(outcome.ordinal());
	}

	void addScheduledMethod(String method) {
		this.scheduledMethods.add(method);
	}

	/**
	 * Returns the names under which members share the runs of a method. The only
	 * scheduled method of a job is identified by the job, so it can be renamed. Its runs
	 * are also recorded under the method's name, so that a later version that adds a
	 * second method still finds them.
	 */
	List<String> taskNamesOf(String method) {
		String qualified = name() + "/" + method;
		return (this.scheduledMethods.size() == 1) ? List.of(name() + "/", qualified) : List.of(qualified);
	}

	void recordRuns(Outcome outcome, long runs) {
		this.runCountsByOutcome.addAndGet(outcome.ordinal(), runs);
	}

	/**
	 * Returns whether the current thread is already inside a call of this job. A nested
	 * call then needs no ownership check.
	 */
	synchronized boolean isCurrentThreadInCall() {
		return this.runningCalls.stream().anyMatch((call) -> call.threads.contains(Thread.currentThread()));
	}

	/**
	 * Hands the call that the current thread has just started to a coroutine.
	 * @param cancel replaces the interrupt of the thread; must not block
	 */
	synchronized Call detachCallFromThread(Runnable cancel) {
		Call call = this.runningCalls.stream()
			.filter((each) -> each.threads.contains(Thread.currentThread()))
			.reduce((earlier, later) -> later)
			.orElseThrow();
		call.threads.clear();
		call.cancelCoroutine = cancel;
		if (call.interrupted) {
			Thread.interrupted();
			cancel.run();
		}
		return call;
	}

	synchronized boolean canStartCall() {
		Optional<Job.Run> run = tryStartRun();
		run.ifPresent(Job.Run::close);
		return run.isPresent();
	}

	private synchronized Optional<Job.Run> tryStartRun() {
		return (this.drainCompleted != null) ? Optional.empty() : this.job.tryStart();
	}

	/** Starts a call on the current thread, if this member may. */
	synchronized @Nullable Call tryBeginCall(String method) {
		Optional<Call> call = tryStartRun().map((run) -> new Call(method, run));
		call.ifPresent(this.runningCalls::add);
		return call.orElse(null);
	}

	synchronized void acceptCalls() {
		this.drainCompleted = null;
		updateCandidacy();
	}

	/** Sets whether the job's triggers fire on this member. */
	synchronized void setScheduled(boolean scheduled) {
		this.scheduled = scheduled;
		updateCandidacy();
	}

	private void updateCandidacy() {
		this.job.setCandidate(this.scheduled && this.drainCompleted == null);
	}

	/** Rejects new calls; the result completes when the running ones have returned. */
	synchronized CompletableFuture<?> drain() {
		if (this.drainCompleted == null) {
			this.drainCompleted = new CompletableFuture<>();
		}
		updateCandidacy();
		if (this.runningCalls.isEmpty()) {
			this.drainCompleted.complete(true);
		}
		this.runningCalls
			.forEach((call) -> logger.info("The shutdown waits for {} of job '{}'", call.methodName, name()));
		return this.drainCompleted;
	}

	/** Interrupts the calls that may not continue, or all of them. */
	synchronized void interruptCalls(boolean all) {
		for (Call call : this.runningCalls) {
			if (!call.interrupted && (all || !call.run.isValid())) {
				call.interrupted = true;
				recordRuns(Outcome.INTERRUPTED, 1);
				if (call.cancelCoroutine != null) {
					call.cancelCoroutine.run();
				}
				else {
					call.threads.forEach(Thread::interrupt);
				}
				logger.warn("Interrupted {}, because this member may no longer run job '{}'", call.methodName, name());
			}
		}
	}

	public String name() {
		return this.job.key();
	}

	private synchronized void endCall(Call call) {
		this.runningCalls.remove(call);
		if (call.interrupted && call.cancelCoroutine == null) {
			// Clear the interrupt, which was meant for the call and not for its caller.
			Thread.interrupted();
		}
		try {
			call.run.close();
		}
		finally {
			if (this.drainCompleted != null && this.runningCalls.isEmpty()) {
				this.drainCompleted.complete(true);
			}
		}
	}

	/** What happened to a run. */
	public enum Outcome {

		/** It started when it was triggered or called. */
		STARTED,

		/** It started after its trigger, when this member had become the owner. */
		LATE,

		/** No member started it. */
		SKIPPED,

		/** It was interrupted, because this member lost the job or was shutting down. */
		INTERRUPTED

	}

	/** A running call. */
	final class Call {

		/** The calling thread, or those on which a coroutine is currently running. */
		private final List<Thread> threads = new CopyOnWriteArrayList<>(List.of(Thread.currentThread()));

		private final String methodName;

		private final Job.Run run;

		private boolean interrupted;

		private @Nullable Runnable cancelCoroutine;

		private Call(String methodName, Job.Run run) {
			this.methodName = methodName;
			this.run = run;
		}

		void onCoroutineResumed() {
			this.threads.add(Thread.currentThread());
		}

		void onCoroutineSuspended() {
			this.threads.remove(Thread.currentThread());
		}

		void close() {
			endCall(this);
		}

	}

}
