package io.membership.internal.netty;

import java.net.InetSocketAddress;

import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.Transport.FailureCallback;
import org.jspecify.annotations.Nullable;

/** Sends packets, best effort. Event-loop only. */
interface PacketOutput {

	/**
	 * Sends a packet.
	 * @param to the destination
	 * @param packet the whole packet
	 * @param onFailure called later on the loop if the packet could not be written
	 */
	void send(InetSocketAddress to, byte[] packet, @Nullable FailureCallback onFailure);

	/**
	 * Called when a peer's host does not respond. TCP would retransmit with exponential
	 * backoff and delay packets long after the network has recovered, so open connections
	 * to that peer must not be reused.
	 */
	void onPeerUnreachable(InetSocketAddress peer);

	/** Implements {@link Transport#reconnectIfStalled}. */
	default void reconnectIfStalled(InetSocketAddress peer) {
	}

	void close();

}
