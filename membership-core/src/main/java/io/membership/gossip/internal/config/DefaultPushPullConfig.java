package io.membership.gossip.internal.config;

import java.time.Duration;

import io.membership.gossip.PushPullConfig;
import io.membership.internal.SettingRules;

/** The values of {@link PushPullConfig}. */
public record DefaultPushPullConfig(Duration interval,
		Duration userStateTimeout) implements PushPullConfig, SettingRules.Group {

	public static final PushPullConfig DEFAULT = new DefaultPushPullConfig(Duration.ofSeconds(30),
			Duration.ofSeconds(1));

	@Override
	public void check() {
		SettingRules.notNegative("push-pull.interval", this.interval);
		SettingRules.positive("PushPullConfig.userStateTimeout", this.userStateTimeout);
	}

}
