package io.membership.cluster.internal.query;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

import io.membership.MemberStatus;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.PendingQuery;
import io.membership.cluster.QueryLimits;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.internal.base.Broadcasts;
import io.membership.cluster.internal.base.Clocks;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.config.DefaultQueryRequest;
import io.membership.cluster.internal.members.MemberEntry;
import io.membership.cluster.internal.members.Members;
import io.membership.gossip.Member;
import io.membership.gossip.Memberlist;
import io.membership.internal.spi.Cancellable;
import io.membership.internal.spi.LoopCalls;
import io.membership.internal.spi.MessageTooLargeException;
import io.membership.internal.spi.RateLimit;
import io.membership.internal.spi.SafeText;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.internal.wire.WireBytes;
import org.jspecify.annotations.Nullable;

/**
 * Sends the queries of this member. A query for one member goes to that member alone; all
 * others are broadcast like user events, with a separate Lamport clock.
 */
public final class QuerySender {

	private static final int FIRST_PROTOCOL_WITH_QUERIES = 4;

	private static final long ID_BOUND = 1L << 31;

	/**
	 * The gossip interval divided by this is the delay before a direct query is first
	 * retransmitted.
	 */
	private static final int GOSSIP_TO_RETRANSMIT_INTERVAL_RATIO = 4;

	/** Limits retransmissions to 4,000 a second, or they would multiply an overload. */
	private static final long RETRANSMIT_NANOS_PER_QUERY = 250_000;

	private final OpenCalls openCalls;

	private final QueryThrottle throttle;

	private final RateLimit warningLimit = new RateLimit(Duration.ofMinutes(1));

	private final ClusterContext context;

	private final Clocks clocks;

	private final Memberlist memberlist;

	private final Members members;

	private final Broadcasts broadcasts;

	private final PendingQueries pendingQueries;

	private final QueryReceiver receiver;

	private final LoopCalls loopCalls;

	private final LargeMessages largeMessages;

	private final ToLongFunction<String> runIdLookup;

	/**
	 * Numbers the queries. It starts at random, because Serf agents identify a query by
	 * its ID and Lamport time alone.
	 */
	private long sequence = -1;

	public QuerySender(ClusterContext context, Clocks clocks, Memberlist memberlist, Members members,
			Broadcasts broadcasts, PendingQueries pendingQueries, QueryReceiver receiver, LoopCalls loopCalls,
			LargeMessages largeMessages, ToLongFunction<String> runIdLookup) {
		this.largeMessages = largeMessages;
		this.runIdLookup = runIdLookup;
		this.context = context;
		this.clocks = clocks;
		this.memberlist = memberlist;
		this.members = members;
		this.broadcasts = broadcasts;
		this.pendingQueries = pendingQueries;
		this.receiver = receiver;
		this.loopCalls = loopCalls;
		this.openCalls = new OpenCalls(context.memory().limit());
		this.throttle = new QueryThrottle(context, broadcasts.queries());
	}

	/** Returns the timeout for the current size of the cluster. Any thread. */
	public static Duration defaultTimeout(ClusterConfig config, Memberlist memberlist) {
		int scale = (int) Math.ceil(Math.log10(Math.max(1, presentCount(memberlist)) + 1.0));
		return config.memberlist()
			.gossip()
			.interval()
			.multipliedBy((long) config.queries().timeoutMultiplier() * scale);
	}

	private static int presentCount(Memberlist memberlist) {
		return memberlist.count(MemberStatus.ALIVE) + memberlist.count(MemberStatus.SUSPECT);
	}

