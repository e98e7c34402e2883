package io.membership.gossip.internal.config;

import io.membership.Keyring;
import io.membership.gossip.EncryptionConfig;

/** The values of {@link EncryptionConfig}. */
public record DefaultEncryptionConfig(Keyring keyring, boolean verifyIncoming,
		boolean verifyOutgoing) implements EncryptionConfig {

	/** Not a constant, because a keyring is mutable. */
	public static EncryptionConfig defaults() {
		return new DefaultEncryptionConfig(Keyring.empty(), true, true);
	}

}
