package io.membership.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;

import io.membership.ConfigException;
import io.membership.Subscription;
import io.membership.cluster.internal.node.DefaultCluster;
import io.membership.cluster.keys.KeyManager;
import io.membership.gossip.JoinResult;
import io.membership.gossip.Memberlist;
import io.membership.gossip.Membership;
import io.membership.internal.netty.NettyTransportFactory;
import org.jspecify.annotations.Nullable;

/**
 * A member of a cluster that speaks Serf's protocol. Members have tags, and are retained
 * for a while after they leave or fail. User events are gossiped to all members, queries
 * are answered directly to the sender, and encryption keys can change at runtime. A
 * member also keeps network coordinates, and a snapshot from which it rejoins after a
 * restart. Wire-compatible with Serf agents.
 * <p>
 * Every method may be called from any thread. Methods that return a future never block,
 * and report every failure through the future: an invalid argument as an
 * {@link IllegalArgumentException}, and a member that is not running or has left the
 * cluster as an {@link IllegalStateException}.
 * <p>
 * A cluster that was shut down can be started again. It keeps its listeners, tags, clocks
 * and member table, so listeners receive only what changed in the meantime and never the
 * same event twice.
 *
 * @since 0.1.0
 */
public interface Cluster extends Membership {

	/**
	 * Creates a member without starting it. A listener that {@linkplain #subscribe
	 * subscribes} before the start receives every event.
	 * @param config the settings
	 * @return the member
	 * @throws ConfigException if a setting is invalid
	 */
	static Cluster create(ClusterConfig config) {
		return create(config, GossipHooks.none());
	}

	/**
	 * Creates a member with hooks into the gossip layer, without starting it.
	 * @param config the settings
	 * @param hooks the hooks, called off the event loop
	 * @return the member
	 * @throws ConfigException if a setting is invalid
	 */
	static Cluster create(ClusterConfig config, GossipHooks hooks) {
		return DefaultCluster.create(config, hooks, NettyTransportFactory.shared());
	}

	/**
	 * Binds the sockets and starts the protocol. If a snapshot of an earlier run exists,
	 * reads it first and joins its members in the background.
	 * @throws IOException if the address or port cannot be bound
	 * @throws ConfigException if the snapshot file cannot be read
	 * @throws IllegalStateException if it is running, or its shutdown has not completed
	 */
	@Override
	void start() throws IOException;

	/**
	 * Joins the cluster through known addresses.
	 * @param addresses the addresses, in the formats that {@link Memberlist#join} accepts
	 * @param ignoreOld whether to ignore user events from before the join
	 * @return the number of members reached, and the failures; fails with an
	 * {@link IllegalStateException} once this member has begun to leave
	 */
	CompletableFuture<JoinResult> join(Collection<String> addresses, boolean ignoreOld);

	/**
	 * Estimates the round-trip time between two members from their network coordinates
	 * (Vivaldi), like {@code serf rtt}. Sends nothing and does not block.
	 * @param from the name of a member, which can be this one
	 * @param to the name of another member
	 * @return the estimate; empty if coordinates are disabled or one is not known yet
	 */
	Optional<Duration> roundTripTime(String from, String to);

	/**
	 * Adds or changes tags of this member and announces them. All other tags are kept.
	 * @param tags the tags to set; all tags together have up to 512 bytes when encoded
	 * @return completes when the change is queued for gossip; fails with a
	 * {@link ConfigException} if they are too large, and with an
	 * {@link IllegalStateException} once {@link #leave()} has been called
	 */
	default CompletableFuture<Void> updateTags(Map<String, String> tags) {
		return updateTags(tags, Set.of());
	}

	/**
	 * Sets and removes tags of this member in one atomic change. All other tags are kept.
	 * @param tags the tags to set
	 * @param remove the names of the tags to remove, unless they are also set
	 * @return completes or fails like {@link #updateTags(Map)}
	 */
	CompletableFuture<Void> updateTags(Map<String, String> tags, Collection<String> remove);

	/**
	 * Replaces all tags of this member, including the configured ones.
	 * @param tags all tags
	 * @return completes or fails like {@link #updateTags(Map)}
	 */
	CompletableFuture<Void> replaceTags(Map<String, String> tags);

