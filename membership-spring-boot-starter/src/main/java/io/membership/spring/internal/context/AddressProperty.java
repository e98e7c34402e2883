package io.membership.spring.internal.context;

import java.net.InetAddress;
import java.net.UnknownHostException;

import io.membership.ConfigException;
import io.membership.internal.spi.SafeText;

/** Parses the text of an address property. */
public final class AddressProperty {

	private AddressProperty() {
	}

	/** Parses a literal, with or without the brackets of IPv6, or a host name. */
	public static InetAddress resolve(String setting, String text) {
		String host = text.strip();
		if (host.startsWith("[") && host.endsWith("]")) {
			host = host.substring(1, host.length() - 1);
		}
		try {
			InetAddress address = InetAddress.getByName(host);
			if (address.isMulticastAddress()) {
				throw new ConfigException(setting, "'" + SafeText.of(text) + "' is a multicast address.",
						"Use a unicast address.");
			}
			return address;
		}
		catch (UnknownHostException ex) {
			throw new ConfigException(setting,
					"'" + SafeText.of(text)
							+ "' is neither an IP address nor a host name that this machine can resolve.",
					"Use an address without a port, for example 10.0.0.5 or fd00::5.");
		}
	}

	/** Parses an address that others must be able to send to. */
	public static InetAddress resolveAdvertisable(String setting, String text) {
		return requireAdvertisable(setting, text, resolve(setting, text));
	}

	public static InetAddress requireAdvertisable(String setting, String text, InetAddress address) {
		if (address.isAnyLocalAddress()) {
			throw new ConfigException(setting,
					"'" + SafeText.of(text) + "' is the wildcard address, which other members cannot reach.",
					"Use an address by which other members reach this machine.");
		}
		// Debian maps the host's name to 127.0.1.1, which other machines cannot reach.
		// Accept loopback only if it was written as "localhost" or as a literal.
		// toString() returns "name/address", with an empty name for a literal.
		if (address.isLoopbackAddress() && !address.toString().matches("(?i)(localhost)?/.*")) {
			throw new ConfigException(setting,
					"'" + SafeText.of(text) + "' resolves to the loopback address " + address.getHostAddress() + ".",
					"Use the IP address by which other members reach this machine, or remove the property.");
		}
		return address;
	}

}
