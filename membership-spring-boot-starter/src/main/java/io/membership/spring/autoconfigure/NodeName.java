package io.membership.spring.autoconfigure;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.function.Supplier;

import io.membership.spring.internal.properties.MembershipProperties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Determines the name of this member: the configured one, otherwise {@code
 * <application>-<host>-<port>}, which is unique among the applications of a machine and
 * the same after a restart. If the port is picked at random, a configured {@code
 * server.port} takes its place; without one, the name ends in a random suffix. A random
 * string also takes the place of a host name that many hosts have, such as {@code
 * localhost}. A random part changes with each restart. An advertised port that differs
 * from the bind port is appended.
 */
final class NodeName {

	/**
	 * Applies to the application name and the host name; member names are limited to 255
	 * bytes.
	 */
	private static final int MAX_PART_LENGTH = 100;

	private static final String APPLICATION_NAME_PROPERTY = "spring.application.name";

	private static final Logger logger = LoggerFactory.getLogger(NodeName.class);

	private NodeName() {
	}

	static String of(MembershipProperties properties, Environment environment) {
		String configured = properties.nodeName();
		if (StringUtils.hasText(configured)) {
			return configured;
		}
		String host = HostName.find();
		String name = of(environment, host, properties.bindPort());
		// Instances behind a port mapping can share a host name and a bind port.
		if (properties.advertisePort() != 0 && properties.advertisePort() != properties.bindPort()) {
			name += "-" + properties.advertisePort();
		}
		if (host.isEmpty()) {
			logger.info("This host has no unique name, so the member is called {} until it restarts. "
					+ "Set membership.node-name to a name that stays the same", name);
		}
		return name;
	}

	static String of(Environment environment, String host, int bindPort) {
		String application = environment.getProperty(APPLICATION_NAME_PROPERTY, "");
		String suffix = (bindPort != 0) ? Integer.toString(bindPort) : serverPortOrRandomSuffix(environment);
		return sanitizePart(application, () -> "application") + "-" + sanitizePart(host, NodeName::randomHex) + "-"
				+ suffix;
	}

	private static String serverPortOrRandomSuffix(Environment environment) {
		String serverPort = environment.getProperty("server.port", "").strip();
		if (serverPort.matches("[1-9][0-9]{0,4}")) {
			return serverPort;
		}
		return randomHex();
	}

	private static String randomHex() {
		return HexFormat.of().toHexDigits(new SecureRandom().nextInt());
	}

	/** Replaces characters that are unsafe in a log, a URL or a host name. */
	private static String sanitizePart(String text, Supplier<String> fallback) {
		String plain = text.replaceAll("[^A-Za-z0-9._-]+", "-").replaceAll("^-+|-+$", "");
		if (plain.isEmpty()) {
			return fallback.get();
		}
		return (plain.length() > MAX_PART_LENGTH) ? plain.substring(0, MAX_PART_LENGTH) : plain;
	}

}
