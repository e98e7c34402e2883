package io.membership.gossip.internal.config;

import io.membership.ConfigException;
import io.membership.Keyring;
import io.membership.gossip.EncryptionConfig;
import io.membership.internal.spi.SettingRules;
import org.immutables.value.Value;

/** The values of {@link EncryptionConfig}. */
@Value.Immutable
public abstract class DefaultEncryptionConfig implements EncryptionConfig, SettingRules.Group {

	/**
	 * Creates new defaults on each call, so that members do not share a mutable keyring.
	 */
	public static EncryptionConfig defaults() {
		return ImmutableEncryptionConfig.builder()
			.keyring(Keyring.empty())
			.verifyIncoming(true)
			.verifyOutgoing(true)
			.build();
	}

	@Override
	public void check() {
		if (Boolean.TRUE.equals(required()) && keyring().isEmpty()) {
			throw new ConfigException("encryption.required", "it is true, but no key is configured.",
					"Set membership.encryption.keys, or set membership.encryption.required=false.");
		}
	}

}