	/**
	 * Sends a query. An invalid or rejected one has failed when this method returns. Any
	 * thread.
	 * @param awaitedMembers the members whose replies or departures end a broadcast
	 * query; {@code null} to let it run until its timeout
	 */
	public PendingQuery sendQuery(QueryRequest request, QueryListener listener, @Nullable Set<String> awaitedMembers) {
		Duration wanted = request.timeout();
		Duration timeout = (wanted != null && !wanted.isZero())
				? Collections.min(List.of(wanted, IncomingQuery.MAX_TIMEOUT))
				: defaultTimeout(this.context.config(), this.memberlist);
		try {
			int protocol = this.context.config().protocolVersion();
			if (protocol < FIRST_PROTOCOL_WITH_QUERIES) {
				throw new IllegalStateException("Queries need Serf protocol " + FIRST_PROTOCOL_WITH_QUERIES
						+ " or higher, but membership.versions.serf is " + protocol
						+ ". Raise it, or remove the property");
			}
			if (request.relayFactor() < 0 || request.relayFactor() > 255 || timeout.isNegative()) {
				throw new IllegalArgumentException(
						"A query must have a relay factor from 0 to 255 and a timeout that is not negative");
			}
			List<byte[]> filters = QueryFilters.encode(request);
			SerfMessage.Query draft = createMessage(request, ID_BOUND - 1, filters, flagsFor(request), timeout,
					request.isDirect() ? SerfMessage.Query.NO_RUN : 0)
				.withoutTrace();
			long flags = draft.flags() | (needsStreamOrThrowIfTooLarge(draft) ? SerfMessage.Query.FLAG_ON_STREAM : 0);
			OutgoingQuery query = new OutgoingQuery(request, listener, awaitedMembers, this.loopCalls, this.context,
					() -> this.warningLimit.tryAcquire(this.context.now()),
					(cancelled) -> this.context.runtime().execute(() -> this.pendingQueries.close(cancelled)));
			admit(query, IncomingQuery.sizeOf(draft), () -> {
				long toRun = request.isDirect() ? this.runIdLookup.applyAsLong(request.nodes().get(0)) : 0;
				registerAndTransmit(query,
						createMessage(request, nextSequenceNumber(), filters, flags, timeout, toRun));
			});
			return query;
		}
		catch (IllegalArgumentException | IllegalStateException | RejectedExecutionException ex) {
			return new RefusedQuery(ex);
		}
	}

	/**
	 * Has the event loop send a query.
	 * @throws RejectedExecutionException if too many are open
	 */
	private void admit(OutgoingQuery query, int bytes, Runnable send) {
		try {
			if (query.request().isDirect()) {
				String member = query.request().nodes().get(0);
				this.openCalls.open(member, bytes);
				query.whenClosed(() -> this.openCalls.close(member, bytes));
			}
			else if (!query.request().name().startsWith(DefaultQueryRequest.INTERNAL_PREFIX)) {
				// An application's burst must not delay key requests or a name conflict.
				this.throttle.submit(presentCount(this.memberlist), bytes, query.delivered(), send);
				return;
			}
			this.context.runtime().execute(send);
		}
		catch (RejectedExecutionException ex) {
			query.reject(ex);
			throw ex;
		}
	}

	/**
	 * Returns whether a direct query is too large for a packet.
	 * @throws IllegalArgumentException if the query cannot be sent at all
	 */
	private boolean needsStreamOrThrowIfTooLarge(SerfMessage.Query message) {
		QueryLimits limits = this.context.config().queries();
		int packetBytes = this.context.config().memberlist().gossip().udpBufferSize();
		byte[] payload = WireBytes.orEmpty(message.payload());
		// A payload that no packet can carry stands in for its encoding, whose copies
		// could exhaust the heap.
		byte[] encoded = (payload.length > Math.max(packetBytes, limits.sizeLimit())) ? payload
				: SerfCodec.encode(message);
		if (fitsInPacket(message, encoded)) {
			return false;
		}
		if (message.noBroadcast()) {
			if (payload.length > limits.streamResponseSizeLimit()) {
				throw new IllegalArgumentException("The query '" + SafeText.of(message.name()) + "' has "
						+ payload.length + " bytes, which exceeds the limit of " + limits.streamResponseSizeLimit()
						+ " bytes. Send less, or raise membership.queries.stream-response-size-limit on all members");
			}
			return true;
		}
		if (encoded.length > limits.sizeLimit()) {
			throw new MessageTooLargeException("query exceeds limit of " + limits.sizeLimit() + " bytes", "'"
					+ SafeText.of(message.name()) + "' has " + encoded.length
					+ " bytes when encoded. Send less, ask one member at a time, or raise membership.queries.size-limit");
		}
		this.broadcasts.queries().requireFitsInPacket(encoded, packetBytes);
		return false;
	}

