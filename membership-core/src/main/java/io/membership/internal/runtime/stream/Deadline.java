package io.membership.internal.runtime.stream;

import io.membership.internal.spi.Cancellable;
import io.membership.internal.spi.NodeRuntime;
import org.jspecify.annotations.Nullable;

/** A timeout that is cheap to postpone. Confined to the event loop. */
final class Deadline {

	private final NodeRuntime runtime;

	private final Runnable action;

	private @Nullable Cancellable timer;

	private long timerAtNanos;

	private long dueAtNanos;

	Deadline(NodeRuntime runtime, Runnable action) {
		this.runtime = runtime;
		this.action = action;
	}

	/** Replaces the deadline. */
	void expireAfter(long delayNanos) {
		this.dueAtNanos = this.runtime.nanoTime() + delayNanos;
		if (this.timer == null || this.dueAtNanos - this.timerAtNanos < 0) {
			cancel();
			this.timerAtNanos = this.dueAtNanos;
			this.timer = this.runtime.schedule(delayNanos, this::onTimer);
		}
	}

	void cancel() {
		if (this.timer != null) {
			this.timer.cancel();
			this.timer = null;
		}
	}

	private void onTimer() {
		this.timer = null;
		if (this.dueAtNanos == this.timerAtNanos) {
			this.action.run();
		}
		else {
			// Even if it is due by now, so that input that waits is read first.
			expireAfter(Math.max(1, this.dueAtNanos - this.runtime.nanoTime()));
		}
	}

}
