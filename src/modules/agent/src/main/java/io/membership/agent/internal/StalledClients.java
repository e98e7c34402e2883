package io.membership.agent.internal;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * Limits the bytes that wait for all clients whose sockets are full. Beyond the limit, it
 * disconnects the client that has read nothing for the longest time, so that clients that
 * have stopped reading cannot take the room from one that is merely slow. Confined to the
 * event loop.
 */
final class StalledClients {

	private static final long MAX_UNSENT_BYTES = 8 * 1024 * 1024;

	/** In the order in which they have stalled. */
	private final SequencedSet<Client> clients = new LinkedHashSet<>();

	void add(Client client) {
		this.clients.add(client);
	}

	void remove(Client client) {
		this.clients.remove(client);
	}

	/** Call this after a flush, when the socket has taken what it can. */
	void enforceLimit() {
		// One client may exceed the limit, or a larger reply could never be sent.
		while (this.clients.size() > 1
				&& this.clients.stream().mapToLong(Client::unsentBytes).sum() > MAX_UNSENT_BYTES) {
			Client longest = this.clients.getFirst();
			remove(longest);
			longest.disconnectStalledClient();
		}
	}

	/** A connection whose socket can be full. */
	interface Client {

		/** Returns the bytes that wait for this client while its socket is full. */
		long unsentBytes();

		void disconnectStalledClient();

	}

}
