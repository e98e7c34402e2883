package io.membership.cluster.internal.query;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

import io.membership.SafeText;
import io.membership.cluster.ClusterEvent;
import io.membership.cluster.ClusterMetrics;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.internal.base.Broadcasts;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.base.EventDispatcher;
import io.membership.cluster.internal.base.LamportBuffer;
import io.membership.cluster.internal.base.LamportClock;
import io.membership.cluster.internal.base.LocalTags;
import io.membership.gossip.internal.table.Origin;
import io.membership.gossip.internal.table.RecentMap;
import io.membership.runtime.LimitedExecutor;
import io.membership.runtime.MemoryBudget;
import io.membership.wire.SerfCodec;
import io.membership.wire.SerfMessage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives queries: relays each one once, and delivers it if its filters match this
 * member. Listeners get the queries of applications, an {@link InternalQuery} those of
 * Serf. Confined to the event loop.
 */
public final class QueryReceiver {

	private static final Logger logger = LoggerFactory.getLogger(QueryReceiver.class);

	/**
	 * Maximum number of queries waiting for their tag filters to be evaluated. Any more
	 * are not answered.
	 */
	private static final int MAX_MATCHING = 64;

	private final ClusterContext context;

	private final LocalTags tags;

	private final Broadcasts broadcasts;

	private final Replies replies;

	private final EventDispatcher eventDispatcher;

	private final LamportBuffer<Long, Boolean> seen;

	/** The handlers by the name of their query without its prefix. */
	private final Map<String, InternalQuery> internal = new HashMap<>();

	/** Matches tags off the event loop, because expressions take time. */
	private final Executor matcher;

	/** The recent queries that arrived by gossip, and may still arrive directly. */
	private final Map<List<Long>, Boolean> gossiped = new RecentMap<>(4096);

	private int matching;

	public QueryReceiver(ClusterContext context, LamportClock clock, LocalTags tags, Broadcasts broadcasts,
			Replies replies, EventDispatcher eventDispatcher) {
		this.context = context;
		this.tags = tags;
		this.broadcasts = broadcasts;
		this.replies = replies;
		this.eventDispatcher = eventDispatcher;
		this.seen = new LamportBuffer<>(clock, context.config().queries().buffer(), (seen) -> 0,
				context.memory().share(MemoryBudget.Use.QUERIES));
		this.matcher = new LimitedExecutor(context.runtime().blocking(), 1);
	}

	/**
	 * Sets the handler of one of Serf's internal queries.
	 * @param suffix the name of the query without its prefix
	 * @param handler the handler
	 */
	public void handle(String suffix, InternalQuery handler) {
		this.internal.put(suffix, handler);
	}

	/** Marks all queries before a time as old, as recorded by a snapshot. */
	public void ignoreBefore(long time) {
		this.seen.ignoreBefore(time);
	}

	/**
	 * Handles a query from the network or of this member itself.
	 * @param ageNanos how long it is known to have been on its way
	 * @return {@code false} if a local query was refused because the queue is full
	 */
	public boolean receive(SerfMessage.Query query, byte[] encoded, Origin origin, long ageNanos) {
		if (isRedundant(query, origin) || !isNew(query, origin)) {
			return true;
		}
		IncomingQuery incoming = new IncomingQuery(this.context, this.replies, query, ageNanos);
		if (ageNanos > 0 && incoming.expire()) {
			return true;
		}
		if (!query.noBroadcast() && !this.broadcasts.queries().spread(encoded, origin, null)) {
			return false;
		}
		this.context.metrics().increment(ClusterMetrics.Counter.QUERIES);
		filter(incoming, QueryFilters.decode(query.filters(), this.context.name()));
		return true;
	}

	/** Returns whether another query can be filtered. */
	public boolean isReady() {
		return this.matching < MAX_MATCHING;
	}

	/**
	 * Gossip keeps neither the order nor the age of queries, so a copy that a gossip-only
	 * member has relayed must not replace the direct broadcast.
	 */
	private boolean isRedundant(SerfMessage.Query query, Origin origin) {
		return origin == Origin.GOSSIP && !query.name().startsWith(QueryRequest.INTERNAL_PREFIX)
				&& this.broadcasts.arrivesBothWays(query.sourceNode());
	}

	/**
	 * A direct broadcast is new whatever its Lamport time, unless gossip has overtaken
	 * it.
	 */
	private boolean isNew(SerfMessage.Query query, Origin origin) {
		LamportBuffer.Verdict verdict = this.seen.offer(query.ltime(), query.id(), Boolean.TRUE);
		List<Long> key = List.of(query.ltime(), query.id());
		if (origin == Origin.DIRECT) {
			return this.gossiped.remove(key) == null;
		}
		if (origin == Origin.GOSSIP && verdict == LamportBuffer.Verdict.NEW) {
			this.gossiped.put(key, Boolean.TRUE);
		}
		return verdict == LamportBuffer.Verdict.NEW;
	}

	private void filter(IncomingQuery incoming, QueryFilters filters) {
		if (!filters.named()) {
			return;
		}
		if (filters.tags().isEmpty()) {
			matched(incoming);
		}
		else if (isReady()) {
			this.matching++;
			Map<String, String> own = this.tags.get();
			this.matcher.execute(() -> {
				boolean match = filters.match(own);
				this.context.runtime().execute(() -> {
					this.matching--;
					if (match) {
						matched(incoming);
					}
				});
			});
		}
		else {
			incoming.skip("too many queries are waiting for their tag filters");
		}
	}

	private void matched(IncomingQuery incoming) {
		SerfMessage.Query query = incoming.message();
		if (query.ack()) {
			this.replies.send(query, SerfCodec.encode(new SerfMessage.QueryResponse(query.ltime(), query.id(),
					this.context.name(), SerfMessage.QueryResponse.FLAG_ACK, null)));
		}
		this.eventDispatcher.queried(query.ltime());
		if (!query.name().startsWith(QueryRequest.INTERNAL_PREFIX)) {
			this.eventDispatcher.dispatch(new ClusterEvent.Query(incoming));
			return;
		}
		InternalQuery handler = this.internal.get(query.name().substring(QueryRequest.INTERNAL_PREFIX.length()));
		if (handler != null) {
			handler.asked(incoming);
		}
		else {
			logger.atDebug().log("Unknown internal query {} ignored", SafeText.of(query.name()));
		}
	}

}
