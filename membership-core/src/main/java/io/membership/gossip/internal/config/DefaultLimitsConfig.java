package io.membership.gossip.internal.config;

import io.membership.ConfigException;
import io.membership.gossip.LimitsConfig;
import io.membership.internal.SettingRules;

/** The values of {@link LimitsConfig}. */
public record DefaultLimitsConfig(long memory) implements LimitsConfig, SettingRules.Group {

	public static final LimitsConfig DEFAULT = new DefaultLimitsConfig(0);

	/** A smaller budget could not hold a single message of the maximum size. */
	private static final long LEAST = 4 * 1024 * 1024;

	@Override
	public void check() {
		if (this.memory != 0 && this.memory < LEAST) {
			throw new ConfigException("limits.memory", this.memory + " bytes is too little.",
					"Set at least 4MB, or 0 for a quarter of the heap.");
		}
	}

}
