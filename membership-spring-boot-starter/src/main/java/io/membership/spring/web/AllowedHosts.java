package io.membership.spring.web;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.membership.Internal;
import io.membership.SafeText;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;

/**
 * The names by which browsers may call this application. A website can point its own name
 * at this application's address (DNS rebinding); a browser then treats both as one site,
 * so that site's scripts can read pages and send requests. Only the name identifies such
 * a request.
 * <p>
 * IP addresses, {@code localhost} and other names without a dot are always allowed, since
 * no website can have them, as are the names in {@code membership.web.allowed-hosts}.
 * Immutable.
 */
@Internal
public final class AllowedHosts implements AopInfrastructureBean {

	private static final Pattern AUTHORITY = Pattern.compile("(\\[[0-9a-fA-F:.]+]|[^:\\[\\]]*)(?::\\d*)?");

	private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(?:\\.\\d{1,3}){3}");

	private static final Pattern ONE_LABEL = Pattern.compile("[a-z0-9_-]+");

	private static final Pattern FORWARDED_HOST = Pattern.compile("(?i)(?:^|[;,\\s])host=(?:\"([^\"]*)\"|([^;,\\s]*))");

	private final List<String> names;

	/**
	 * Creates the list.
	 * @param names additional names, without a port; {@code *.example.com} stands for all
	 * names below that domain, and {@code *} for any name
	 */
	public AllowedHosts(List<String> names) {
		this.names = names.stream().map((name) -> name.strip().toLowerCase(Locale.ROOT)).toList();
	}

	/**
	 * Returns whether a name is allowed.
	 * @param host the name or the IP address, with or without a port, as in the header
	 * {@code Host}
	 * @return whether requests to it may be answered
	 */
	public boolean allows(String host) {
		if (this.names.contains("*")) {
			return true;
		}
		Matcher authority = AUTHORITY.matcher(host.toLowerCase(Locale.ROOT));
		if (!authority.matches()) {
			return false;
		}
		String name = authority.group(1);
		if (name.endsWith(".")) {
			name = name.substring(0, name.length() - 1);
		}
		return name.startsWith("[") || IPV4.matcher(name).matches() || ONE_LABEL.matcher(name).matches()
				|| name.endsWith(".localhost") || isListed(name);
	}

	private boolean isListed(String name) {
		return this.names.stream()
			.anyMatch((listed) -> listed.startsWith("*.") ? name.endsWith(listed.substring(1)) : name.equals(listed));
	}

	/**
	 * Finds a name of a request that is not allowed: in the header {@code Host}, and in
	 * the forwarding headers of a reverse proxy. A request must not pass because one of
	 * them is harmless.
	 * @param headers returns the values of a header, none if the request does not have it
	 * @param server the name that the server has found in the request
	 * @return the first such name, untrusted text, or {@code null} if all are allowed. A
	 * request without any name is allowed, as no browser sends one
	 */
	public @Nullable String findRefused(Function<String, List<String>> headers, String server) {
		List<String> hosts = new ArrayList<>(headers.apply("Host"));
		headers.apply("X-Forwarded-Host").forEach((header) -> hosts.addAll(List.of(header.split(","))));
		for (String header : headers.apply("Forwarded")) {
			Matcher matcher = FORWARDED_HOST.matcher(header);
			while (matcher.find()) {
				hosts.add((matcher.group(1) != null) ? matcher.group(1) : matcher.group(2));
			}
		}
		if (!hosts.isEmpty()) {
			// differs if the server has evaluated, and removed, the headers of a proxy
			hosts.add(server);
		}
		return hosts.stream()
			.map(String::strip)
			.filter((host) -> !host.isEmpty() && !allows(host))
			.findFirst()
			.orElse(null);
	}

	/**
	 * Returns the reason to refuse a request.
	 * @param host the name in the request that is not allowed
	 * @return a text for the client
	 */
	public static String reason(String host) {
		return "This application does not answer to the host name '" + SafeText.of(host)
				+ "'. If it has that name, add it to membership.web.allowed-hosts.";
	}

}
