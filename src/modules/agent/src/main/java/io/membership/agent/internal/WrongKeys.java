package io.membership.agent.internal;

import java.net.SocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Counts wrong keys by {@linkplain ClientNetwork network}, so that a new connection does
 * not reset the count. Bounded; thread-safe.
 */
final class WrongKeys {

	static final Duration WINDOW = Duration.ofMinutes(1);

	/** Number of addresses; beyond it, the one with the oldest window is forgotten. */
	static final int MAX_ADDRESSES = 1024;

	private final int limit;

	private final LongSupplier clock;

	private final Map<Object, Tries> tries = new LinkedHashMap<>();

	/** Wrong keys within a window that began at a time. */
	private record Tries(long began, int count) {
	}

	WrongKeys(int limit, LongSupplier clock) {
		this.limit = limit;
		this.clock = clock;
	}

	/** Returns whether an address has tried more wrong keys than allowed. */
	synchronized boolean areTooMany(SocketAddress address) {
		forgetOld();
		Tries found = this.tries.get(ClientNetwork.of(address));
		return found != null && found.count() > this.limit;
	}

	synchronized void add(SocketAddress address) {
		forgetOld();
		this.tries.merge(ClientNetwork.of(address), new Tries(this.clock.getAsLong(), 1),
				(old, one) -> new Tries(old.began(), old.count() + 1));
		if (this.tries.size() > MAX_ADDRESSES) {
			this.tries.remove(this.tries.keySet().iterator().next());
		}
	}

	private void forgetOld() {
		long now = this.clock.getAsLong();
		this.tries.values().removeIf((old) -> now - old.began() >= WINDOW.toNanos());
	}

}
