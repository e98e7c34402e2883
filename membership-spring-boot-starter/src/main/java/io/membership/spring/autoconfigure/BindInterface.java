package io.membership.spring.autoconfigure;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.stream.Collectors;

import io.membership.ConfigException;
import io.membership.internal.InterfaceAddresses;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects the bind address from a network interface, as the option {@code -iface} of the
 * serf agent does.
 */
final class BindInterface {

	private static final String PROPERTY_NAME = "bind-interface";

	private static final Logger logger = LoggerFactory.getLogger(BindInterface.class);

	private BindInterface() {
	}

	/**
	 * Finds the address of an interface.
	 * @param name name of the interface, such as {@code eth0}
	 * @param configured the configured address to bind, which must belong to the
	 * interface; {@code null} or a wildcard for the first IPv4 address, or else the
	 * lowest IPv6 address, skipping link-local addresses
	 */
	static InetAddress selectAddress(String name, @Nullable InetAddress configured) {
		List<InetAddress> addresses = InterfaceAddresses.of(findInterface(name));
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
		List<InetAddress> usable = addresses.stream().filter((address) -> !address.isLinkLocalAddress()).toList();
		if (usable.isEmpty()) {
			throw new ConfigException(PROPERTY_NAME, "'" + SafeText.of(name) + "' has no address to advertise.",
					"Use another interface, or start after it has an address.");
		}
		InetAddress chosen = usable.get(0);
		if (usable.stream().filter(chosen.getClass()::isInstance).count() > 1) {
			logger.info(
					"Binding to {}, one of several addresses of {} ({}). Set membership.bind-address to use another",
					chosen.getHostAddress(), SafeText.of(name), formatAddresses(usable));
		}
		return chosen;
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
