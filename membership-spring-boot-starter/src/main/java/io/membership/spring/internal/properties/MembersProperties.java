package io.membership.spring.internal.properties;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Retention of members that failed or left.
 *
 * @param max Maximum size of the member table, including failed and left members. These
 * are evicted early to make room, followed by members that have never responded to this
 * one. If there are none, new members are rejected. Protects memory against forged
 * members; keep it well above the size of the cluster.
 * @param deadNodeReclaimTime Time after which a node with another address may take the
 * name of a member that failed, if the known address does not answer; the name of a
 * member that left is available immediately. Lower it where members often restart with a
 * new address; raise it to be safer against two nodes with one name. Zero means never
 * after a failure, as in memberlist.
 * @param deadMemberRetention How long the gossip layer remembers members that failed or
 * left, at least as long as it gossips to them. With memberlist's protocol they stay
 * listed at most this long: raise it to see them longer, at the cost of memory. With
 * Serf's protocol, reconnect-timeout and tombstone-timeout decide that, and the default
 * suits nearly every cluster.
 * @param reconnectTimeout Time after which a failed member is reaped. Defaults to 5m on
 * Kubernetes and other cloud platforms, where members come back under new names. Requires
 * Serf's protocol.
 * @param tombstoneTimeout Time after which a member that left is reaped. Defaults to 5m
 * on Kubernetes and other cloud platforms, where members come back under new names.
 * Requires Serf's protocol.
 * @param nameConflictResolution Whether the member asks the cluster which node is the
 * real one when another node uses its name. The member that loses the vote withdraws from
 * the cluster until the other node is gone. If false, it only reports the conflict.
 * Requires Serf's protocol.
 */
public record MembersProperties(@DefaultValue("65536") int max, @Nullable Duration deadNodeReclaimTime,
		@DefaultValue("10m") Duration deadMemberRetention, @DefaultValue("24h") Duration reconnectTimeout,
		@DefaultValue("24h") Duration tombstoneTimeout, @DefaultValue("true") boolean nameConflictResolution) {

}
