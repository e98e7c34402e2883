package io.membership.cluster.internal.config;

import java.time.Duration;

import io.membership.cluster.LeaveConfig;
import io.membership.internal.SettingRules;

/** The values of {@link LeaveConfig}. */
public record DefaultLeaveConfig(Duration broadcastTimeout,
		Duration propagateDelay) implements LeaveConfig, SettingRules.Group {

	public static final LeaveConfig DEFAULT = new DefaultLeaveConfig(Duration.ofSeconds(5), Duration.ofSeconds(1));

	@Override
	public void check() {
		SettingRules.positive("LeaveConfig.broadcastTimeout", this.broadcastTimeout);
		SettingRules.notNegative("LeaveConfig.propagateDelay", this.propagateDelay);
	}

}
