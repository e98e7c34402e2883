package io.membership.channel.internal.topic;

import io.membership.internal.spi.NodeRuntime;

/**
 * A timer that fires at the earliest of the requested times. Confined to the event loop.
 */
final class Alarm {

	private final NodeRuntime runtime;

	private final Runnable task;

	private boolean scheduled;

	private long dueAtNanos;

	Alarm(NodeRuntime runtime, Runnable task) {
		this.runtime = runtime;
		this.task = task;
	}

	/** Schedules the task for a monotonic time, unless it is already due by then. */
	void fireNoLaterThan(long nanos) {
		if (this.scheduled && nanos - this.dueAtNanos >= 0) {
			return;
		}
		this.scheduled = true;
		this.dueAtNanos = nanos;
		this.runtime.schedule(nanos - this.runtime.nanoTime(), () -> {
			if (this.scheduled && this.dueAtNanos == nanos) {
				this.scheduled = false;
				this.task.run();
			}
		});
	}

}
