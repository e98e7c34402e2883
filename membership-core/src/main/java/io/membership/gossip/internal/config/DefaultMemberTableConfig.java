package io.membership.gossip.internal.config;

import java.time.Duration;

import io.membership.gossip.MemberTableConfig;
import io.membership.internal.SettingRules;

/** The values of {@link MemberTableConfig}. */
public record DefaultMemberTableConfig(int max, Duration deadNodeReclaimTime,
		Duration deadMemberRetention) implements MemberTableConfig, SettingRules.Group {

	public static final MemberTableConfig DEFAULT = new DefaultMemberTableConfig(65536, Duration.ofSeconds(5),
			Duration.ofMinutes(10));

	@Override
	public void check() {
		SettingRules.between("members.max", this.max, 2, 10_000_000);
		SettingRules.notNegative("members.dead-node-reclaim-time", this.deadNodeReclaimTime);
		SettingRules.notNegative("members.dead-member-retention", this.deadMemberRetention);
	}

}
