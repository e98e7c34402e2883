package io.membership.gossip.internal.config;

import io.membership.ConfigException;
import io.membership.ProtocolVersions;
import io.membership.gossip.VersionsConfig;
import io.membership.internal.SettingRules;

/** The values of {@link VersionsConfig}. */
public record DefaultVersionsConfig(int gossip, int delegateMin, int delegateMax,
		int delegateCurrent) implements VersionsConfig, SettingRules.Group {

	public static final VersionsConfig DEFAULT = new DefaultVersionsConfig(ProtocolVersions.DEFAULT, 0, 0, 0);

	@Override
	public void check() {
		SettingRules.between("versions.gossip", this.gossip, ProtocolVersions.MIN, ProtocolVersions.MAX);
		SettingRules.between("VersionsConfig.delegateMin", this.delegateMin, 0, 255);
		SettingRules.between("VersionsConfig.delegateMax", this.delegateMax, this.delegateMin, 255);
		if (this.delegateCurrent < this.delegateMin || this.delegateCurrent > this.delegateMax) {
			throw new ConfigException("VersionsConfig.delegateCurrent",
					this.delegateCurrent + " is not among the versions that this member understands, "
							+ this.delegateMin + " to " + this.delegateMax + ".",
					"Set VersionsConfig.delegateMin and VersionsConfig.delegateMax so that they include it.");
		}
	}

}
