package io.membership.internal.spi;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

import io.membership.MemberStatus;
import io.membership.Subscription;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.GossipHooks;
import io.membership.cluster.PendingQuery;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.SerfEvent;
import io.membership.cluster.SerfListener;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.cluster.internal.ClusterMetrics.Gauge;
import io.membership.cluster.internal.RegexCost;
import io.membership.cluster.internal.TraceParent;
import io.membership.cluster.internal.config.DefaultQueryRequest;
import io.membership.cluster.internal.node.DefaultCluster;
import io.membership.internal.wire.Tags;
import org.jspecify.annotations.Nullable;

/** The operations of a {@link Cluster} that only the starter and the modules use. */
public interface InternalCluster extends Cluster, InternalMembership {

	/** Starts the names of the queries that members answer themselves. */
	String INTERNAL_QUERY_PREFIX = DefaultQueryRequest.INTERNAL_PREFIX;

	/** The limit of all encoded tags of a member. */
	int MAX_TAGS_BYTES = Tags.MAX_BYTES;

	static InternalCluster of(Cluster member) {
		return (InternalCluster) InternalMembership.of(member);
	}

	static InternalCluster create(ClusterConfig config, TransportFactory transports) {
		return create(config, GossipHooks.none(), transports);
	}

	static InternalCluster create(ClusterConfig config, GossipHooks hooks, TransportFactory transports) {
		return DefaultCluster.create(config, hooks, transports);
	}

	/**
	 * Returns whether a member would evaluate a filter, or refuse it as too expensive.
	 * @param expression an untrusted regular expression in RE2's notation, valid or not
	 */
	static boolean isCheapFilter(String expression) {
		return RegexCost.isCheap(expression);
	}

	/** Returns the text, or {@code null} if it is not a W3C traceparent header. */
	static @Nullable String validTraceParent(@Nullable String text) {
		return TraceParent.validOrNull(text);
	}

	/**
	 * Sets the location of this member's console, for its {@code ViewReport}.
	 * @param location the location, or an empty string for none
	 */
	void setConsoleLocation(String location);

	/**
	 * Adds a listener for some kinds of events, which are buffered until
	 * {@link Subscription#resume()}. With separate listeners for user events and queries,
	 * one can block on the other without deadlock.
	 * @param name follows "the listener" in the log, as "of user events" does
	 * @param listener receives the events, as for {@link #subscribe}
	 * @param kinds the kinds of events that it receives
	 * @return resumes and ends the subscription
	 */
	Subscription subscribePaused(String name, SerfListener listener, Set<Class<? extends SerfEvent>> kinds);

	/**
	 * Adds a paused listener that is expected to fall behind. Its backlog does not
	 * throttle this member's user events, and it also receives the queries that have
	 * expired in its queue.
	 * @param name as for {@link #subscribePaused}
	 * @param listener receives the events after {@link Subscription#resume()}
	 * @param wanted selects the events; called on the event loop
	 * @return resumes and ends the subscription
	 */
	Subscription subscribeSlowListener(String name, SerfListener listener, Predicate<SerfEvent> wanted);

	/**
	 * Broadcasts a query that ends as soon as each of the given members has replied or is
	 * gone. As for a query to one member, one that has left counts as gone after
	 * {@code LeaveConfig.propagateDelay}.
	 * @param request the query
	 * @param listener receives the replies of all members, awaited or not
	 * @param awaitedMembers their names; {@code null} to run until the timeout
	 * @return as {@link #query(QueryRequest, QueryListener)} does
	 */
	PendingQuery query(QueryRequest request, QueryListener listener, @Nullable Set<String> awaitedMembers);

	/**
	 * Registers an action for whenever this member loses its name, regains it, or starts.
	 * @param action runs off the event loop, in no particular order, so it must read
	 * {@link #state()}. An exception stops the member
	 */
	void whenNameLostOrHeld(Runnable action);

	/** Returns all counters and gauges, for the starter. Modules may not use them. */
	ClusterMetrics metrics();

	/**
	 * Returns the network coordinate of a member: this member's own, or the latest one
	 * received from another.
	 * @param name name of the member
	 * @return the coordinate, or empty if it is unknown
	 */
	Optional<Coordinate> coordinate(String name);

	@Override
	default Optional<Duration> roundTripTime(String from, String to) {
		return coordinate(from).flatMap((start) -> coordinate(to).map(start::roundTripTo));
	}

	/**
	 * Sends a user event with a trace context. Members that use this library receive the
	 * context if it fits within the event size limit. A member that catches up later
	 * through push/pull receives the event without it.
	 * @param name its name
	 * @param payload its payload
	 * @param coalesce whether receivers may deliver only the latest event of that name
	 * @param traceParent the W3C traceparent header of the publishing span; {@code null}
	 * for none. A malformed value is ignored, so that tracing never blocks an event
	 * @return as {@link #publish(String, byte[], boolean)} does
	 */
	CompletableFuture<@Nullable Void> publish(String name, byte[] payload, boolean coalesce,
			@Nullable String traceParent);

	/** Counts the members with a status. Suspected members also count as alive. */
	default int count(MemberStatus status) {
		return metrics().members(status);
	}

	/** Returns the metrics that the mailboxes of this member's listeners share. */
	default MailboxMetrics listenerMetrics() {
		return metrics().listeners();
	}

	/** Returns the current statistics of Serf's layer. */
	default Stats stats() {
		ClusterMetrics metrics = metrics();
		return new Stats(metrics.value(Gauge.MEMBER_TIME), metrics.value(Gauge.EVENT_TIME),
				metrics.value(Gauge.QUERY_TIME), metrics.value(Gauge.INTENT_QUEUE), metrics.value(Gauge.EVENT_QUEUE),
				metrics.value(Gauge.QUERY_QUEUE), metrics.value(Gauge.COORDINATE_RESETS));
	}

	/**
	 * The statistics of Serf's layer. Lamport times are unsigned.
	 *
	 * @param memberTime the Lamport time of the membership
	 * @param eventTime the Lamport time of the user events
	 * @param queryTime the Lamport time of the queries
	 * @param intentQueue the intents that wait to be gossiped
	 * @param eventQueue the user events that wait to be gossiped
	 * @param queryQueue the queries that wait to be gossiped
	 * @param coordinateResets how often this member's coordinate was reset as invalid
	 */
	record Stats(long memberTime, long eventTime, long queryTime, long intentQueue, long eventQueue, long queryQueue,
			long coordinateResets) {
	}

}
