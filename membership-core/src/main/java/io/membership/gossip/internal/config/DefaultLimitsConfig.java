package io.membership.gossip.internal.config;

import io.membership.ConfigException;
import io.membership.gossip.LimitsConfig;
import io.membership.internal.spi.SettingRules;
import org.immutables.value.Value;

/** The values of {@link LimitsConfig}. */
@Value.Immutable
public abstract class DefaultLimitsConfig implements LimitsConfig, SettingRules.Group {

	private static final long MIN_MEMORY_BYTES = 4 * 1024 * 1024;

	public static LimitsConfig defaults() {
		return ImmutableLimitsConfig.builder().memory(0).build();
	}

	@Override
	public void check() {
		if (memory() != 0 && memory() < MIN_MEMORY_BYTES) {
			throw new ConfigException("limits.memory", memory() + " bytes is too little.",
					"Set at least 4MB, or 0 for a quarter of the heap.");
		}
	}

}
