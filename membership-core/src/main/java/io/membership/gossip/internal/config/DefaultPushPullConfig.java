package io.membership.gossip.internal.config;

import java.time.Duration;

import io.membership.gossip.PushPullConfig;
import io.membership.internal.spi.SettingRules;
import org.immutables.value.Value;

/** The values of {@link PushPullConfig}. */
@Value.Immutable
public abstract class DefaultPushPullConfig implements PushPullConfig, SettingRules.Group {

	public static PushPullConfig defaults() {
		return ImmutablePushPullConfig.builder()
			.interval(Duration.ofSeconds(30))
			.userStateTimeout(Duration.ofSeconds(1))
			.build();
	}

	@Override
	public void check() {
		SettingRules.requireNotNegative("push-pull.interval", interval());
		SettingRules.requirePositive("PushPullConfig.userStateTimeout", userStateTimeout());
	}

}
