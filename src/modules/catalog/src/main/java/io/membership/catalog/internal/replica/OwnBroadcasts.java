package io.membership.catalog.internal.replica;

import java.util.ArrayList;
import java.util.List;

/**
 * The broadcasts of this member's services that have transmissions left, and what waits
 * for their end. Event-loop only.
 */
final class OwnBroadcasts {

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

	/** Runs all callbacks, because nothing is left to wait for. */
	void runAll() {
		List<Runnable> all = List.copyOf(this.waiting);
		this.waiting.clear();
		all.forEach(Runnable::run);
	}

}
