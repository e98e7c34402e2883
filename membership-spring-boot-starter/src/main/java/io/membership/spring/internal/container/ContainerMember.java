package io.membership.spring.internal.container;

import java.util.List;
import java.util.Map;

import io.membership.spring.autoconfigure.MembershipConnectionDetails;

import org.springframework.util.StringUtils;

/** Shared code for members in Testcontainers and Docker Compose. */
final class ContainerMember {

	static final int DEFAULT_PORT = 7946;

	/** HashiCorp's image, and the service connection name to use for any other image. */
	static final String[] CONNECTION_NAMES = { "hashicorp/serf", "serf" };

	/** The environment variable form of {@code membership.encryption.keys}. */
	private static final String ENCRYPTION_KEYS_VARIABLE = "MEMBERSHIP_ENCRYPTION_KEYS";

	private ContainerMember() {
	}

	static List<String> joinAddresses(String host, int port) {
		return List.of(host + ":" + port);
	}

	/**
	 * Reads the keys from the environment of a container.
	 * @see MembershipConnectionDetails#getEncryptionKeys()
	 */
	static List<String> encryptionKeys(Map<String, String> environment) {
		return List.of(StringUtils.tokenizeToStringArray(environment.get(ENCRYPTION_KEYS_VARIABLE), ","));
	}

}
