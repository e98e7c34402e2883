package io.membership.gossip.internal.config;

import java.time.Duration;

import io.membership.ConfigException;
import io.membership.gossip.SeedsConfig.Retry;
import io.membership.internal.spi.SettingRules;
import org.immutables.value.Value;

/** The values of {@link Retry}. */
@Value.Immutable
public abstract class DefaultRetry implements Retry, SettingRules.Group {

	public static Retry defaults() {
		return ImmutableRetry.builder()
			.enabled(true)
			.initialDelay(Duration.ofSeconds(1))
			.maxDelay(Duration.ofSeconds(60))
			.interval(Duration.ofSeconds(60))
			.build();
	}

	@Override
	public void check() {
		SettingRules.requirePositive("seeds.retry.initial-delay", initialDelay());
		SettingRules.requirePositive("seeds.retry.interval", interval());
		SettingRules.requirePositive("seeds.retry.max-delay", maxDelay());
		if (maxDelay().compareTo(initialDelay()) < 0) {
			throw new ConfigException("seeds.retry.max-delay",
					maxDelay() + " is shorter than seeds.retry.initial-delay " + initialDelay() + ".",
					"Set it to the same or a longer time.");
		}
	}

}
