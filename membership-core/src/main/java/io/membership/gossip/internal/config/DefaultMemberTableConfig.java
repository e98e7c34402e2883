package io.membership.gossip.internal.config;

import java.time.Duration;

import io.membership.gossip.MemberTableConfig;
import io.membership.internal.spi.SettingRules;
import org.immutables.value.Value;

/** The values of {@link MemberTableConfig}. */
@Value.Immutable
public abstract class DefaultMemberTableConfig implements MemberTableConfig, SettingRules.Group {

	public static MemberTableConfig defaults() {
		return ImmutableMemberTableConfig.builder()
			.max(65536)
			.deadNodeReclaimTime(Duration.ofSeconds(5))
			.deadMemberRetention(Duration.ofMinutes(10))
			.build();
	}

	@Override
	public void check() {
		SettingRules.requireBetween("members.max", max(), 2, 10_000_000);
		SettingRules.requireNotNegative("members.dead-node-reclaim-time", deadNodeReclaimTime());
		SettingRules.requireNotNegative("members.dead-member-retention", deadMemberRetention());
	}

}
