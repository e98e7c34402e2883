package io.membership.gossip.internal.config;

import io.membership.ConfigException;
import io.membership.ProtocolVersions;
import io.membership.gossip.VersionsConfig;
import io.membership.internal.spi.SettingRules;
import org.immutables.value.Value;

/** The values of {@link VersionsConfig}. */
@Value.Immutable
public abstract class DefaultVersionsConfig implements VersionsConfig, SettingRules.Group {

	public static VersionsConfig defaults() {
		return ImmutableVersionsConfig.builder()
			.gossip(ProtocolVersions.DEFAULT)
			.delegateMin(0)
			.delegateMax(0)
			.delegateCurrent(0)
			.build();
	}

	@Override
	public void check() {
		SettingRules.requireBetween("versions.gossip", gossip(), ProtocolVersions.MIN, ProtocolVersions.MAX);
		SettingRules.requireBetween("VersionsConfig.delegateMin", delegateMin(), 0, 255);
		SettingRules.requireBetween("VersionsConfig.delegateMax", delegateMax(), delegateMin(), 255);
		if (delegateCurrent() < delegateMin() || delegateCurrent() > delegateMax()) {
			throw new ConfigException("VersionsConfig.delegateCurrent",
					delegateCurrent() + " is not among the versions that this member understands, " + delegateMin()
							+ " to " + delegateMax() + ".",
					"Set VersionsConfig.delegateMin and VersionsConfig.delegateMax so that they include it.");
		}
	}

}
