package io.membership.spring.autoconfigure.discovery;

import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Derives the base path of the actuator endpoints from Spring Boot's properties.
 */
final class ManagementPath {

	/** Path that clients use by default. */
	static final String DEFAULT = "/actuator";

	private ManagementPath() {
	}

	/** Returns the path on the server of the endpoints. */
	static String of(Environment environment) {
		String server = isSeparate(environment) ? path(environment, "management.server.base-path", "")
				: path(environment, "server.servlet.context-path", "")
						+ path(environment, "spring.mvc.servlet.path", "")
						+ path(environment, "spring.webflux.base-path", "");
		String path = server + path(environment, "management.endpoints.web.base-path", DEFAULT);
		return path.isEmpty() ? "/" : path;
	}

	private static boolean isSeparate(Environment environment) {
		String port = environment.getProperty("management.server.port");
		return StringUtils.hasText(port) && !port.equals(environment.getProperty("server.port", "8080"));
	}

	private static String path(Environment environment, String property, String otherwise) {
		String path = environment.getProperty(property, otherwise).strip();
		return StringUtils.trimTrailingCharacter(path, '/');
	}

}
