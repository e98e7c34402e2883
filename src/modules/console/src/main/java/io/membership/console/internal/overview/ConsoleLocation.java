package io.membership.console.internal.overview;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.membership.Addresses;
import org.jspecify.annotations.Nullable;

import org.springframework.core.env.Environment;

/**
 * The location of a console as members exchange it, such as
 * {@code http:8080/actuator/clusterconsole}. It has no host: a link always leads to the
 * address at which the member is known.
 */
final class ConsoleLocation {

	private static final Pattern FORMAT = Pattern.compile("(https?):([1-9][0-9]{0,4})(/[A-Za-z0-9._~/-]{1,200})");

	private static final int MAX_PORT = 65535;

	private ConsoleLocation() {
	}

	/**
	 * Returns the location of this application's console.
	 * @param path the path of the endpoint, including the actuator's base path
	 * @param servlet whether this is a servlet application
	 * @return the location, or an empty string if it cannot be expressed
	 */
	static String of(Environment environment, String path, boolean servlet) {
		String port = environment.getProperty("local.server.port", "");
		String managementPort = environment.getProperty("local.management.port", port);
		boolean separate = !managementPort.equals(port);
		String prefix;
		if (separate) {
			prefix = environment.getProperty("management.server.base-path", "");
		}
		else if (servlet) {
			prefix = environment.getProperty("server.servlet.context-path", "") + "/"
					+ environment.getProperty("spring.mvc.servlet.path", "");
		}
		else {
			prefix = environment.getProperty("spring.webflux.base-path", "");
		}
		Boolean ssl = separate ? usesSsl(environment, "management.server.ssl.") : null;
		ssl = (ssl != null) ? ssl : usesSsl(environment, "server.ssl.");
		String location = (Boolean.TRUE.equals(ssl) ? "https:" : "http:") + managementPort
				+ ("/" + prefix + path).replaceAll("/+", "/");
		return FORMAT.matcher(location).matches() ? location : "";
	}

	private static @Nullable Boolean usesSsl(Environment environment, String prefix) {
		if (environment.containsProperty(prefix + "enabled")) {
			return environment.getProperty(prefix + "enabled", Boolean.class);
		}
		return Stream.of("bundle", "key-store", "certificate")
			.anyMatch((name) -> environment.containsProperty(prefix + name)) ? Boolean.TRUE : null;
	}

	/**
	 * Returns the URL of another member's console.
	 * @param location what the member has sent; untrusted
	 * @param address the member's address
	 * @return the URL, or {@code null} if the location is not valid
	 */
	static @Nullable String toUrl(String location, InetAddress address) {
		Matcher parts = FORMAT.matcher(location);
		if (!parts.matches() || Integer.parseInt(parts.group(2)) > MAX_PORT) {
			return null;
		}
		return parts.group(1) + "://"
				+ Addresses.formatWithoutScope(new InetSocketAddress(address, Integer.parseInt(parts.group(2))))
				+ parts.group(3) + "/";
	}

}
