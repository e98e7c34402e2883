package io.membership.internal.netty;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

import io.netty.util.concurrent.EventExecutor;

/**
 * Passes blocking work to other threads. Work caused by a datagram is held until the
 * event loop has processed the datagrams that arrived with it, so that a listener wakes
 * up once for all their events. Thread-safe.
 */
final class HandOver implements Executor {

	private final EventExecutor loop;

	private final Executor threads;

	/** Confined to the event loop. */
	private final Queue<Runnable> waiting = new ArrayDeque<>(0);

	/** Confined to the event loop. */
	private boolean holding;

	HandOver(EventExecutor loop, Executor threads) {
		this.loop = loop;
		this.threads = threads;
	}

	@Override
	public void execute(Runnable task) {
		if (this.loop.inEventLoop() && this.holding) {
			this.waiting.add(task);
		}
		else {
			this.threads.execute(task);
		}
	}

	/**
	 * Holds back the work of the event loop until {@link #release}. Called on the loop.
	 */
	void hold() {
		this.holding = true;
	}

	/** Passes on the work that was held back. Called on the loop. */
	void release() {
		this.holding = false;
		while (!this.waiting.isEmpty()) {
			this.threads.execute(this.waiting.remove());
		}
	}

}
