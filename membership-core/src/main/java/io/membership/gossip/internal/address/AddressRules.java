package io.membership.gossip.internal.address;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;

import org.jspecify.annotations.Nullable;

/**
 * Converts addresses from the wire, and rejects those that no member can have.
 */
public final class AddressRules {

	private AddressRules() {
	}

	/**
	 * Creates an address from the bytes of a message. IPv4-mapped IPv6 addresses become
	 * IPv4 ones, so that both spellings are the same address.
	 * @return the address, or {@code null} if it is not a unicast address with a port
	 */
	public static @Nullable InetSocketAddress ofWire(byte @Nullable [] raw, int port) {
		if (raw == null || (raw.length != 4 && raw.length != 16) || port <= 0 || port > 65535) {
			return null;
		}
		try {
			InetAddress address = InetAddress.getByAddress(raw);
			boolean broadcast = raw.length == 4 && (raw[0] & raw[1] & raw[2] & raw[3] & 0xff) == 0xff;
			if (address.isAnyLocalAddress() || address.isMulticastAddress() || broadcast) {
				return null;
			}
			return new InetSocketAddress(address, port);
		}
		catch (UnknownHostException ex) {
			return null;
		}
	}

}
