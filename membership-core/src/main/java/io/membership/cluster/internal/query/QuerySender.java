package io.membership.cluster.internal.query;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

import io.membership.cluster.PendingQuery;
import io.membership.cluster.QueryLimits;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.internal.MessageTooLargeException;
import io.membership.cluster.internal.base.Broadcasts;
import io.membership.cluster.internal.base.Clocks;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.members.MemberEntry;
import io.membership.cluster.internal.members.Members;
import io.membership.gossip.Member;
import io.membership.gossip.Memberlist;
import io.membership.internal.SafeText;
import io.membership.internal.runtime.LoopCalls;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.internal.wire.WireBytes;
import org.jspecify.annotations.Nullable;

/**
 * Sends the queries of this member. A query for one member goes to that member alone; all
 * others are broadcast like user events, with a separate Lamport clock.
 */
public final class QuerySender {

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

	private final QueryStreams streams;

	private final ToLongFunction<String> runs;

	/**
	 * Numbers the queries. It starts at random, because Serf agents identify a query by
	 * its ID and Lamport time alone.
	 */
	private long sequence = -1;

	public QuerySender(ClusterContext context, Clocks clocks, Memberlist memberlist, Members members,
			Broadcasts broadcasts, PendingQueries pending, QueryReceiver receiver, LoopCalls calls,
			QueryStreams streams, ToLongFunction<String> runs, Executor listeners) {
		this.streams = streams;
		this.runs = runs;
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
			this.context.runtime().execute(() -> {
				long toRun = request.isDirect() ? this.runs.applyAsLong(request.nodes().get(0)) : 0;
				send(query, message(request, nextNumber(), filters, flags, timeout, toRun));
			});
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
		SerfMessage.Query message = message(request, ID_BOUND - 1, filters, flags(request), timeout,
				request.isDirect() ? SerfMessage.Query.NO_RUN : 0)
			.withoutTrace();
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

	private long nextNumber() {
		this.sequence = (this.sequence < 0) ? this.context.runtime().random().nextLong(ID_BOUND / 2)
				: this.sequence + 1;
		return this.sequence;
	}

	private SerfMessage.Query message(QueryRequest request, long number, List<byte[]> filters, long flags,
			Duration timeout, long toRun) {
		InetSocketAddress own = this.memberlist.localMember().address();
		// IDs never repeat within a run, so the run changes when they wrap around
		long run = request.isDirect() ? this.memberlist.runId() + number / ID_BOUND : 0;
		return new SerfMessage.Query(this.clocks.query().time(), number % ID_BOUND, own.getAddress().getAddress(),
				own.getPort(), this.context.name(), filters, flags, request.relayFactor(), timeout.toNanos(),
				request.name(), request.payload(), Objects.requireNonNullElse(request.traceParent(), ""), run, toRun);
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
		query.sending(message, this.members.presentCount());
		this.pending.add(query);
		query.queued();
		// by ID, so that the timer does not retain the payload and the answers
		this.context.after(Duration.ofNanos(message.timeoutNanos()), () -> close(id));
		if (!query.request().isDirect()) {
			this.broadcasts.queries().originate(encoded, null, () -> this.pending.get(id) == null);
			this.receiver.accept(message, 0);
		}
		else if (query.request().nodes().contains(this.context.name())) {
			this.receiver.accept(message, 0);
		}
		else {
			sendDirect(query, message, encoded);
		}
	}

	private void sendDirect(OutgoingQuery query, SerfMessage.Query message, byte[] encoded) {
		Member target = target(query);
		if (target == null) {
			this.pending.close(query);
			return;
		}
		Duration delay = this.context.config().memberlist().gossip().interval().dividedBy(REPEAT_DIVISOR);
		if (message.isOnStream()) {
			CompletableFuture<@Nullable Void> sent = this.streams.send(target.address(), encoded);
			query.whenClosed(() -> sent.cancel(false));
			sent.exceptionally((failure) -> {
				query.refuse(failure);
				this.pending.close(query);
				return null;
			});
			repeat(query.id(), delay, null);
			return;
		}
		this.memberlist.sendBestEffort(target, encoded);
		// a process that may be new, or may have forgotten this sender, must not start it
		long startBy = this.context.now() + (message.isForSpecificRun() ? DirectQueries.START_PERIOD.toNanos() : 0);
		repeat(query.id(), delay,
				() -> (this.context.now() - startBy < 0) ? encoded : SerfCodec.encode(message.forNoRun()));
	}

	/**
	 * Repeats the packet of a direct query, if it has one, at growing intervals. Ends the
	 * query when its member is gone.
	 */
	private void repeat(long id, Duration delay, @Nullable Supplier<byte[]> packet) {
		this.context.after(delay, () -> {
			OutgoingQuery query = this.pending.get(id);
			Member target = (query != null) ? target(query) : null;
			if (target == null) {
				close(id);
				return;
			}
			if (packet != null) {
				this.memberlist.sendBestEffort(target, packet.get());
			}
			Duration max = this.context.config().memberlist().probe().timeout();
			repeat(id, Collections.min(List.of(delay.multipliedBy(2), max)), packet);
		});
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
