package io.membership.cluster.internal.config;

import java.time.Duration;

import io.membership.cluster.LeaveConfig;
import io.membership.internal.spi.SettingRules;
import org.immutables.value.Value;

/** The values of {@link LeaveConfig}. */
@Value.Immutable
public abstract class DefaultLeaveConfig implements LeaveConfig, SettingRules.Group {

	public static LeaveConfig defaults() {
		return ImmutableLeaveConfig.builder()
			.broadcastTimeout(Duration.ofSeconds(5))
			.propagateDelay(Duration.ofSeconds(1))
			.build();
	}

	@Override
	public void check() {
		SettingRules.requireNotNegative("LeaveConfig.broadcastTimeout", broadcastTimeout());
		SettingRules.requireNotNegative("LeaveConfig.propagateDelay", propagateDelay());
	}

}
