package io.membership.simulation;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;

/** Allocates sequential addresses in private networks. */
final class AddressPool {

	private static final int PORT = 7946;

	private static final int MAX_IPV4_HOSTS = 1 << 24;

	private int lastIpv4Host;

	private int lastIpv6Host;

	InetSocketAddress nextIpv4() {
		int host = ++this.lastIpv4Host;
		if (host >= MAX_IPV4_HOSTS) {
			throw new IllegalStateException("all addresses of 10.0.0.0/8 are allocated");
		}
		return toSocketAddress(10, (byte) (host >>> 16), (byte) (host >>> 8), (byte) host);
	}

	InetSocketAddress nextIpv6() {
		int host = ++this.lastIpv6Host;
		byte[] bytes = new byte[16];
		bytes[0] = (byte) 0xFD;
		for (int index = 0; index < Integer.BYTES; index++) {
			bytes[15 - index] = (byte) (host >>> (index * Byte.SIZE));
		}
		return toSocketAddress(bytes);
	}

	private static InetSocketAddress toSocketAddress(int first, byte... rest) {
		return toSocketAddress(new byte[] { (byte) first, rest[0], rest[1], rest[2] });
	}

	private static InetSocketAddress toSocketAddress(byte[] bytes) {
		try {
			return new InetSocketAddress(InetAddress.getByAddress(bytes), PORT);
		}
		catch (UnknownHostException ex) {
			throw new IllegalStateException("invalid IP address length: " + bytes.length, ex);
		}
	}

}
