package io.membership.catalog.internal.replica;

import java.util.ArrayList;
import java.util.List;

/**
 * Counts the catalog broadcasts that still have transmissions left, and runs callbacks
 * when all are sent. Confined to the event loop.
 */
final class PendingBroadcasts {

	private final List<Runnable> waiting = new ArrayList<>();

	private int pending;

	void began() {
		this.pending++;
	}

	void ended() {
		this.pending--;
		if (this.pending == 0) {
			runAll();
		}
	}

	/** Runs a callback when all pending broadcasts have been sent. */
	void whenSent(Runnable then) {
		if (this.pending == 0) {
			then.run();
		}
		else {
			this.waiting.add(then);
		}
	}

	/** Runs all waiting callbacks. */
	void runAll() {
		List<Runnable> all = List.copyOf(this.waiting);
		this.waiting.clear();
		all.forEach(Runnable::run);
	}

}
