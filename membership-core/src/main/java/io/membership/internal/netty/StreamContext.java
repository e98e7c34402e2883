package io.membership.internal.netty;

import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.runtime.stream.ByteBudget;

/** State shared by the connections of one member. */
record StreamContext(TransportOptions options, LoopRuntime runtime, ErrorBoundary boundary, ByteBudget budget) {

	/**
	 * The loop runs no task until it has read all connections, and without TLS, anyone
	 * can fill them with replayed packets that each leave a task. A read pass over the
	 * UDP socket ends after as many packets.
	 */
	static final int MAX_FOLLOW_UP_TASKS = 8192;

	/** Higher, so that replayed packets do not reset the links of members. */
	static final int MAX_TASKS_FOR_LINKS = 4 * MAX_FOLLOW_UP_TASKS;

	/** Returns whether packets must be dropped, because of the tasks of earlier ones. */
	boolean mustDropPackets() {
		return options().tls() == null && runtime().followUpTasks() >= MAX_FOLLOW_UP_TASKS;
	}

	/** Returns whether even the packets on links must be refused. */
	boolean isOverloaded() {
		return mustDropPackets() && runtime().followUpTasks() >= MAX_TASKS_FOR_LINKS;
	}

	TimerQueue timers() {
		return runtime().timers();
	}

}
