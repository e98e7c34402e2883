package io.membership;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Formats socket addresses for logs, errors and lists of seeds. An IPv6 address is in
 * brackets, so that its last group cannot be confused with the port.
 *
 * @since 0.1.0
 */
public final class Addresses {

	private static final String OCTET = "(25[0-5]|2[0-4]\\d|[01]?\\d?\\d)";

	/**
	 * Excludes forms that the JDK also accepts, such as {@code 10.1}, {@code 7946}, or an
	 * IPv6 address with brackets or a scope.
	 */
	private static final Pattern IP_LITERAL = Pattern
		.compile(OCTET + "(\\." + OCTET + "){3}|[0-9a-fA-F]*:[0-9a-fA-F:.]*");

	private Addresses() {
	}

	/**
	 * Parses an IP address without ever looking up a name.
	 * @param text an IPv4 address with all four parts, an IPv6 address, or anything else
	 * @return the address; {@code null} if the text is not an IP address
	 */
	public static @Nullable InetAddress literal(String text) {
		if (!IP_LITERAL.matcher(text).matches()) {
			return null;
		}
		try {
			return InetAddress.ofLiteral(text);
		}
		catch (IllegalArgumentException ex) {
			return null;
		}
	}

	/**
	 * Formats an address, for example {@code 10.0.0.1:7946} or {@code
	 * [fe80:0:0:0:0:0:0:1%eth0]:7946}. Performs no lookup: an unresolved address keeps
	 * its host name.
	 * @param address the address; anything but an {@link InetSocketAddress} is formatted
	 * with {@code String.valueOf}
	 * @return the text
	 */
	public static String format(@Nullable SocketAddress address) {
		if (!(address instanceof InetSocketAddress socket)) {
			return String.valueOf(address);
		}
		InetAddress ip = socket.getAddress();
		return format((ip != null) ? ip.getHostAddress() : socket.getHostString(), socket.getPort());
	}

	/**
	 * Formats an address without the scope of a link-local IPv6 address, which is
	 * meaningful only on this machine.
	 * @param address the address
	 * @return the text
	 */
	public static String formatWithoutScope(InetSocketAddress address) {
		if (!(address.getAddress() instanceof Inet6Address ip)) {
			return format(address);
		}
		String host = ip.getHostAddress();
		int scope = host.indexOf('%');
		return format((scope >= 0) ? host.substring(0, scope) : host, address.getPort());
	}

	/**
	 * Formats a host and a port.
	 * @param host host name or IP address
	 * @param port the port
	 * @return the text
	 */
	public static String format(String host, int port) {
		return ((host.indexOf(':') >= 0) ? "[" + host + "]" : host) + ":" + port;
	}

}
