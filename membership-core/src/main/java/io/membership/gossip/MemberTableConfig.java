package io.membership.gossip;

import java.time.Duration;

/**
 * Limits of the member table.
 * <p>
 * Immutable, and not intended to be implemented by applications.
 *
 * @since 0.1.0
 */
public interface MemberTableConfig {

	/**
	 * Maximum number of entries, including failed and left members. These are evicted
	 * early to make room, followed by members that have never answered a probe. If there
	 * are none, new members are rejected. Protects memory against forged members; keep it
	 * well above the size of the cluster.
	 */
	int max();

	/**
	 * Time after which a node with another address may take the name of a member that
	 * failed, if the known address does not answer; the name of a member that left is
	 * available immediately. Lower it where members often restart with a new address;
	 * raise it to be safer against two nodes with one name. Zero means never after a
	 * failure, as in memberlist.
	 */
	Duration deadNodeReclaimTime();

	/**
	 * How long the gossip layer remembers members that failed or left, at least as long
	 * as it gossips to them. {@link Memberlist#allMembers()} lists them for this time;
	 * the cluster layer has separate retention settings.
	 */
	Duration deadMemberRetention();

	/** Returns a copy with another {@link #max()}. */
	MemberTableConfig withMax(int value);

	/** Returns a copy with another {@link #deadNodeReclaimTime()}. */
	MemberTableConfig withDeadNodeReclaimTime(Duration value);

	/** Returns a copy with another {@link #deadMemberRetention()}. */
	MemberTableConfig withDeadMemberRetention(Duration value);

}