	/**
	 * Sends a user event to the whole cluster, including this member. As in Serf,
	 * delivery is best effort: a member receives an event at most once, in any order, and
	 * can miss it. Events are queued if they are published faster than the cluster can
	 * gossip them.
	 * @param name its name
	 * @param payload its payload; the encoded event, including its name, must not exceed
	 * the configured limit
	 * @param coalesce whether receivers may deliver only the latest event of that name
	 * @return completes when the event leaves the send queue, which lets a caller apply
	 * back pressure; fails with an {@link IllegalArgumentException} if it is too large,
	 * and with an {@link IllegalStateException} if {@link EventsConfig#queueCapacity()}
	 * events are already queued
	 */
	CompletableFuture<@Nullable Void> publish(String name, byte[] payload, boolean coalesce);

	/**
	 * Leaves the cluster, after sending the user events that are still queued. Another
	 * member can see the leave before an event whose first copy it has missed. If there
	 * are Serf agents, the leave waits until the events have been gossiped. The member
	 * keeps answering until {@link #shutdown()}. It accepts no further events, queries or
	 * tags. A call during a leave awaits that leave.
	 * @return completes when the events and the leave have been gossiped, at the latest
	 * after {@link LeaveConfig#broadcastTimeout()} plus
	 * {@link LeaveConfig#propagateDelay()}; immediately if there is no other member, or
	 * this one has left before
	 */
	CompletableFuture<@Nullable Void> leave();

	/**
	 * Announces that this member is about to {@link #leave()}, for a member that first
	 * completes its work in progress. From now on all members see it as leaving, so it
	 * owns no keys and its services get no calls, but it still receives all updates.
	 * @return completes when the announcement has been sent; immediately if this member
	 * is no longer alive
	 */
	CompletableFuture<@Nullable Void> announceLeave();

	/**
	 * Marks a failed member as left, so that no member tries to reconnect to it. A member
	 * that is alive refutes this.
	 * @param name its name
	 * @param prune whether all members also remove it immediately
	 * @return completes when the intent has been gossiped; fails with a
	 * {@link TimeoutException} after five seconds, and with an
	 * {@link IllegalArgumentException} for this member itself
	 */
	CompletableFuture<@Nullable Void> forceLeave(String name, boolean prune);

	/**
	 * Sends a query to the cluster, including this member if it matches the filters.
	 * @param request the query and its filters
	 * @param listener receives acks and answers; not called if the query is invalid or
	 * this member is not running
	 * @return the query; its futures fail with an {@link IllegalStateException} if this
	 * member is not running, and with a {@link RejectedExecutionException} if too many
	 * queries or calls are open. In a burst, a query can wait for earlier ones, and its
	 * timeout starts when it is sent
	 */
	PendingQuery query(QueryRequest request, QueryListener listener);

	/**
	 * Returns the default query timeout, which grows with the cluster.
	 * @return gossip interval times multiplier times ceil(log10(members + 1))
	 */
	Duration defaultQueryTimeout();

	/**
	 * Adds a listener. It receives all later events, sequentially and off the event loop.
	 * Each listener has a bounded mailbox, so a slow one does not delay the others. When
	 * the mailbox is full, user events and queries are dropped and counted, and events of
	 * one member are coalesced into their net effect.
	 * @param listener receives the events
	 * @return ends the subscription
	 */
	Subscription subscribe(SerfListener listener);

	/**
	 * Returns the manager of the encryption keys of the whole cluster.
	 * @return the manager
	 */
	KeyManager keys();

	/**
	 * Returns the lifecycle state of this member.
	 * @return the state
	 */
	LifecycleState state();

	/**
	 * Returns the current tags of this member, without the tag that the cluster itself
	 * adds to announce channel support.
	 * @return all tags, sorted by name
	 */
	Map<String, String> tags();

	/**
	 * Returns the settings.
	 * @return the configuration
	 */
	ClusterConfig config();

	/**
	 * Stops this member without announcing a leave. First writes pending changes to the
	 * snapshot, which may take a quarter of a second. Pending calls fail, open queries
	 * end with their replies so far, and unsent events are logged. Idempotent.
	 * @return completes when the sockets are closed
	 */
	@Override
	CompletableFuture<Void> shutdown();

	/**
	 * Registers an action to run once, when this member has stopped, for layers built on
	 * it. It runs immediately if the member has stopped already, and never if the member
	 * is not started at all.
	 * @param action the action; must not block
	 */
	void whenShutDown(Runnable action);

}
