package io.membership.discovery.internal.registration;

import java.net.URI;
import java.net.URISyntaxException;

import io.membership.internal.spi.SafeText;

/** Writes addresses as the host of a URI. */
public final class UriHost {

	private UriHost() {
	}

	/**
	 * Checks the address of a service before it is registered.
	 * @param address a host name or IP address; IPv6 also in brackets, as in a URL
	 * @return the address as a catalog has it, without brackets
	 * @throws IllegalArgumentException if it cannot be the host of a URL
	 */
	public static String requireValidHost(String address) {
		String bare = address.matches("\\[.+]") ? address.substring(1, address.length() - 1) : address;
		if (of(bare).isEmpty()) {
			throw new IllegalArgumentException(
					"'" + SafeText.of(address) + "' cannot be the host of a URL, so callers cannot use it");
		}
		return bare;
	}

	/**
	 * Returns whether the name of a service can be the host of a URI, as in
	 * {@code lb://name}.
	 * @param name the name
	 * @return whether Spring Cloud can call the service by its name
	 */
	public static boolean isValidServiceName(String name) {
		return name.indexOf(':') < 0 && !of(name).isEmpty();
	}

	/**
	 * Returns an address as the host of a URI. It is validated with {@link URI}, because
	 * a call fails if that class cannot parse the host, such as {@code stock_1}.
	 * @param address a host name or IP address
	 * @return the host, IPv6 in brackets and without a scope, which has no meaning on
	 * another machine; an empty string if the address cannot be a host
	 */
	public static String of(String address) {
		String host = (address.indexOf(':') >= 0) ? "[" + address.replaceFirst("%.*", "") + "]" : address;
		try {
			return host.equals(new URI("http://" + host + ":80").getHost()) ? host : "";
		}
		catch (URISyntaxException ex) {
			return "";
		}
	}

}
