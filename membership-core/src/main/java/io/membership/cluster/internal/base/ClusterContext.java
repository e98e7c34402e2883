package io.membership.cluster.internal.base;

import java.time.Duration;
import java.util.function.Consumer;

import io.membership.cluster.ClusterConfig;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.RunningListeners;

/**
 * The settings, runtime and metrics that all parts of a running member share.
 *
 * @param config the settings
 * @param runtime the event loop, the clock and the randomness
 * @param runningListeners the calls of listeners that are in progress
 * @param metrics counters and gauges
 * @param memory the memory budget
 * @param dropCounter counts rejected input
 */
public record ClusterContext(ClusterConfig config, NodeRuntime runtime, RunningListeners runningListeners,
		ClusterMetrics metrics, MemoryBudget memory, Consumer<DropReason> dropCounter) {

	/** Returns the name of this member. */
	public String name() {
		return this.config.memberlist().name();
	}

	/** Returns the monotonic time in nanoseconds. */
	public long now() {
		return this.runtime.nanoTime();
	}

	/** Runs a task on the event loop after a delay. */
	public void schedule(Duration delay, Runnable task) {
		this.runtime.schedule(delay.toNanos(), task);
	}

}
