package io.membership.cluster.internal.query;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;

import io.membership.SafeText;
import io.membership.cluster.MessageTooLargeException;
import io.membership.cluster.PendingQuery;
import io.membership.cluster.QueryLimits;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.internal.base.Broadcasts;
import io.membership.cluster.internal.base.Clocks;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.members.MemberEntry;
import io.membership.cluster.internal.members.Members;
import io.membership.gossip.Member;
import io.membership.gossip.Memberlist;
import io.membership.runtime.LoopCalls;
import io.membership.wire.SerfCodec;
import io.membership.wire.SerfMessage;
import io.membership.wire.WireBytes;
import org.jspecify.annotations.Nullable;

/**
 * Sends the queries of this member. A query for one member goes to that member alone; all
 * others are broadcast like user events, with a separate Lamport clock.
 */
public final class QuerySender {

	/** First Serf protocol version with queries. */
	private static final int FIRST_PROTOCOL = 4;

	private static final long ID_BOUND = 1L << 31;

	/**
	 * The first repetition of a direct query follows after this part of the gossip
	 * interval.
	 */
	private static final int REPEAT_DIVISOR = 4;

	private final ClusterContext context;

	private final Clocks clocks;

	private final Memberlist memberlist;

	private final Members members;

	private final Broadcasts broadcasts;

	private final PendingQueries pending;

	private final QueryReceiver receiver;

	private final LoopCalls calls;

	private final Executor listeners;

	/**
	 * The open queries that need a stream, by member. Only the first few have been sent.
	 */
	private final Map<String, List<Runnable>> onStreams = new HashMap<>();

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

	/** Sends a query. An invalid one has failed when this method returns. Any thread. */
	public PendingQuery ask(QueryRequest request, QueryListener listener) {
		Duration wanted = request.timeout();
		Duration timeout = (wanted != null && !wanted.isZero()) ? wanted
				: QueryTimeout.of(this.context.config(), this.memberlist);
		try {
			int protocol = this.context.config().protocolVersion();
			if (protocol < FIRST_PROTOCOL) {
				throw new IllegalStateException(
						"Queries need Serf protocol " + FIRST_PROTOCOL + " or higher, but membership.versions.serf is "
								+ protocol + ". Raise it, or remove the property");
			}
			if (request.relayFactor() < 0 || request.relayFactor() > 255 || timeout.isNegative()) {
				throw new IllegalArgumentException(
						"A query must have a relay factor from 0 to 255 and a timeout that is not negative");
			}
			List<byte[]> filters = QueryFilters.encode(request);
			long flags = flags(request)
					| (needsStream(request, filters, timeout) ? SerfMessage.Query.FLAG_ON_STREAM : 0);
			OutgoingQuery query = new OutgoingQuery(request, listener, this.calls, this.listeners, this.context,
					(cancelled) -> this.context.runtime().execute(() -> this.pending.close(cancelled)));
			this.context.runtime().execute(() -> send(query, message(request, newId(), filters, flags, timeout)));
			return query;
		}
		catch (IllegalArgumentException | IllegalStateException ex) {
			return new RefusedQuery(ex);
		}
	}

	/**
	 * Returns whether a direct query is too large for a packet.
	 * @throws IllegalArgumentException if the query cannot be sent at all
	 */
	private boolean needsStream(QueryRequest request, List<byte[]> filters, Duration timeout) {
		QueryLimits limits = this.context.config().queries();
		SerfMessage.Query message = message(request, ID_BOUND - 1, filters, flags(request), timeout).withoutTrace();
		byte[] encoded = SerfCodec.encode(message);

		if (fits(message, encoded)) {
			return false;
		}
		if (request.isDirect()) {
			int size = WireBytes.orEmpty(message.payload()).length;
			if (size > limits.streamResponseSizeLimit()) {
				throw new IllegalArgumentException("The query '" + SafeText.of(request.name()) + "' has " + size
						+ " bytes, which exceeds the limit of " + limits.streamResponseSizeLimit()
						+ " bytes. Send less, or raise membership.queries.stream-response-size-limit on all members");
			}
			return true;
		}
		if (encoded.length > limits.sizeLimit()) {
			throw new MessageTooLargeException("query exceeds limit of " + limits.sizeLimit() + " bytes", "'"
					+ SafeText.of(request.name()) + "' has " + encoded.length
					+ " bytes when encoded. Send less, ask one member at a time, or raise membership.queries.size-limit");
		}
		this.broadcasts.queries().requireRoom(encoded, this.context.config().memberlist().gossip().udpBufferSize());
		return false;
	}

	/** The size limit protects gossip, so a direct query can fill its packet. */
	private boolean fits(SerfMessage.Query message, byte[] encoded) {
		return (message.noBroadcast() || encoded.length <= this.context.config().queries().sizeLimit())
				&& this.broadcasts.queries().fits(encoded);
	}

