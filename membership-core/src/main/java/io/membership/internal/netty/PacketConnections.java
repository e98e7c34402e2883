package io.membership.internal.netty;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.membership.Addresses;
import io.membership.internal.runtime.Transport.FailureCallback;
import org.jspecify.annotations.Nullable;

/**
 * Sends packets by TCP, on one connection to each peer that stays open while it is used.
 */
final class PacketConnections implements PacketOutput {

	/**
	 * The same limit as Alertmanager's. The least recently used connection is evicted.
	 */
	static final int MAX = 1024;

	private final Connector connector;

	private final StreamContext streams;

	private final InetSocketAddress bound;

	private final Map<InetSocketAddress, PacketConnection> open = new LinkedHashMap<>(16, 0.75f, true);

	PacketConnections(Connector connector, StreamContext streams, InetSocketAddress bound) {
		this.connector = connector;
		this.streams = streams;
		this.bound = bound;
	}

	@Override
	public void send(InetSocketAddress recipient, byte[] packet, @Nullable FailureCallback onFailure) {
		InetSocketAddress to = AddressFamilies.normalize(recipient);
		if (to.isUnresolved()) {
			IOException failure = new UnknownHostException(
					"cannot send to " + Addresses.format(to) + ": the name is not resolved");
			if (onFailure != null) {
				this.streams.runtime().execute(() -> onFailure.failed(failure));
			}
			return;
		}
		PacketConnection connection = this.open.get(to);
		if (connection == null) {
			makeRoom();
			connection = new PacketConnection(to, this.bound, this.streams, this::closed);
			this.open.put(to, connection);
			connection.connect(this.connector);
		}
		connection.send(packet, onFailure);
	}

	private void makeRoom() {
		if (this.open.size() >= MAX) {
			Iterator<PacketConnection> oldest = this.open.values().iterator();
			PacketConnection unused = oldest.next();
			oldest.remove();
			unused.close(new IOException("the connection was evicted because too many are open"));
		}
	}

	@Override
	public void unreachable(InetSocketAddress peer) {
		PacketConnection connection = this.open.get(peer);
		if (connection != null) {
			connection.close(new IOException(Addresses.format(peer) + " does not answer"));
		}
	}

	@Override
	public void reconnect(InetSocketAddress peer) {
		PacketConnection connection = this.open.get(AddressFamilies.normalize(peer));
		if (connection != null) {
			connection.unanswered();
		}
	}

	private void closed(PacketConnection connection) {
		this.open.remove(connection.peer(), connection);
	}

	@Override
	public void close() {
		List.copyOf(this.open.values())
			.forEach((connection) -> connection.close(new IOException("the transport has been closed")));
	}

}
