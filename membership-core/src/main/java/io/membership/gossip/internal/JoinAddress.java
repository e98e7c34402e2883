package io.membership.gossip.internal;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.membership.Addresses;
import io.membership.internal.runtime.HostResolver;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;

/**
 * An address to join, as configured: {@code host}, {@code host:port}, {@code [v6]:port}
 * or a bare IPv6 address, each optionally prefixed with {@code name/}. Also accepts
 * Loki's {@code dns+host:port} and JGroups' {@code host[port]}; the notations of other
 * tools are rejected with the spelling to use instead.
 *
 * @param host name or literal address
 * @param port the port
 */
public record JoinAddress(String host, int port) {

	/** The longest text of an address, in characters. */
	private static final int MAX_LENGTH = 512;

	private static final Pattern HOST_NAME_PATTERN = Pattern.compile("[\\p{L}\\p{N}_][\\p{L}\\p{N}_.-]*");

	private static final Pattern JGROUPS_NOTATION = Pattern.compile("([^\\[\\]]+)\\[(\\d+)]");

	private static final Pattern UNBRACKETED_PORT = Pattern.compile("(?:[^/]*/)?([^/:]*:[^/]*):(\\d{4,5})");

	private static final Pattern SRV_NOTATION = Pattern
		.compile("(?:dnssrv(?:noa)?\\+|(?:dns\\+)?(?=_[^.]+\\._(?:tcp|udp)\\.))([^:]+)(?::\\d+)?");

	/**
	 * A URL, an Akka address or an Erlang node name; the group is the host. Without
	 * {@code DOTALL}, a line separator after the host would make it backtrack.
	 */
	private static final Pattern URL_NOTATION = Pattern.compile("(?:.*://+(?:[^/]*@)?|[^/]*@)(\\[[^]]*]|[^:/?]+).*",
			Pattern.DOTALL);

	/**
	 * Matches an IPv4 address and what users mistake for one: a range, a wildcard, a
	 * prefix length or a bare port.
	 */
	private static final Pattern NUMERIC_HOST_PATTERN = Pattern.compile("\\d{1,5}|[\\d*-]+\\.[\\d.*-]+");

	/**
	 * Parses an address.
	 * @throws IllegalArgumentException if it is not one host with a valid port
	 */
	public static JoinAddress parse(String text, int defaultPort) {
		String address = text.trim();
		// Seeds can come from outsiders, and are parsed on the event loop.
		if (address.length() > MAX_LENGTH) {
			throw invalid(text, "is too long; use at most " + MAX_LENGTH + " characters");
		}
		if (address.chars().anyMatch(Character::isISOControl)) {
			throw invalid(text, "contains a control character; use host, host:port or [v6]:port");
		}
		rejectOtherNotations(address);
		address = address.startsWith("dns+") ? address.substring("dns+".length()) : address;
		int slash = address.indexOf('/');
		if (slash >= 0) {
			address = address.substring(slash + 1);
		}
		Matcher jgroups = JGROUPS_NOTATION.matcher(address);
		if (jgroups.matches()) {
			address = "[" + jgroups.group(1) + "]:" + jgroups.group(2);
		}
		String host = address;
		String port = "";
		int bracket = address.indexOf(']');
		int colon = address.lastIndexOf(':');
		if (address.startsWith("[")) {
			if (bracket < 0 || (bracket + 1 < address.length() && colon != bracket + 1)) {
				throw invalid(text, "has no closing bracket before its port; use [v6]:port");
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
			throw invalid(text, "names no host; use host, host:port or [v6]:port");
		}
		if (NUMERIC_HOST_PATTERN.matcher(host).matches() && (!host.contains(".") || Addresses.literal(host) == null)) {
			throw invalid(text, "is not an IP address, and ranges are not scanned; "
					+ "use host:port for two or three members, with commas between them");
		}
		boolean validHost = (host.indexOf(':') >= 0) ? isIpLiteral(host) : HOST_NAME_PATTERN.matcher(host).matches();
		// A port with an @ is a password, which the message about the port would show.
		if (!validHost || port.contains("@")) {
			throw invalid(text,
					"is not one address; use host, host:port or [v6]:port, and commas between several addresses");
		}
		return new JoinAddress(host, port.isEmpty() ? defaultPort : parsePort(text, port));
	}

	/** Returns whether a seed is valid, and its host is a name, not a literal address. */
	public static boolean isHostName(String seed) {
		try {
			return Addresses.literal(parse(seed, 1).host()) == null;
		}
		catch (IllegalArgumentException ex) {
			return false;
		}
	}

	private static void rejectOtherNotations(String text) {
		Matcher srv = SRV_NOTATION.matcher(text);
		if (srv.matches()) {
			throw invalid(text, "names SRV records; use membership.seeds.srv=" + SafeText.of(srv.group(1)));
		}
		if (text.contains("provider=")) {
			throw new IllegalArgumentException("go-discover's 'provider=...' is not supported; "
					+ "use membership.seeds.jdbc.enabled=true, membership.seeds.dns or a SeedProvider");
		}
		Matcher url = URL_NOTATION.matcher(text);
		if (url.matches()) {
			String host = SafeText.of(url.group(1));
			throw invalid(text, "is not one host: a seed has no scheme, user or path; use " + host + " or " + host
					+ ":port with the gossip port of that member");
		}
	}

	private static IllegalArgumentException invalid(String text, String problem) {
		return new IllegalArgumentException("'" + describe(text) + "' " + problem);
	}

	/** Returns any seed as it may be shown: short, escaped and without credentials. */
	public static String describe(String text) {
		if (text.contains("provider=")) {
			return "provider=...";
		}
		int afterUser = text.lastIndexOf('@') + 1;
		String user = text.substring(0, afterUser).replaceFirst("(?s):(?!//).*", ":***@");
		return SafeText.of(user + text.substring(afterUser));
	}

	/**
	 * Returns advice for an unreachable seed such as {@code fd00::4:7946}, whose last
	 * group may be meant as a port; otherwise {@code null}.
	 */
	public static @Nullable String bracketAdvice(String seed) {
		Matcher parts = UNBRACKETED_PORT.matcher(seed.trim());
		return (parts.matches() && isIpLiteral(parts.group(1)))
				? "If " + parts.group(2) + " is the port, write [address]:port, as in "
						+ SafeText.of("[" + parts.group(1) + "]:" + parts.group(2))
				: null;
	}

	/** An IPv6 address may name the interface of this machine, as in fe80::1%eth0. */
	private static boolean isIpLiteral(String host) {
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
			// Report it below, like a port that is out of range.
		}
		throw invalid(text, "has an invalid port '" + SafeText.of(port) + "'; use 1 to 65535");
	}

	/** Resolves all addresses of the host; blocking. */
	public List<InetSocketAddress> resolve(HostResolver resolver) throws IOException {
		return Stream.of(resolver.resolve(this.host)).map((ip) -> new InetSocketAddress(ip, this.port)).toList();
	}

}
