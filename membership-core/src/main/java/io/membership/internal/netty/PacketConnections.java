package io.membership.internal.netty;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

import io.membership.Addresses;
import io.membership.internal.runtime.Transport.FailureCallback;
import io.membership.internal.runtime.stream.ByteBudget;
import org.jspecify.annotations.Nullable;

/**
 * Sends packets by TCP, on one connection to each peer that stays open while it is used.
 */
final class PacketConnections implements PacketOutput {

	/**
	 * One for each member of the largest supported cluster. The least recently used
	 * connection is evicted.
	 */
	static final int MAX_CONNECTIONS = 2048;

	private final Connector connector;

	private final StreamContext streamContext;

	private final InetSocketAddress boundAddress;

	/**
	 * Limits the unsent packets of all connections. An outsider can replay a ping, and
	 * have the acks sent to a thousand ports that do not read.
	 */
	private final ByteBudget sendBudget;

	private final SequencedMap<InetSocketAddress, PacketConnection> connectionsByPeer = new LinkedHashMap<>(16, 0.75f,
			true);

	PacketConnections(Connector connector, StreamContext streamContext, InetSocketAddress boundAddress) {
		this.connector = connector;
		this.streamContext = streamContext;
		this.boundAddress = boundAddress;
		this.sendBudget = new ByteBudget(streamContext.options().inboundByteBudget());
	}

	@Override
	public void send(InetSocketAddress recipient, byte[] packet, @Nullable FailureCallback onFailure) {
		InetSocketAddress to = AddressFamilies.normalize(recipient);
		if (to.isUnresolved()) {
			IOException failure = new UnknownHostException(
					"cannot send to " + Addresses.format(to) + ": the name is not resolved");
			if (onFailure != null) {
				this.streamContext.runtime().execute(() -> onFailure.failed(failure));
			}
			return;
		}
		PacketConnection connection = this.connectionsByPeer.get(to);
		if (connection == null) {
			evictIfFull();
			connection = new PacketConnection(to, this.boundAddress, this.streamContext, this.sendBudget,
					(closed) -> this.connectionsByPeer.remove(closed.peer(), closed));
			this.connectionsByPeer.put(to, connection);
			connection.connect(this.connector);
		}
		connection.send(packet, onFailure);
	}

	private void evictIfFull() {
		if (this.connectionsByPeer.size() >= MAX_CONNECTIONS) {
			PacketConnection unused = this.connectionsByPeer.pollFirstEntry().getValue();
			unused.close(new IOException("the connection was evicted because too many are open"));
		}
	}

	@Override
	public void onPeerUnreachable(InetSocketAddress peer) {
		PacketConnection connection = this.connectionsByPeer.get(peer);
		if (connection != null) {
			connection.close(new IOException(Addresses.format(peer) + " does not answer"));
		}
	}

	@Override
	public void reconnectIfStalled(InetSocketAddress peer) {
		PacketConnection connection = this.connectionsByPeer.get(AddressFamilies.normalize(peer));
		if (connection != null) {
			connection.onProbeFailed();
		}
	}

	@Override
	public void close() {
		List.copyOf(this.connectionsByPeer.values())
			.forEach((connection) -> connection.close(new IOException("the transport has been closed")));
	}

}
