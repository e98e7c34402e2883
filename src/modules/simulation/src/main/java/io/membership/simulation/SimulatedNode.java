package io.membership.simulation;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;

import io.membership.internal.spi.Cancellable;
import io.membership.internal.spi.NodeRuntime;
import org.jspecify.annotations.Nullable;

/*
 * As long as a node is awake, its events happen at the instant they are due. A node that is
 * paused, or that takes time for every event, puts them into its backlog; while it is
 * behind, exactly one "turn" is in the event queue, which takes one event from the backlog
 * and queues the next turn. The turn carries a token, so that an early resume makes the
 * turn at the end of the pause stale.
 */
/** Event loop, clock and randomness of one simulated node. */
final class SimulatedNode implements NodeRuntime {

	/** The wall clock starts here, independent of the real date. */
	static final Instant WALL_CLOCK_START = Instant.parse("2026-01-01T00:00:00Z");

	private static final long MIN_BLOCKING_DELAY_NANOS = 10_000;

	private static final long MAX_BLOCKING_DELAY_NANOS = 200_000;

	private static final long NANOS_PER_SECOND = 1_000_000_000;

	final InetSocketAddress address;

	final int number;

	/** Random numbers of the network for this node's traffic. */
	final SplittableRandom networkRandom;

	final Traffic.Counter traffic;

	private final Timeline timeline;

	private final LoopRandom random;

	private final SplittableRandom blockingDelayRandom;

	private final long clockOriginNanos;

	private final Backlog backlog;

	private final Event runNextTaskEvent = this::runNextTask;

	private final List<Runnable> deferredBlockingTasks = new ArrayList<>();

	private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

	private long wallClockOffsetNanos;

	private double clockSpeed = 1;

	/** The virtual time at which the clock speed was last changed. */
	private long speedChangedAtNanos;

	private long clockAtSpeedChangeNanos;

	private long rateLimitSecond;

	private int packetsInRateLimitSecond;

	private boolean dead;

	private boolean crashed;

	private boolean readsSockets;

	private boolean backlogged;

	private long loopTurnGeneration;

	private long pausedUntilNanos;

	private long busyUntilNanos;

	private long executorStalledUntilNanos;

	private long nanosPerEvent;

	private long totalThrottledNanos;

	private long throttleGeneration;

	SimulatedNode(DefaultSimulation simulation, InetSocketAddress address, int number, int socketBufferBytes) {
		this.timeline = simulation.timeline();
		this.address = address;
		this.number = number;
		this.backlog = new Backlog(socketBufferBytes);
		this.traffic = simulation.network().trafficCounter(address);
		String life = simulation.seeds().nextNodeRunId(address);
		this.random = new LoopRandom(this, simulation.seeds().deriveRandom("node " + life));
		this.networkRandom = simulation.seeds().deriveRandom("network " + life);
		this.blockingDelayRandom = simulation.seeds().deriveRandom("blocking " + life);
		// Start at a random, possibly negative time, as System.nanoTime() may. Code that
		// takes 0 for "never" or expects a positive time then fails in a test.
		this.clockOriginNanos = simulation.seeds().deriveRandom("clock " + life).nextLong() >> 2;
	}

	@Override
	public long nanoTime() {
		return this.clockOriginNanos + localElapsedNanos();
	}

	@Override
	public Instant wallClock() {
		return WALL_CLOCK_START.plusNanos(localElapsedNanos()).plusNanos(this.wallClockOffsetNanos);
	}

	private long localElapsedNanos() {
		long passed = this.timeline.now() - this.speedChangedAtNanos;
		return this.clockAtSpeedChangeNanos + ((this.clockSpeed != 1) ? (long) (passed * this.clockSpeed) : passed);
	}

	void setClockSpeed(double newSpeed) {
		this.clockAtSpeedChangeNanos = localElapsedNanos();
		this.speedChangedAtNanos = this.timeline.now();
		this.clockSpeed = newSpeed;
	}

	@Override
	public RandomGenerator random() {
		return this.random;
	}

