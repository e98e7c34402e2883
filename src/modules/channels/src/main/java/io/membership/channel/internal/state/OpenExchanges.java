package io.membership.channel.internal.state;

import java.util.HashMap;
import java.util.Map;

import io.membership.channel.ChannelMetrics.Counter;
import io.membership.channel.internal.state.ChannelMessage.Request;
import io.membership.internal.spi.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * A bounded set of exchanges that wait for the next message of the other side. Confined
 * to the event loop.
 */
final class OpenExchanges {

	/** Time after which an exchange without progress is dropped. */
	private static final long EXPIRY_NANOS = 30_000_000_000L;

	/**
	 * The shorter expiry for catch-up requests, applied when the set is full. A member
	 * that catches up asks several peers but continues with only one, so the other
	 * exchanges never complete.
	 */
	private static final long REQUEST_EXPIRY_NANOS = 2_000_000_000L;

	private static final int MAX_WAITING = 64;

	record Waiting(String peer, long sinceNanos, @Nullable Request request) {

		boolean forCatchUp() {
			return this.request != null;
		}

		boolean requesterHasCopy() {
			return this.request != null && this.request.hasCopy();
		}

	}

	private final NodeRuntime runtime;

	private final ChannelCounters metrics;

	private final Map<Long, Waiting> waitingById = new HashMap<>();

	OpenExchanges(NodeRuntime runtime, ChannelCounters metrics) {
		this.runtime = runtime;
		this.metrics = metrics;
	}

	/**
	 * Adds an exchange, and returns whether there was room.
	 * @param request the peer's request, if one has begun the exchange
	 */
	boolean tryAdd(long exchange, String peer, @Nullable Request request) {
		long now = this.runtime.nanoTime();
		if (this.waitingById.size() >= MAX_WAITING) {
			this.waitingById.values()
				.removeIf((other) -> now
						- other.sinceNanos() > (other.forCatchUp() ? REQUEST_EXPIRY_NANOS : EXPIRY_NANOS));
		}
		if (this.waitingById.size() >= MAX_WAITING) {
			return false;
		}
		this.waitingById.put(exchange, new Waiting(peer, now, request));
		return true;
	}

	/** Removes an exchange; counts a refusal if it is not one with this peer. */
	@Nullable Waiting take(long exchange, String peer) {
		Waiting expected = this.waitingById.remove(exchange);
		if (expected == null || !expected.peer().equals(peer)) {
			this.metrics.increment(Counter.REFUSED);
			return null;
		}
		return expected;
	}

	void removeExpired() {
		long now = this.runtime.nanoTime();
		this.waitingById.values().removeIf((other) -> now - other.sinceNanos() > EXPIRY_NANOS);
	}

}
