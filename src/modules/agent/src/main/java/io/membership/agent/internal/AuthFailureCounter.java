package io.membership.agent.internal;

import java.net.SocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.LongSupplier;

/**
 * Counts wrong keys by {@linkplain ClientNetwork network}, so that a new connection does
 * not reset the count. Bounded; thread-safe.
 */
final class AuthFailureCounter {

	static final Duration COUNTING_WINDOW = Duration.ofMinutes(1);

	/** Beyond this limit, the network with the oldest window is forgotten. */
	static final int MAX_TRACKED_NETWORKS = 1024;

	private final int maxFailuresPerWindow;

	private final LongSupplier nanoClock;

	private final SequencedMap<Object, FailureWindow> failuresByNetwork = new LinkedHashMap<>();

	private record FailureWindow(long startNanos, int count) {
	}

	AuthFailureCounter(int maxFailuresPerWindow, LongSupplier nanoClock) {
		this.maxFailuresPerWindow = maxFailuresPerWindow;
		this.nanoClock = nanoClock;
	}

	/** Returns whether an address has tried more wrong keys than allowed. */
	synchronized boolean isOverLimit(SocketAddress address) {
		removeExpiredWindows();
		FailureWindow found = this.failuresByNetwork.get(ClientNetwork.of(address));
		return found != null && found.count() > this.maxFailuresPerWindow;
	}

	synchronized void recordFailure(SocketAddress address) {
		removeExpiredWindows();
		this.failuresByNetwork.merge(ClientNetwork.of(address), new FailureWindow(this.nanoClock.getAsLong(), 1),
				(old, one) -> new FailureWindow(old.startNanos(), old.count() + 1));
		if (this.failuresByNetwork.size() > MAX_TRACKED_NETWORKS) {
			this.failuresByNetwork.pollFirstEntry();
		}
	}

	private void removeExpiredWindows() {
		long now = this.nanoClock.getAsLong();
		this.failuresByNetwork.values().removeIf((old) -> now - old.startNanos() >= COUNTING_WINDOW.toNanos());
	}

}