	/**
	 * Returns whether a query can be sent in a packet. The configured size limit only
	 * protects gossip, so it does not apply to a direct query.
	 */
	private boolean fitsInPacket(SerfMessage.Query message, byte[] encoded) {
		return (message.noBroadcast() || encoded.length <= this.context.config().queries().sizeLimit())
				&& this.broadcasts.queries().fitsInPacket(encoded);
	}

	private long nextSequenceNumber() {
		this.sequence = (this.sequence < 0) ? this.context.runtime().random().nextLong(ID_BOUND / 2)
				: this.sequence + 1;
		return this.sequence;
	}

	private SerfMessage.Query createMessage(QueryRequest request, long number, List<byte[]> filters, long flags,
			Duration timeout, long toRun) {
		InetSocketAddress own = this.memberlist.localMember().address();
		// The recipient would take a reused ID from the same run for a duplicate, so send
		// a different run ID each time the IDs wrap around.
		long run = request.isDirect() ? this.memberlist.runId() + number / ID_BOUND : 0;
		return new SerfMessage.Query(this.clocks.query().time(), number % ID_BOUND, own.getAddress().getAddress(),
				own.getPort(), this.context.name(), filters, flags, request.relayFactor(), timeout.toNanos(),
				request.name(), DefaultQueryRequest.payloadWithoutCopy(request),
				Objects.requireNonNullElse(request.traceParent(), ""), run, toRun);
	}

	private long flagsFor(QueryRequest request) {
		boolean streams = this.context.config().queries().streamResponseSizeLimit() > 0;
		return SerfMessage.Query.FLAG_REFUSALS | (streams ? SerfMessage.Query.FLAG_STREAMS : 0)
				| (request.ack() ? SerfMessage.Query.FLAG_ACK : 0)
				| (request.isDirect() ? SerfMessage.Query.FLAG_NO_BROADCAST : 0);
	}

	private void registerAndTransmit(OutgoingQuery query, SerfMessage.Query message) {
		// A query for a link is encoded later, when its turn comes.
		byte[] traced = message.isOnStream() ? new byte[0] : SerfCodec.encode(message);
		byte[] encoded = (message.isOnStream() || fitsInPacket(message, traced)) ? traced
				: SerfCodec.encode(message.withoutTrace());
		long id = message.id();
		query.prepareForSend(message, this.members.presentCount());
		this.pendingQueries.add(query);
		query.markSent();
		query.whenClosed(this.context.runtime().schedule(message.timeoutNanos(), () -> closeQuery(id))::cancel);
		if (!query.request().isDirect()) {
			CompletableFuture<@Nullable Void> delivered = query.delivered();
			this.broadcasts.queries()
				.originate(encoded, () -> delivered.complete(null), () -> this.pendingQueries.get(id) == null);
			this.receiver.processIfNew(message, 0);
			closeWhenAwaitedMembersAreGone(id);
		}
		else if (query.request().nodes().contains(this.context.name())) {
			this.receiver.processIfNew(message, 0);
		}
		else {
			sendDirect(query, message, encoded);
		}
	}

	/**
	 * Stops waiting for the members that are gone, and ends the query if none remains.
	 * Repeats until the query ends.
	 */
	private void closeWhenAwaitedMembersAreGone(long id) {
		OutgoingQuery query = this.pendingQueries.get(id);
		if (query == null) {
			return;
		}
		query.awaitedMembers().stream().filter((name) -> findRecipient(name) == null).forEach(query::stopWaitingFor);
		if (query.isComplete()) {
			this.pendingQueries.close(query);
		}
		else if (!query.awaitedMembers().isEmpty()) {
			this.context.schedule(this.context.config().memberlist().gossip().interval(),
					() -> closeWhenAwaitedMembersAreGone(id));
		}
	}

