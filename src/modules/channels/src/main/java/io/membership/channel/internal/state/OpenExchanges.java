package io.membership.channel.internal.state;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

import io.membership.channel.ChannelMetrics.Counter;

/**
 * A bounded set of exchanges that wait for the next message of the other side. Confined
 * to the event loop.
 *
 * @param <T> what is needed to continue an exchange
 */
final class OpenExchanges<T> {

	/** Time after which an exchange without progress is dropped. */
	private static final long EXPIRY_NANOS = 30_000_000_000L;

	/**
	 * The shorter expiry for requests, applied when the set is full. A member that
	 * catches up asks several peers but continues with only one, so the other exchanges
	 * never complete.
	 */
	private static final long REQUEST_EXPIRY_NANOS = 2_000_000_000L;

	private static final int MAX_WAITING = 64;

	private record Waiting<T>(String peer, long sinceNanos, boolean request, T value) {
	}

	private final ChannelContext context;

	private final Map<Long, Waiting<T>> waitingById = new HashMap<>();

	OpenExchanges(ChannelContext context) {
		this.context = context;
	}

	/**
	 * Adds an exchange, and returns whether there was room.
	 * @param request whether a request of the peer has begun it
	 */
	boolean tryAdd(long exchange, String peer, boolean request, T value) {
		long now = this.context.runtime().nanoTime();
		if (this.waitingById.size() >= MAX_WAITING) {
			this.waitingById.values()
				.removeIf(
						(other) -> now - other.sinceNanos() > (other.request() ? REQUEST_EXPIRY_NANOS : EXPIRY_NANOS));
		}
		if (this.waitingById.size() >= MAX_WAITING) {
			return false;
		}
		this.waitingById.put(exchange, new Waiting<>(peer, now, request, value));
		return true;
	}

	/** Removes an exchange; counts a refusal if it is not one with this peer. */
	Optional<T> take(long exchange, String peer) {
		Waiting<T> expected = this.waitingById.remove(exchange);
		if (expected == null || !expected.peer().equals(peer)) {
			this.context.metrics().increment(Counter.REFUSED);
			return Optional.empty();
		}
		return Optional.of(expected.value());
	}

	void removeExpired() {
		long now = this.context.runtime().nanoTime();
		this.waitingById.values().removeIf((other) -> now - other.sinceNanos() > EXPIRY_NANOS);
	}

}
