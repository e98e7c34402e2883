package io.membership.cluster.internal.config;

import java.time.Duration;

import io.membership.cluster.EventsConfig.Coalescing;
import io.membership.internal.spi.SettingRules;
import org.immutables.value.Value;

/** The values of {@link Coalescing}. */
@Value.Immutable
public abstract class DefaultCoalescing implements Coalescing, SettingRules.Group {

	/** Delivers each event immediately: the default of Serf's library. */
	public static Coalescing off() {
		return ImmutableCoalescing.builder()
			.memberPeriod(Duration.ZERO)
			.memberQuiescentPeriod(Duration.ZERO)
			.userPeriod(Duration.ZERO)
			.userQuiescentPeriod(Duration.ZERO)
			.build();
	}

	@Override
	public void check() {
		SettingRules.requireNotNegative("events.coalesce.member-period", memberPeriod());
		SettingRules.requireNotNegative("events.coalesce.member-quiescent-period", memberQuiescentPeriod());
		SettingRules.requireNotNegative("events.coalesce.user-period", userPeriod());
		SettingRules.requireNotNegative("events.coalesce.user-quiescent-period", userQuiescentPeriod());
	}

}
