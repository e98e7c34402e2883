package io.membership.cluster.internal.query;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;

import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.internal.base.Broadcasts;
import io.membership.cluster.internal.base.Clocks;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.members.Members;
import io.membership.gossip.Memberlist;
import io.membership.runtime.LoopCalls;
import io.membership.wire.SerfCodec;
import io.membership.wire.SerfMessage;

/**
 * Sends the queries of this member: broadcasts them to all members like user events,
 * ordered by a separate Lamport clock.
 */
public final class QuerySender {

	/** First Serf protocol version with queries. */
	private static final int FIRST_PROTOCOL = 4;

	private static final long ID_BOUND = 1L << 31;

	private final ClusterContext context;

	private final Clocks clocks;

	private final Memberlist memberlist;

	private final Members members;

	private final Broadcasts broadcasts;

	private final PendingQueries pending;

	private final QueryReceiver receiver;

	private final LoopCalls calls;

	private final Executor listeners;

	public QuerySender(ClusterContext context, Clocks clocks, Memberlist memberlist, Members members,
			Broadcasts broadcasts, PendingQueries pending, QueryReceiver receiver, LoopCalls calls,
			Executor listeners) {
		this.context = context;
		this.clocks = clocks;
		this.memberlist = memberlist;
		this.members = members;
		this.broadcasts = broadcasts;
		this.pending = pending;
		this.receiver = receiver;
		this.calls = calls;
		this.listeners = listeners;
	}

	/** Sends a query. Any thread. */
	public OutgoingQuery ask(QueryRequest request, QueryListener listener) {
		OutgoingQuery query = new OutgoingQuery(request, listener, this.calls, this.listeners, this.context,
				(cancelled) -> this.context.runtime().execute(() -> this.pending.close(cancelled)));
		try {
			int protocol = this.context.config().protocolVersion();
			if (protocol < FIRST_PROTOCOL) {
				throw new IllegalStateException(
						"Queries need Serf protocol " + FIRST_PROTOCOL + " or higher, but membership.versions.serf is "
								+ protocol + ". Raise it, or remove the property");
			}
			Duration timeout = request.timeout();
			if (request.relayFactor() < 0 || request.relayFactor() > 255 || (timeout != null && timeout.isNegative())) {
				throw new IllegalArgumentException(
						"A query must have a relay factor from 0 to 255 and a timeout that is not negative");
			}
			List<byte[]> filters = QueryFilters.encode(request);
			this.context.runtime().execute(() -> send(query, filters));
		}
		catch (IllegalArgumentException | IllegalStateException ex) {
			query.refuse(ex);
		}
		return query;
	}

	private long flags(QueryRequest request) {
		boolean streams = this.context.config().queries().streamResponseSizeLimit() > 0;
		return SerfMessage.Query.FLAG_REFUSALS | (streams ? SerfMessage.Query.FLAG_STREAMS : 0)
				| (request.ack() ? SerfMessage.Query.FLAG_ACK : 0);
	}

	private void send(OutgoingQuery query, List<byte[]> filters) {
		QueryRequest request = query.request();
		Duration wanted = request.timeout();
		Duration timeout = (wanted != null && !wanted.isZero()) ? wanted
				: QueryTimeout.of(this.context.config(), this.memberlist);
		InetSocketAddress own = this.memberlist.localMember().address();
		long id = this.context.runtime().random().nextLong(ID_BOUND);
		SerfMessage.Query message = new SerfMessage.Query(this.clocks.query().time(), id, own.getAddress().getAddress(),
				own.getPort(), this.context.name(), filters, flags(request), request.relayFactor(), timeout.toNanos(),
				request.name(), request.payload(), Objects.requireNonNullElse(request.traceParent(), ""));
		int limit = this.context.config().queries().sizeLimit();
		byte[] encoded = SerfCodec.encode(message);
		if (encoded.length > limit || !this.broadcasts.queries().fits(encoded)) {
			encoded = SerfCodec.encode(message.withoutTrace());
		}
		try {
			if (encoded.length > limit) {
				throw new IllegalArgumentException("query exceeds limit of " + limit + " bytes");
			}
			this.broadcasts.queries().requireRoom(encoded, this.context.config().memberlist().gossip().udpBufferSize());
		}
		catch (IllegalArgumentException ex) {
			query.refuse(ex);
			return;
		}
		query.sending(message.ltime(), id, this.members.presentCount());
		this.pending.add(query);
		this.context.after(timeout, () -> this.pending.close(query));
		this.broadcasts.queries().originate(encoded, null);
		this.receiver.accept(message, 0);
		query.queued();
	}

}
