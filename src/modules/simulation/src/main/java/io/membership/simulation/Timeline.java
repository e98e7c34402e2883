package io.membership.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/** Virtual time, the events to come, and the trace of those that have happened. */
final class Timeline {

	/** At one instant, events run in the order of their phases. */
	static final int INBOUND_PHASE = 0;

	static final int TASK_PHASE = 1;

	static final int TIMER_PHASE = 2;

	static final int BLOCKING_TASK_TRACE_KIND = 16;

	static final int SCENARIO_ACTION_TRACE_KIND = 17;

	private static final int PHASE_SHIFT = 60;

	/** This many events at one instant indicate an infinite loop. */
	private static final int MAX_EVENTS_AT_AN_INSTANT = 10_000_000;

	private final EventQueue queue = new EventQueue();

	private final TraceHash trace = new TraceHash();

	private final List<Throwable> failures = new ArrayList<>();

	private final long seed;

	private long nowNanos;

	private long nextSequence;

	private int eventsAtThisInstant;

	private boolean continueOnFailure;

	private @Nullable SimulatedNode currentNode;

	private @Nullable Thread runningThread;

	private @Nullable Runnable invariantCheck;

	Timeline(long seed) {
		this.seed = seed;
	}

	long now() {
		return this.nowNanos;
	}

	/** Saturates at {@code Long.MAX_VALUE} instead of overflowing. */
	long timeAfter(long delayNanos) {
		long time = this.nowNanos + Math.max(0, delayNanos);
		return (time < 0) ? Long.MAX_VALUE : time;
	}

	void schedule(long time, int phase, Event event) {
		if (this.runningThread != null && this.runningThread != Thread.currentThread()) {
			throw new IllegalStateException("a simulation is single-threaded, but " + Thread.currentThread()
					+ " called it while it was running on " + this.runningThread);
		}
		this.queue.add(time, ((long) phase << PHASE_SHIFT) | this.nextSequence++, event);
	}

	boolean hasEventUntil(long until) {
		return !this.queue.isEmpty() && this.queue.earliestTime() <= until;
	}

	void skipTo(long until) {
		this.nowNanos = until;
	}

	void runNextEvent() {
		if (this.runningThread != null) {
			throw new IllegalStateException("cannot advance virtual time from within a simulated event");
		}
		advanceClock(this.queue.earliestTime());
		this.runningThread = Thread.currentThread();
		try {
			this.queue.poll().fire();
			if (this.invariantCheck != null) {
				this.invariantCheck.run();
			}
		}
		catch (Throwable ex) {
			recordFailure(ex);
		}
		finally {
			this.runningThread = null;
		}
		if (!this.failures.isEmpty() && !this.continueOnFailure) {
			throw new SimulationException(this + " failed: " + this.failures.get(0), takeFailures());
		}
	}

	private void advanceClock(long time) {
		if (time != this.nowNanos) {
			this.nowNanos = time;
			this.eventsAtThisInstant = 0;
		}
		else if (++this.eventsAtThisInstant > MAX_EVENTS_AT_AN_INSTANT) {
			throw new SimulationException(this + " cannot advance: events keep scheduling each other without a delay",
					List.of());
		}
	}

	/** The node whose event loop runs, if any. */
	@Nullable SimulatedNode currentNode() {
		return this.currentNode;
	}

	/** Runs an event on the event loop of a node. */
	void runOnNode(SimulatedNode node, NodeEvent event) {
		this.trace.add(this.nowNanos, node.number, event.kind.ordinal(), event.payload());
		this.currentNode = node;
		try {
			event.handle();
		}
		catch (Throwable ex) {
			node.fail(ex);
		}
		finally {
			this.currentNode = null;
		}
	}

	/** Records an event that does not run on an event loop. */
	void addToTrace(int node, int kind) {
		this.trace.add(this.nowNanos, node, kind, TraceHash.NO_BYTES);
	}

	TraceHash trace() {
		return this.trace;
	}

	void recordFailure(Throwable cause) {
		this.failures.add(cause);
	}

	void setContinueOnFailure(boolean keep) {
		this.continueOnFailure = keep;
	}

	List<Throwable> takeFailures() {
		List<Throwable> taken = List.copyOf(this.failures);
		this.failures.clear();
		return taken;
	}

	void afterEachEvent(@Nullable Runnable check) {
		this.invariantCheck = check;
	}

	@Override
	public String toString() {
		return "simulation with seed " + this.seed + " at " + Duration.ofNanos(this.nowNanos);
	}

}
