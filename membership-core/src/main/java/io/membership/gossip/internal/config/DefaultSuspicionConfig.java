package io.membership.gossip.internal.config;

import io.membership.gossip.SuspicionConfig;
import io.membership.internal.SettingRules;

/** The values of {@link SuspicionConfig}. */
public record DefaultSuspicionConfig(int multiplier, int maxTimeoutMultiplier, boolean stallGuard,
		int accusationShare) implements SuspicionConfig, SettingRules.Group {

	public static final SuspicionConfig DEFAULT = new DefaultSuspicionConfig(4, 6, true, 10);

	@Override
	public void check() {
		SettingRules.between("suspicion.multiplier", this.multiplier, 1, 100);
		SettingRules.between("suspicion.max-timeout-multiplier", this.maxTimeoutMultiplier, 1, 100);
		SettingRules.between("SuspicionConfig.accusationShare", this.accusationShare, 1, 100);
	}

}
