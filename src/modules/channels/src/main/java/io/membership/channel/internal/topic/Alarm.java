package io.membership.channel.internal.topic;

import io.membership.internal.runtime.NodeRuntime;

/**
 * A timer that fires at the earliest of the requested times. Confined to the event loop.
 */
final class Alarm {

	private final NodeRuntime runtime;

	private final Runnable task;

	private boolean set;

	private long due;

	Alarm(NodeRuntime runtime, Runnable task) {
		this.runtime = runtime;
		this.task = task;
	}

	/** Runs the task at a monotonic time, unless it runs earlier. */
	void at(long nanos) {
		if (this.set && nanos - this.due >= 0) {
			return;
		}
		this.set = true;
		this.due = nanos;
		this.runtime.schedule(nanos - this.runtime.nanoTime(), () -> {
			if (this.set && this.due == nanos) {
				this.set = false;
				this.task.run();
			}
		});
	}

}
