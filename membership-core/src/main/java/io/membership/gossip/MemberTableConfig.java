package io.membership.gossip;

import java.time.Duration;

import io.membership.internal.SettingRules;

/**
 * Limits of the member table.
 *
 * @param max maximum number of entries, including failed and left members. These are
 * evicted early to make room; new members are rejected once all entries are live members.
 * Protects memory against forged members; keep it well above the size of the cluster
 * @param deadNodeReclaimTime time after which a node with another address may take the
 * name of a member that failed, if the known address does not answer; the name of a
 * member that left is available immediately. Lower it where members often restart with a
 * new address; raise it to be safer against two nodes with one name. Zero means never
 * after a failure, as in memberlist
 * @param deadMemberRetention how long the gossip layer remembers members that failed or
 * left, at least as long as it gossips to them. {@link Memberlist#allMembers()} lists
 * them for this time; the cluster layer has separate retention settings
 * @since 0.1.0
 */
public record MemberTableConfig(int max, Duration deadNodeReclaimTime, Duration deadMemberRetention) {

	static final MemberTableConfig DEFAULT = new MemberTableConfig(65536, Duration.ofSeconds(5),
			Duration.ofMinutes(10));

	/** Returns a copy with another {@link #max()}. */
	public MemberTableConfig withMax(int value) {
		return new MemberTableConfig(value, this.deadNodeReclaimTime, this.deadMemberRetention);
	}

	/** Returns a copy with another {@link #deadNodeReclaimTime()}. */
	public MemberTableConfig withDeadNodeReclaimTime(Duration value) {
		return new MemberTableConfig(this.max, value, this.deadMemberRetention);
	}

	/** Returns a copy with another {@link #deadMemberRetention()}. */
	public MemberTableConfig withDeadMemberRetention(Duration value) {
		return new MemberTableConfig(this.max, this.deadNodeReclaimTime, value);
	}

	/** Checks the settings. */
	void check() {
		SettingRules.between("members.max", this.max, 2, 10_000_000);
		SettingRules.notNegative("members.dead-node-reclaim-time", this.deadNodeReclaimTime);
		SettingRules.notNegative("members.dead-member-retention", this.deadMemberRetention);
	}

}
