package io.membership.agent.internal;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Limits the bytes that wait for all clients whose sockets are full. Beyond the limit, it
 * disconnects the client that has read nothing for the longest time, so that clients that
 * have stopped reading cannot take the room from one that is merely slow. Confined to the
 * event loop.
 */
final class StalledClients {

	private static final long MAX_UNSENT_BYTES = 8 * 1024 * 1024;

	/** In the order in which they have stalled. */
	private final Set<RpcSession> sessions = new LinkedHashSet<>();

	void add(RpcSession session) {
		this.sessions.add(session);
	}

	void remove(RpcSession session) {
		this.sessions.remove(session);
	}

	/** Call this after a flush, when the socket has taken what it can. */
	void enforceLimit() {
		// One client may exceed the limit, or a larger reply could never be sent.
		while (this.sessions.size() > 1
				&& this.sessions.stream().mapToLong(RpcSession::unsentBytes).sum() > MAX_UNSENT_BYTES) {
			RpcSession longest = this.sessions.iterator().next();
			remove(longest);
			longest.disconnectStalledClient();
		}
	}

}