	private long newId() {
		long id = this.context.runtime().random().nextLong(ID_BOUND);
		return (this.pending.get(id) == null) ? id : newId();
	}

	private SerfMessage.Query message(QueryRequest request, long id, List<byte[]> filters, long flags,
			Duration timeout) {
		InetSocketAddress own = this.memberlist.localMember().address();
		return new SerfMessage.Query(this.clocks.query().time(), id, own.getAddress().getAddress(), own.getPort(),
				this.context.name(), filters, flags, request.relayFactor(), timeout.toNanos(), request.name(),
				request.payload(), Objects.requireNonNullElse(request.traceParent(), ""));
	}

	private long flags(QueryRequest request) {
		boolean streams = this.context.config().queries().streamResponseSizeLimit() > 0;
		return SerfMessage.Query.FLAG_REFUSALS | (streams ? SerfMessage.Query.FLAG_STREAMS : 0)
				| (request.ack() ? SerfMessage.Query.FLAG_ACK : 0)
				| (request.isDirect() ? SerfMessage.Query.FLAG_NO_BROADCAST : 0);
	}

	private void send(OutgoingQuery query, SerfMessage.Query message) {
		byte[] traced = SerfCodec.encode(message);
		byte[] encoded = (message.isOnStream() || fits(message, traced)) ? traced
				: SerfCodec.encode(message.withoutTrace());
		long id = message.id();
		query.sending(message.ltime(), id, this.members.presentCount());
		this.pending.add(query);
		query.queued();
		// by ID, so that the timer does not retain the payload and the answers
		this.context.after(Duration.ofNanos(message.timeoutNanos()), () -> close(id));
		if (!query.request().isDirect()) {
			this.broadcasts.queries().originate(encoded, null);
			this.receiver.accept(message, 0);
		}
		else if (query.request().nodes().contains(this.context.name())) {
			this.receiver.accept(message, 0);
		}
		else {
			Duration delay = this.context.config().memberlist().gossip().interval().dividedBy(REPEAT_DIVISOR);
			if (message.isOnStream()) {
				queueForStream(query, encoded);
			}
			repeat(id, message.isOnStream() ? null : encoded, delay);
		}
	}

	/**
	 * A member refuses connections beyond its limit for one address, and the sender
	 * cannot notice that. So queries use a third of it, and answers to that member
	 * another third.
	 */
	private void queueForStream(OutgoingQuery query, byte[] encoded) {
		int limit = Math.max(1, this.context.config().memberlist().transport().maxInboundStreamsPerAddress() / 3);
		String member = query.request().nodes().get(0);
		List<Runnable> open = this.onStreams.computeIfAbsent(member, (name) -> new ArrayList<>());
		Runnable send = () -> sendOnStream(query, encoded);
		open.add(send);
		query.whenClosed(() -> {
			int index = open.indexOf(send);
			open.remove(index);
			if (open.isEmpty()) {
				this.onStreams.remove(member);
			}
			else if (index < limit && open.size() >= limit) {
				this.context.runtime().execute(open.get(limit - 1));
			}
		});
		if (open.size() <= limit) {
			send.run();
		}
	}

	private void sendOnStream(OutgoingQuery query, byte[] encoded) {
		Member target = target(query);
		if (target != null && this.pending.get(query.id()) != null) {
			this.memberlist.sendReliable(target, encoded).whenComplete((sent, failure) -> {
				if (failure != null) {
					query.refuse(failure);
					this.pending.close(query);
				}
			});
		}
	}

	/**
	 * Sends a direct query at growing intervals, until it has ended or its member is
	 * gone.
	 */
	private void repeat(long id, byte @Nullable [] packet, Duration delay) {
		OutgoingQuery query = this.pending.get(id);
		Member target = (query != null) ? target(query) : null;
		if (target == null) {
			close(id);
			return;
		}
		if (packet != null) {
			this.memberlist.sendBestEffort(target, packet);
		}
		Duration max = this.context.config().memberlist().probe().timeout();
		this.context.after(delay, () -> repeat(id, packet, Collections.min(List.of(delay.multipliedBy(2), max))));
	}

	/**
	 * Returns the member unless it is gone. After its leave, it still answers for a
	 * moment.
	 */
	private @Nullable Member target(OutgoingQuery query) {
		MemberEntry entry = this.members.get(query.request().nodes().get(0));
		boolean answers = entry != null && (entry.isPresent() || (entry.hasLeft() && this.context.now()
				- entry.status().goneNanos() < this.context.config().leave().propagateDelay().toNanos()));
		return (entry != null && answers) ? entry.member() : null;
	}

	private void close(long id) {
		OutgoingQuery query = this.pending.get(id);
		if (query != null) {
			this.pending.close(query);
		}
	}

}
