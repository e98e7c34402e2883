package io.membership.agent.internal;

import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;

/**
 * Groups clients for rate limits: by IPv4 address, or by the first 64 bits of an IPv6
 * address, since a client can choose the rest freely.
 */
final class ClientNetwork {

	private static final int IPV6_NETWORK_BYTES = 8;

	private ClientNetwork() {
	}

	/** Returns a value that is equal for the addresses of one network. */
	static Object of(SocketAddress client) {
		if (client instanceof InetSocketAddress socket && socket.getAddress() != null) {
			byte[] bytes = socket.getAddress().getAddress();
			int length = (socket.getAddress() instanceof Inet6Address) ? IPV6_NETWORK_BYTES : bytes.length;
			return ByteBuffer.wrap(bytes, 0, length);
		}
		return client;
	}

}
