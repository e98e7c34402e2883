package io.membership.cluster.internal.config;

import java.time.Duration;

import io.membership.cluster.EventsConfig.Coalescing;
import io.membership.internal.SettingRules;

/** The values of {@link Coalescing}. */
public record DefaultCoalescing(Duration memberPeriod, Duration memberQuiescentPeriod, Duration userPeriod,
		Duration userQuiescentPeriod) implements Coalescing, SettingRules.Group {

	@Override
	public void check() {
		SettingRules.notNegative("events.coalesce.member-period", this.memberPeriod);
		SettingRules.notNegative("events.coalesce.member-quiescent-period", this.memberQuiescentPeriod);
		SettingRules.notNegative("events.coalesce.user-period", this.userPeriod);
		SettingRules.notNegative("events.coalesce.user-quiescent-period", this.userQuiescentPeriod);
	}

}
