package io.membership.agent.internal;

import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

import io.netty.channel.Channel;

/**
 * Throttles an address that has presented too many wrong keys: its subsequent keys,
 * including the correct one, are checked sequentially, one per {@link #PACE}, across all
 * its connections. A client that disconnects before its turn learns nothing. Confined to
 * the event loop.
 */
final class AuthThrottle {

	/**
	 * Short enough that a client with the correct key gets its turn before its connection
	 * times out, even if all other connections from its address are waiting.
	 */
	static final Duration PACE = Duration.ofMillis(125);

	private final WrongKeys wrongKeys;

	/** The keys that wait, by network; one without a waiting key has no entry. */
	private final Map<Object, Queue<Turn>> waiting = new HashMap<>();

	private record Turn(Channel client, Runnable comparison) {
	}

	AuthThrottle(WrongKeys wrongKeys) {
		this.wrongKeys = wrongKeys;
	}

	boolean isFree(SocketAddress client) {
		return !this.waiting.containsKey(ClientNetwork.of(client)) && !this.wrongKeys.areTooMany(client);
	}

	/**
	 * Waits for the next turn of an address.
	 * @param client the connection; dropped if it is closed meanwhile
	 * @param comparison compares the key
	 */
	void await(Channel client, Runnable comparison) {
		Object network = ClientNetwork.of(client.remoteAddress());
		Queue<Turn> queue = this.waiting.get(network);
		if (queue == null) {
			queue = new ArrayDeque<>();
			this.waiting.put(network, queue);
			scheduleNext(client, network);
		}
		queue.add(new Turn(client, comparison));
	}

	private void scheduleNext(Channel client, Object network) {
		client.eventLoop().schedule(() -> next(network), PACE.toNanos(), TimeUnit.NANOSECONDS);
	}

	private void next(Object network) {
		Queue<Turn> queue = this.waiting.getOrDefault(network, new ArrayDeque<>());
		queue.removeIf((turn) -> !turn.client().isOpen());
		Turn turn = queue.poll();
		if (turn == null) {
			this.waiting.remove(network);
			return;
		}
		scheduleNext(turn.client(), network);
		turn.comparison().run();
	}

}
