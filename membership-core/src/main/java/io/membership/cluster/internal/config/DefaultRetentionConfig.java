package io.membership.cluster.internal.config;

import java.time.Duration;

import io.membership.cluster.ReconnectTimeoutOverride;
import io.membership.cluster.RetentionConfig;
import io.membership.internal.spi.SettingRules;
import org.immutables.value.Value;

/** The values of {@link RetentionConfig}. */
@Value.Immutable
public abstract class DefaultRetentionConfig implements RetentionConfig, SettingRules.Group {

	public static RetentionConfig defaults() {
		return ImmutableRetentionConfig.builder()
			.reapInterval(Duration.ofSeconds(15))
			.reconnectTimeout(Duration.ofHours(24))
			.tombstoneTimeout(Duration.ofHours(24))
			.recentIntentTimeout(Duration.ofMinutes(5))
			.nameConflictResolution(true)
			.reconnectTimeoutOverride(ReconnectTimeoutOverride.NONE)
			.build();
	}

	@Override
	public void check() {
		SettingRules.requirePositive("RetentionConfig.reapInterval", reapInterval());
		SettingRules.requirePositive("members.reconnect-timeout", reconnectTimeout());
		SettingRules.requirePositive("members.tombstone-timeout", tombstoneTimeout());
		SettingRules.requirePositive("RetentionConfig.recentIntentTimeout", recentIntentTimeout());
	}

}
