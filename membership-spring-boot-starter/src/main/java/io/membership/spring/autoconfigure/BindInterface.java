package io.membership.spring.autoconfigure;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

import io.membership.ConfigException;
import io.membership.internal.SafeText;
import org.jspecify.annotations.Nullable;

/**
 * Selects the bind address from a network interface, as the option {@code -iface} of the
 * serf agent does.
 */
final class BindInterface {

	private static final String PROPERTY_NAME = "bind-interface";

	private BindInterface() {
	}

	/**
	 * Finds the address of an interface.
	 * @param name name of the interface, such as {@code eth0}
	 * @param configured the configured address to bind, which must belong to the
	 * interface; {@code null} or a wildcard for the first IPv4 address, or else the first
	 * IPv6 address that is not link-local
	 */
	static InetAddress selectAddress(String name, @Nullable InetAddress configured) {
		List<InetAddress> addresses = findInterface(name.strip()).inetAddresses().toList();
		if (configured != null && !configured.isAnyLocalAddress()) {
			if (!addresses.contains(configured)) {
				throw new ConfigException(PROPERTY_NAME,
						"'" + SafeText.of(name) + "' has the addresses " + formatAddresses(addresses)
								+ ", and membership.bind-address " + configured.getHostAddress()
								+ " is not among them.",
						"Remove one of the two properties, or set bind-address to an address of the interface.");
			}
			return configured;
		}
		return addresses.stream()
			.filter((address) -> !address.isLinkLocalAddress())
			.min(Comparator.comparing((address) -> !(address instanceof Inet4Address)))
			.orElseThrow(
					() -> new ConfigException(PROPERTY_NAME, "'" + SafeText.of(name) + "' has no address to advertise.",
							"Use another interface, or start after it has an address."));
	}

	private static NetworkInterface findInterface(String name) {
		try {
			NetworkInterface found = NetworkInterface.getByName(name);
			if (found == null) {
				throw new ConfigException(PROPERTY_NAME,
						"'" + SafeText.of(name) + "' is not a network interface of this machine.",
						"Use one of " + NetworkInterface.networkInterfaces()
							.map(NetworkInterface::getName)
							.sorted()
							.collect(Collectors.joining(", ")) + ".");
			}
			return found;
		}
		catch (SocketException ex) {
			throw new ConfigException(PROPERTY_NAME,
					"the network interfaces of this machine cannot be listed: " + ex.getMessage(),
					"Use membership.bind-address.");
		}
	}

	private static String formatAddresses(List<InetAddress> addresses) {
		return addresses.stream().map(InetAddress::getHostAddress).collect(Collectors.joining(", "));
	}

}
