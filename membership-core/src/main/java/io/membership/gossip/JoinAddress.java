package io.membership.gossip;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import io.membership.Addresses;
import io.membership.Internal;

/**
 * An address to join, as configured: {@code host}, {@code host:port}, {@code [v6]:port}
 * or a bare IPv6 address, each optionally prefixed with {@code name/}.
 *
 * @param host name or literal address
 * @param port the port
 */
@Internal
public record JoinAddress(String host, int port) {

	/** Characters that occur in a URL or a list, but not in a host name. */
	private static final Pattern SEPARATOR = Pattern.compile("[/;\\s]");

	/** Resolves host names; blocking. Replaced in tests. */
	@FunctionalInterface
	public interface Resolver {

		/** Returns all addresses of a host. */
		InetAddress[] resolve(String host) throws UnknownHostException;

	}

	/**
	 * Parses an address.
	 * @throws IllegalArgumentException if it is not one host with a valid port
	 */
	public static JoinAddress parse(String text, int defaultPort) {
		String address = text.trim();
		int slash = address.indexOf('/');
		if (slash >= 0) {
			address = address.substring(slash + 1);
		}
		String host = address;
		String port = "";
		int bracket = address.indexOf(']');
		int colon = address.lastIndexOf(':');
		if (address.startsWith("[")) {
			if (bracket < 0 || (bracket + 1 < address.length() && colon != bracket + 1)) {
				throw new IllegalArgumentException(
						"'" + text + "' has no closing bracket before its port; use [v6]:port");
			}
			host = address.substring(1, bracket);
			if (colon > bracket) {
				port = address.substring(colon + 1);
			}
		}
		else if (colon >= 0 && address.indexOf(':') == colon) {
			host = address.substring(0, colon);
			port = address.substring(colon + 1);
		}
		if (host.isEmpty()) {
			throw new IllegalArgumentException("'" + text + "' names no host; use host, host:port or [v6]:port");
		}
		if (SEPARATOR.matcher(host).find() || (host.indexOf(':') >= 0 && !isIpv6(host))) {
			throw new IllegalArgumentException("'" + text
					+ "' is not one address; use host, host:port or [v6]:port, and commas between several addresses");
		}
		return new JoinAddress(host, port.isEmpty() ? defaultPort : parsePort(text, port));
	}

	/** An IPv6 address may name the interface of this machine, as in fe80::1%eth0. */
	private static boolean isIpv6(String host) {
		int scope = host.indexOf('%');
		return Addresses.literal((scope > 0) ? host.substring(0, scope) : host) != null;
	}

	private static int parsePort(String text, String port) {
		try {
			int number = Integer.parseInt(port);
			if (number > 0 && number <= 65535) {
				return number;
			}
		}
		catch (NumberFormatException ex) {
			// the same error as for a number out of range
		}
		throw new IllegalArgumentException("'" + text + "' has an invalid port '" + port + "'; use 1 to 65535");
	}

	/** Resolves all addresses of the host; blocking. */
	public List<InetSocketAddress> resolve(Resolver resolver) throws UnknownHostException {
		List<InetSocketAddress> addresses = new ArrayList<>();
		for (InetAddress address : resolver.resolve(this.host)) {
			addresses.add(new InetSocketAddress(address, this.port));
		}
		return addresses;
	}

}
