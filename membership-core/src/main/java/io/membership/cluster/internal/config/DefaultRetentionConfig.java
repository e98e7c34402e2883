package io.membership.cluster.internal.config;

import java.time.Duration;

import io.membership.cluster.ReconnectTimeoutOverride;
import io.membership.cluster.RetentionConfig;
import io.membership.internal.SettingRules;

/** The values of {@link RetentionConfig}. */
public record DefaultRetentionConfig(Duration reapInterval, Duration reconnectTimeout, Duration tombstoneTimeout,
		Duration recentIntentTimeout, boolean nameConflictResolution,
		ReconnectTimeoutOverride reconnectTimeoutOverride) implements RetentionConfig, SettingRules.Group {

	public static final RetentionConfig DEFAULT = new DefaultRetentionConfig(Duration.ofSeconds(15),
			Duration.ofHours(24), Duration.ofHours(24), Duration.ofMinutes(5), true, ReconnectTimeoutOverride.NONE);

	@Override
	public void check() {
		SettingRules.positive("RetentionConfig.reapInterval", this.reapInterval);
		SettingRules.positive("members.reconnect-timeout", this.reconnectTimeout);
		SettingRules.positive("members.tombstone-timeout", this.tombstoneTimeout);
		SettingRules.positive("RetentionConfig.recentIntentTimeout", this.recentIntentTimeout);
	}

}
