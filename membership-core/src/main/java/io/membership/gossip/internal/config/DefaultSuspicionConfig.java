package io.membership.gossip.internal.config;

import io.membership.gossip.SuspicionConfig;
import io.membership.internal.spi.SettingRules;
import org.immutables.value.Value;

/** The values of {@link SuspicionConfig}. */
@Value.Immutable
public abstract class DefaultSuspicionConfig implements SuspicionConfig, SettingRules.Group {

	public static SuspicionConfig defaults() {
		return ImmutableSuspicionConfig.builder()
			.multiplier(4)
			.maxTimeoutMultiplier(6)
			.stallGuard(true)
			.accusationShare(10)
			.build();
	}

	@Override
	public void check() {
		SettingRules.requireBetween("suspicion.multiplier", multiplier(), 1, 100);
		SettingRules.requireBetween("suspicion.max-timeout-multiplier", maxTimeoutMultiplier(), 1, 100);
		SettingRules.requireBetween("SuspicionConfig.accusationShare", accusationShare(), 1, 100);
	}

}
