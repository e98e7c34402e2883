package io.membership.gossip.internal.config;

import java.time.Duration;

import io.membership.ConfigException;
import io.membership.gossip.SeedsConfig.Retry;
import io.membership.internal.SettingRules;

/** The values of {@link Retry}. */
public record DefaultRetry(boolean enabled, Duration initialDelay, Duration maxDelay,
		Duration interval) implements Retry, SettingRules.Group {

	public static final Retry DEFAULT = new DefaultRetry(true, Duration.ofSeconds(1), Duration.ofSeconds(60),
			Duration.ofSeconds(60));

	@Override
	public void check() {
		SettingRules.positive("seeds.retry.initial-delay", this.initialDelay);
		SettingRules.positive("seeds.retry.interval", this.interval);
		if (this.maxDelay.compareTo(this.initialDelay) < 0) {
			throw new ConfigException("seeds.retry.max-delay",
					this.maxDelay + " is shorter than seeds.retry.initial-delay " + this.initialDelay + ".",
					"Set it to the same or a longer time.");
		}
	}

}