	private void sendDirect(OutgoingQuery query, SerfMessage.Query message, byte[] encoded) {
		Member target = findRecipient(query.request().nodes().get(0));
		if (target == null) {
			this.pendingQueries.close(query);
			return;
		}
		long delay = this.context.config().memberlist().gossip().interval().toNanos()
				/ GOSSIP_TO_RETRANSMIT_INTERVAL_RATIO;
		// A retransmission must not run the query a second time. That could happen if the
		// recipient has forgotten this sender after a long delay, or if its run ID is
		// unknown and it has restarted.
		long repeatNanos = message.isForSpecificRun() ? DirectQueries.MAX_QUERY_START_DELAY.toNanos() : 0;
		if (message.isOnStream()) {
			// Send only the remaining timeout. Otherwise, the time spent waiting for the
			// link would extend the recipient's deadline.
			CompletableFuture<@Nullable Void> sent = this.largeMessages.send(target.name(), target.address(),
					message.timeoutNanos(), repeatNanos, (left) -> SerfCodec.encode(message.withTimeout(left)));
			query.whenClosed(() -> sent.complete(null));
			sent.whenComplete((nothing, failure) -> {
				// Ignore a timeout, because the deadline timer closes the query.
				if (failure != null && !(failure instanceof TimeoutException)) {
					query.fail(failure);
					this.pendingQueries.close(query);
				}
			});
			query.whenClosed(scheduleRetransmission(query.id(), delay, null)::cancel);
			return;
		}
		this.memberlist.sendBestEffort(target, encoded);
		// After startBy, retransmissions only ask for the cached reply.
		long startBy = this.context.now() + repeatNanos;
		Supplier<byte[]> packet = () -> (this.context.now() - startBy < 0) ? encoded
				: SerfCodec.encode(message.asReplyOnlyRetransmission());
		// Cancel the timer, or each answered call would wake the event loop once more.
		query.whenClosed(scheduleRetransmission(query.id(), delay, packet)::cancel);
	}

	/**
	 * Repeats the packet of a direct query, if it has one, at growing intervals. Ends the
	 * query when its member is gone.
	 */
	private Cancellable scheduleRetransmission(long id, long delayNanos, @Nullable Supplier<byte[]> packet) {
		long nanos = Math.max(delayNanos, this.pendingQueries.size() * RETRANSMIT_NANOS_PER_QUERY);
		return this.context.runtime().schedule(nanos, () -> {
			OutgoingQuery query = this.pendingQueries.get(id);
			Member target = (query != null) ? findRecipient(query.request().nodes().get(0)) : null;
			if (target == null) {
				closeQuery(id);
				return;
			}
			if (packet != null) {
				this.memberlist.sendBestEffort(target, packet.get());
			}
			long max = this.context.config().memberlist().probe().timeout().toNanos();
			scheduleRetransmission(id, Math.min(2 * delayNanos, max), packet);
		});
	}

	/**
	 * Returns a recipient of a query, or {@code null} if it is gone. A member that has
	 * just left is still returned, because it answers while its leave propagates.
	 */
	private @Nullable Member findRecipient(String name) {
		MemberEntry entry = this.members.get(name);
		boolean answers = entry != null && (entry.isPresent() || (entry.hasLeft() && this.context.now()
				- entry.status().departedAtNanos() < this.context.config().leave().propagateDelay().toNanos()));
		return (entry != null && answers) ? entry.member() : null;
	}

	private void closeQuery(long id) {
		OutgoingQuery query = this.pendingQueries.get(id);
		if (query != null) {
			this.pendingQueries.close(query);
		}
	}

}