	@Override
	public boolean inEventLoop() {
		return this.timeline.currentNode() == this;
	}

	@Override
	public void execute(Runnable task) {
		if (this.dead) {
			return;
		}
		// Tasks always go through the backlog, so that they keep their order if the node
		// is paused or becomes busy before they run.
		this.backlog.add(new NodeEvent.TaskEvent(this, NodeEvent.Kind.TASK, task));
		if (!this.backlogged) {
			this.timeline.schedule(this.timeline.now(), Timeline.TASK_PHASE, this.runNextTaskEvent);
		}
	}

	private void runNextTask() {
		NodeEvent task = (this.dead || this.backlogged) ? null : this.backlog.pollTask();
		if (task != null) {
			processImmediately(task);
		}
	}

	@Override
	public Cancellable schedule(long delayNanos, Runnable task) {
		AtomicReference<@Nullable Runnable> pending = new AtomicReference<>(task);
		if (!this.dead) {
			long delay = (this.clockSpeed != 1) ? (long) Math.ceil(delayNanos / this.clockSpeed) : delayNanos;
			this.timeline.schedule(this.timeline.timeAfter(delay), Timeline.TIMER_PHASE, new NodeEvent.TaskEvent(this,
					NodeEvent.Kind.TIMER, () -> Optional.ofNullable(pending.getAndSet(null)).ifPresent(Runnable::run)));
		}
		return () -> pending.set(null);
	}

	@Override
	public long pausedNanos() {
		return this.totalThrottledNanos;
	}

	@Override
	public Executor blockingExecutor() {
		return this::executeBlocking;
	}

	private void executeBlocking(Runnable task) {
		if (this.crashed) {
			return;
		}
		long delay = this.blockingDelayRandom.nextLong(MIN_BLOCKING_DELAY_NANOS, MAX_BLOCKING_DELAY_NANOS)
				+ this.nanosPerEvent;
		this.timeline.schedule(this.timeline.timeAfter(delay), Timeline.TASK_PHASE, () -> runBlocking(task));
	}

	private void runBlocking(Runnable task) {
		if (this.crashed) {
			return;
		}
		long now = this.timeline.now();
		if (now < this.pausedUntilNanos || now < this.executorStalledUntilNanos) {
			this.deferredBlockingTasks.add(task);
			return;
		}
		this.timeline.addToTrace(this.number, Timeline.BLOCKING_TASK_TRACE_KIND);
		try {
			task.run();
		}
		catch (Throwable ex) {
			fail(ex);
		}
	}

	private void resubmitBlockingTasks() {
		List<Runnable> held = List.copyOf(this.deferredBlockingTasks);
		this.deferredBlockingTasks.clear();
		held.forEach(this::executeBlocking);
	}

	/** Stops the member as in production. Here it also fails the simulation. */
	@Override
	public void fail(Throwable cause) {
		this.timeline.recordFailure(cause);
		this.failure.complete(cause);
	}

	@Override
	public CompletionStage<Throwable> failure() {
		return this.failure.minimalCompletionStage();
	}

	/** Counts a packet on a rate-limited link, and returns this second's count. */
	int incrementPacketsThisSecond() {
		long now = this.timeline.now() / NANOS_PER_SECOND;
		this.packetsInRateLimitSecond = (now == this.rateLimitSecond) ? this.packetsInRateLimitSecond + 1 : 1;
		this.rateLimitSecond = now;
		return this.packetsInRateLimitSecond;
	}

	/** Handles a due event now, or adds it to the backlog if the node is busy. */
	void dispatchEvent(NodeEvent event) {
		if (this.dead) {
			event.onDiscarded(PacketOutcome.NO_LISTENER);
		}
		else if (this.backlogged || (!this.readsSockets && event.isInbound())) {
			this.backlog.add(event);
		}
		else {
			processImmediately(event);
		}
	}

	private void processImmediately(NodeEvent event) {
		processEvent(event);
		if (this.nanosPerEvent > 0 && !this.dead) {
			deferEventsUntil(this.busyUntilNanos);
		}
	}

