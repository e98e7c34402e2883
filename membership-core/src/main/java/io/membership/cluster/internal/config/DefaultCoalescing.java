package io.membership.cluster.internal.config;

import java.time.Duration;

import io.membership.cluster.EventsConfig.Coalescing;
import io.membership.internal.SettingRules;

/** The values of {@link Coalescing}. */
public record DefaultCoalescing(Duration memberPeriod, Duration memberQuiescentPeriod, Duration userPeriod,
		Duration userQuiescentPeriod) implements Coalescing, SettingRules.Group {

	/** Delivers each event immediately: the default of Serf's library. */
	public static final Coalescing OFF = new DefaultCoalescing(Duration.ZERO, Duration.ZERO, Duration.ZERO,
			Duration.ZERO);

	/** The periods that the {@code serf} agent uses. */
	public static final Coalescing AGENT = new DefaultCoalescing(Duration.ofSeconds(3), Duration.ofSeconds(1),
			Duration.ofSeconds(3), Duration.ofSeconds(1));

	@Override
	public void check() {
		SettingRules.notNegative("events.coalesce.member-period", this.memberPeriod);
		SettingRules.notNegative("events.coalesce.member-quiescent-period", this.memberQuiescentPeriod);
		SettingRules.notNegative("events.coalesce.user-period", this.userPeriod);
		SettingRules.notNegative("events.coalesce.user-quiescent-period", this.userQuiescentPeriod);
	}

}
