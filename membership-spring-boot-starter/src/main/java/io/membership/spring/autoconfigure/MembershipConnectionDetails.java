package io.membership.spring.autoconfigure;

import java.util.List;

import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;

/**
 * Details required to connect to a cluster. A bean of this type, such as one that Spring
 * Boot creates for a container, replaces {@code membership.join} and {@code
 * membership.encryption.keys}.
 *
 * @since 0.1.0
 */
public interface MembershipConnectionDetails extends ConnectionDetails {

	/**
	 * Returns the members to join.
	 * @return the addresses, each in the form of {@code membership.join}
	 */
	List<String> getJoin();

	/**
	 * Returns the encryption keys of the cluster.
	 * @return the keys in Base64, the primary one first; empty for a cluster without
	 * encryption
	 */
	default List<String> getEncryptionKeys() {
		return List.of();
	}

}
