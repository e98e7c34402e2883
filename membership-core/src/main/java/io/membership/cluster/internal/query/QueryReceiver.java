package io.membership.cluster.internal.query;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import io.membership.cluster.SerfEvent;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.cluster.internal.base.Broadcasts;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.base.EventDispatcher;
import io.membership.cluster.internal.base.LamportBuffer;
import io.membership.cluster.internal.base.LamportClock;
import io.membership.cluster.internal.base.LocalTags;
import io.membership.cluster.internal.config.DefaultQueryRequest;
import io.membership.internal.SafeText;
import io.membership.internal.runtime.LimitedExecutor;
import io.membership.internal.runtime.MemoryBudget;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.internal.wire.WireBytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives queries: relays each one once, and delivers it if its filters match this
 * member. Listeners get the queries of applications, internal handlers those of Serf.
 * Confined to the event loop.
 */
public final class QueryReceiver {

	private static final Logger logger = LoggerFactory.getLogger(QueryReceiver.class);

	/**
	 * Maximum number of queries waiting for their tag filters to be evaluated. Any more
	 * are not answered.
	 */
	private static final int MAX_MATCHING = 1024;

	private final ClusterContext context;

	private final LocalTags tags;

	private final Broadcasts broadcasts;

	private final Replies replies;

	private final EventDispatcher eventDispatcher;

	private final LamportBuffer<Key, Key> seen;

	/** The handlers by the name of their query without its prefix. */
	private final Map<String, Consumer<IncomingQuery>> internal = new HashMap<>();

	/** Matches tags off the event loop, because expressions take time. */
	private final Executor matcher;

	/** The memory of the queries that wait for the matcher. */
	private long matching;

	public QueryReceiver(ClusterContext context, LamportClock clock, LocalTags tags, Broadcasts broadcasts,
			Replies replies, EventDispatcher eventDispatcher) {
		this.context = context;
		this.tags = tags;
		this.broadcasts = broadcasts;
		this.replies = replies;
		this.eventDispatcher = eventDispatcher;
		this.seen = new LamportBuffer<>(clock, context.config().queries().buffer(), (key) -> key.sender().length(),
				context.memory().share(MemoryBudget.Use.QUERIES));
		this.matcher = new LimitedExecutor(context.runtime().blocking(), 1);
	}

	/**
	 * Sets the handler of one of Serf's internal queries.
	 * @param suffix the name of the query without its prefix
	 * @param handler called on the event loop; may answer later and on any thread
	 */
	public void handle(String suffix, Consumer<IncomingQuery> handler) {
		this.internal.put(suffix, handler);
	}

	/** Marks all queries before a time as old, as recorded by a snapshot. */
	public void ignoreBefore(long time) {
		this.seen.ignoreBefore(time);
	}

	/**
	 * Handles a query from the network.
	 * @param encoded its bytes, which are relayed unchanged if it is new
	 * @param ageNanos how long it is known to have been on its way
	 */
	public void receive(SerfMessage.Query query, byte[] encoded, long ageNanos) {
		if (accept(query, ageNanos) && !query.noBroadcast()) {
			long sent = this.context.now() - ageNanos;
			long timeout = query.timeoutNanos();
			this.broadcasts.queries().relay(encoded, () -> this.context.now() - sent >= timeout);
		}
	}

	/**
	 * Delivers a query if its filters match.
	 * @return whether it is new and has not expired
	 */
	boolean accept(SerfMessage.Query query, long ageNanos) {
		Key key = new Key(query.sourceNode(), query.id());
		boolean isNew = query.isSequencedDirectQuery() ? this.replies.admit(query)
				: this.seen.offer(query.ltime(), key, key) == LamportBuffer.Verdict.NEW;
		if (!isNew) {
			return false;
		}
		IncomingQuery incoming = new IncomingQuery(this.context, this.replies, query, ageNanos);
		if (KeyRounds.isUnsafe(query, this.context.config().memberlist().encryption())) {
			incoming.skip("membership.encryption.verify-incoming or verify-outgoing is false");
			return false;
		}
		if (ageNanos > 0 && incoming.expire()) {
			return false;
		}
		this.context.metrics().increment(ClusterMetrics.Counter.QUERIES);
		filter(incoming, QueryFilters.decode(query.filters(), this.context.name()));
		return true;
	}

	private void filter(IncomingQuery incoming, QueryFilters filters) {
		if (!filters.named()) {
			return;
		}
		int limit = Math.max(this.context.config().queries().streamResponseSizeLimit(),
				this.context.config().memberlist().gossip().udpBufferSize());
		long memory = this.context.memory().share(MemoryBudget.Use.LISTENERS).limit();
		long size = Math.max(incoming.size(), memory / MAX_MATCHING);
		if (WireBytes.orEmpty(incoming.message().payload()).length > limit) {
			incoming.reject("the request exceeds membership.queries.stream-response-size-limit, " + limit + " bytes");
		}
		else if (filters.tags().isEmpty()) {
			matched(incoming);
		}
		else if (this.matching < memory) {
			this.matching += size;
			Map<String, String> own = this.tags.get();
			this.matcher.execute(() -> {
				boolean match = filters.match(own);
				this.context.runtime().execute(() -> {
					this.matching -= size;
					if (match) {
						matched(incoming);
					}
				});
			});
		}
		else {
			incoming.reject("too many queries are waiting for their tag filters");
		}
	}

	private void matched(IncomingQuery incoming) {
		SerfMessage.Query query = incoming.message();
		if (query.ack()) {
			this.replies.send(query,
					SerfCodec.encode(query.reply(this.context.name(), SerfMessage.QueryResponse.FLAG_ACK, null)));
		}
		if (!query.noBroadcast()) {
			this.eventDispatcher.queried(query.ltime());
		}
		if (!query.name().startsWith(DefaultQueryRequest.INTERNAL_PREFIX)) {
			this.eventDispatcher.dispatch(new SerfEvent.Query(incoming));
			return;
		}
		Consumer<IncomingQuery> handler = this.internal
			.get(query.name().substring(DefaultQueryRequest.INTERNAL_PREFIX.length()));
		if (handler != null) {
			handler.accept(incoming);
		}
		else {
			logger.debug("Unknown internal query {} ignored", SafeText.of(query.name()));
		}
	}

	/** Identifies a query among those of the same Lamport time. */
	private record Key(String sender, long id) {
	}

}