	private void processEvent(NodeEvent event) {
		this.busyUntilNanos = this.timeline.timeAfter(this.nanosPerEvent);
		this.timeline.runOnNode(this, event);
	}

	private void deferEventsUntil(long until) {
		this.backlogged = true;
		long token = ++this.loopTurnGeneration;
		this.timeline.schedule(until, Timeline.INBOUND_PHASE, () -> processBacklog(token));
	}

	private void processBacklog(long token) {
		if (this.dead || token != this.loopTurnGeneration) {
			return;
		}
		long now = this.timeline.now();
		long idleUntil = Math.max(this.pausedUntilNanos, this.busyUntilNanos);
		if (now < idleUntil) {
			deferEventsUntil(idleUntil);
			return;
		}
		if (!this.deferredBlockingTasks.isEmpty() && now >= this.executorStalledUntilNanos) {
			resubmitBlockingTasks();
		}
		NodeEvent event = this.backlog.pollEvent(this.readsSockets);
		if (event != null) {
			processEvent(event);
		}
		if (this.dead || token != this.loopTurnGeneration) {
			return;
		}
		if (now < this.busyUntilNanos || now < this.pausedUntilNanos || !this.backlog.isEmpty(this.readsSockets)) {
			deferEventsUntil(Math.max(now, this.busyUntilNanos));
		}
		else {
			this.backlogged = false;
		}
	}

	void startReadingSockets() {
		this.readsSockets = true;
		if (!this.backlogged) {
			deferEventsUntil(this.timeline.now());
		}
	}

	/**
	 * Stops the event loop and discards its backlog. Blocking tasks still run after a
	 * close, but not after a crash.
	 */
	void terminate(boolean crash) {
		this.dead = true;
		this.crashed |= crash;
		this.backlog.discardAll(PacketOutcome.NO_LISTENER);
	}

	boolean isDead() {
		return this.dead;
	}

	void pause(long nanos) {
		this.pausedUntilNanos = Math.max(this.pausedUntilNanos, this.timeline.timeAfter(nanos));
		if (!this.backlogged) {
			deferEventsUntil(this.pausedUntilNanos);
		}
	}

	void resume() {
		this.pausedUntilNanos = this.timeline.now();
		if (this.backlogged) {
			deferEventsUntil(this.pausedUntilNanos);
		}
	}

	/** Whether the loop is behind, so that it does not accept connections immediately. */
	boolean isBacklogged() {
		return this.backlogged || !this.readsSockets;
	}

	/**
	 * Runs the node for only a part of each period. Passing the whole period as {@code
	 * running} ends the throttling.
	 */
	void throttle(long running, long period) {
		scheduleThrottlePause(running, period, ++this.throttleGeneration);
	}

	private void scheduleThrottlePause(long running, long period, long token) {
		long held = period - running;
		if (held > 0) {
			this.timeline.schedule(this.timeline.timeAfter(running), Timeline.TASK_PHASE, () -> {
				if (!this.dead && token == this.throttleGeneration) {
					pause(held);
					this.totalThrottledNanos += held;
					this.timeline.schedule(this.timeline.timeAfter(held), Timeline.TASK_PHASE,
							() -> scheduleThrottlePause(running, period, token));
				}
			});
		}
	}

	void setTimePerEvent(Duration perEvent) {
		this.nanosPerEvent = perEvent.toNanos();
	}

	void stallBlockingExecutor(Duration duration) {
		this.executorStalledUntilNanos = Math.max(this.executorStalledUntilNanos,
				this.timeline.timeAfter(duration.toNanos()));
		this.timeline.schedule(this.executorStalledUntilNanos, Timeline.TASK_PHASE, this::resubmitBlockingTasks);
	}

	void stepWallClock(Duration step) {
		this.wallClockOffsetNanos += step.toNanos();
	}

	@Override
	public String toString() {
		return "node " + this.address;
	}

}
