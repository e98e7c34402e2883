package io.membership.cluster.internal.query;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

import io.membership.MemberStatus;
import io.membership.cluster.internal.Refusal;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.members.MemberEntry;
import io.membership.cluster.internal.members.Members;
import io.membership.gossip.Member;
import io.membership.gossip.Memberlist;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.address.AddressRules;
import io.membership.internal.spi.LoopCalls;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.RateLimit;
import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends answers and acks to the sender of a query, directly and, if the query requests
 * it, also through other members in case packets are lost. Relays the replies of other
 * members, and only to members.
 */
public final class Replies {

	private static final Logger logger = LoggerFactory.getLogger(Replies.class);

	/** First memberlist protocol version whose peers are known to relay. */
	private static final int FIRST_PROTOCOL_WITH_RELAY = 5;

	private static final Duration WARN_INTERVAL = Duration.ofMinutes(1);

	private final RateLimit warningRateLimit = new RateLimit(WARN_INTERVAL);

	private final ClusterContext context;

	private final Memberlist memberlist;

	private final Members members;

	private final PendingQueries pendingQueries;

	private final DirectQueries directQueries;

	private final LargeMessages largeMessages;

	private final LoopCalls loopCalls;

	private final Consumer<byte[]> localInbox;

	public Replies(ClusterContext context, Memberlist memberlist, Members members, PendingQueries pendingQueries,
			LargeMessages largeMessages, LoopCalls loopCalls, Consumer<byte[]> localInbox) {
		this.largeMessages = largeMessages;
		this.context = context;
		this.memberlist = memberlist;
		this.members = members;
		this.pendingQueries = pendingQueries;
		this.directQueries = new DirectQueries(context.memory().share(MemoryBudget.Use.CALLS), memberlist.runId());
		this.loopCalls = loopCalls;
		this.localInbox = localInbox;
	}

	/**
	 * Sends an answer or an ack to the sender of a query. Any thread.
	 * @param query the query
	 * @param encoded the answer
	 * @return completes off the event loop when it was sent
	 */
	CompletableFuture<@Nullable Void> send(SerfMessage.Query query, byte[] encoded) {
		// A large query is not repeated once it has arrived, so nothing would recover a
		// lost reply packet. Reply on a link as well.
		return query.isOnStream() ? sendReliable(query, encoded) : sendPacket(query, encoded);
	}

	private CompletableFuture<@Nullable Void> sendPacket(SerfMessage.Query query, byte[] encoded) {
		return deliverToSender(query, encoded, (address) -> {
			this.directQueries.cacheReply(query, encoded);
			CompletableFuture<Void> sent = sendBestEffort(query.sourceNode(), address, encoded);
			sendThroughRelays(query, address, encoded);
			return sent;
		});
	}

	/**
	 * Sends a reply on a link. If that fails before the query's deadline, sends a refusal
	 * in a packet instead. Any thread.
	 * @param request the query, with the time that its sender still waits as the timeout
	 * @param encoded the answer
	 * @return completes off the event loop when it was sent
	 */
	CompletableFuture<@Nullable Void> sendReliable(SerfMessage.Query request, byte[] encoded) {
		SerfMessage.Query query = request.withoutContent();
		MemoryBudget.Share memory = this.context.memory().share(MemoryBudget.Use.ANSWERS);
		long size = (long) encoded.length + IncomingQuery.sizeOf(query);
		return deliverToSender(query, encoded, (address) -> {
			if (!memory.tryReserve(size)) {
				String reason = "no memory for a response of " + encoded.length + " bytes";
				sendPacket(query, refuseForLackOfMemory(query, reason));
				return CompletableFuture
					.failedFuture(new IOException("There is " + reason + "; raise membership.limits.memory"));
			}
			// The sender of the query counts only the first reply of each member.
			CompletableFuture<@Nullable Void> acknowledged = this.largeMessages.send(query.sourceNode(), address,
					query.timeoutNanos(), Long.MAX_VALUE, (left) -> encoded);
			return acknowledged.whenComplete((sent, failure) -> {
				memory.adjustUsed(-size);
				if (failure != null && !(failure instanceof TimeoutException)) {
					sendPacket(query, encodeRefusal(query, "the response could not be sent over TCP: "
							+ SafeText.of(String.valueOf(failure.getMessage()))));
				}
			});
		});
	}

	/**
	 * Returns whether the answer to a direct query can be sent in a packet, which is much
	 * cheaper than opening a link. If the packet is lost, the sender repeats its query
	 * and gets the cached answer. Any thread.
	 */
	boolean fitsDirectReplyPacket(SerfMessage.Query query, byte[] encoded) {
		return query.noBroadcast() && !query.isOnStream() && encoded.length <= this.memberlist.maxBroadcastBytes();
	}

	/**
	 * Returns whether a direct query must run. Otherwise repeats its reply if there is
	 * one, or refuses it. Event loop only.
	 */
	boolean admitDirectQuery(SerfMessage.Query query) {
		DirectQueries.Verdict verdict = this.directQueries.recordQuery(query, this.context.now());
		byte[] reply = switch (verdict) {
			case NEW -> null;
			case DUPLICATE -> this.directQueries.cachedReply(query);
			case OTHER_RUN -> encodeRefusal(query, "it may have restarted since the request was sent");
			case FULL -> refuseForLackOfMemory(query, "it has no memory for more callers");
		};
		if (reply != null) {
			send(query, reply);
		}
		return verdict == DirectQueries.Verdict.NEW;
	}

	private CompletableFuture<@Nullable Void> deliverToSender(SerfMessage.Query query, byte[] encoded,
			Function<InetSocketAddress, CompletableFuture<Void>> transport) {
		return this.loopCalls.call((sent) -> {
			if (this.pendingQueries.contains(query)) {
				this.localInbox.accept(encoded);
				sent.complete(null);
				return;
			}
			InetSocketAddress address = AddressRules.ofWire(query.addr(), query.port());
			if (address == null) {
				sent.fail(reportInvalidAddress(query));
				return;
			}
			transport.apply(address).whenComplete(sent::completeOrFail);
		});
	}

	/**
	 * Logs that an answer is too large and notifies the query's sender. Any thread.
	 * @param query the query
	 * @param reason the size and the limit
	 * @param property the name of the limit below {@code membership.queries}
	 */
	void reportOversizedAnswer(SerfMessage.Query query, String reason, String property) {
		if (this.warningRateLimit.tryAcquire(this.context.now())) {
			logger.warn(
					"The answer to the query '{}' is not sent: {}. Answer with less, or raise "
							+ "membership.queries.{} on both this member and the caller",
					SafeText.of(query.name()), reason, property);
		}
		sendRefusal(query, new Refusal(reason));
	}

	/**
	 * Sends the query's sender the reason for declining, if it supports that.
	 * Thread-safe.
	 */
	void sendRefusal(SerfMessage.Query query, Refusal refusal) {
		if (query.acceptsRefusals()) {
			send(query, encodeRefusal(query, refusal));
		}
	}

	/** Logs that this member lacks memory, and returns the refusal for the sender. */
	private byte[] refuseForLackOfMemory(SerfMessage.Query query, String reason) {
		String advice = reason + "; raise membership.limits.memory";
		if (this.warningRateLimit.tryAcquire(this.context.now())) {
			logger.warn("This member refuses the query '{}': {}", SafeText.of(query.name()), advice);
		}
		return encodeRefusal(query, advice);
	}

	private byte[] encodeRefusal(SerfMessage.Query query, String reason) {
		return encodeRefusal(query, new Refusal(reason));
	}

	private byte[] encodeRefusal(SerfMessage.Query query, Refusal refusal) {
		long flags = SerfMessage.QueryResponse.FLAG_REFUSED
				| (refusal.notRun() ? SerfMessage.QueryResponse.FLAG_NOT_RUN : 0);
		return SerfCodec.encode(new SerfMessage.QueryResponse(query.ltime(), query.id(), this.context.name(), flags,
				refusal.reason().getBytes(StandardCharsets.UTF_8), query.run(), refusal.exceptionClassName()));
	}

	private IOException reportInvalidAddress(SerfMessage.Query query) {
		this.context.dropCounter().accept(GossipDrop.REPLY_REFUSED);
		String why = "The answer to query '" + SafeText.of(query.name()) + "' of '" + SafeText.of(query.sourceNode())
				+ "' is not sent: the address in the query is invalid";
		logger.debug("{}", why);
		return new IOException(why);
	}

	/** Sends a reply over other members as well, unless it is too large. */
	private void sendThroughRelays(SerfMessage.Query query, InetSocketAddress address, byte[] encoded) {
		if (query.relayFactor() > 0 && query.relayFactor() < this.members.size()) {
			byte[] envelope = SerfCodec.encode(new SerfMessage.Relay(address.getAddress().getAddress(),
					address.getPort(), "", query.sourceNode(), encoded));
			if (envelope.length <= this.context.config().queries().responseSizeLimit()) {
				pickRelayMembers(query.relayFactor(), query.sourceNode())
					.forEach((via) -> sendBestEffort(via.name(), via.address(), envelope));
			}
			else {
				logger.debug("The answer to query '{}' is only sent directly: relaying it takes {} bytes",
						SafeText.of(query.name()), envelope.length);
			}
		}
	}

	private List<Member> pickRelayMembers(int count, String asker) {
		List<Member> possible = new ArrayList<>();
		for (MemberEntry entry : this.members.withStatus(MemberStatus.ALIVE)) {
			String name = entry.name();
			if (entry.member().versions().protocolMax() >= FIRST_PROTOCOL_WITH_RELAY
					&& !name.equals(this.context.name()) && !name.equals(asker)) {
				possible.add(entry.member());
			}
		}
		RandomGenerator random = this.context.runtime().random();
		List<Member> chosen = new ArrayList<>();
		while (chosen.size() < count && !possible.isEmpty()) {
			int index = random.nextInt(possible.size());
			chosen.add(possible.get(index));
			possible.set(index, possible.get(possible.size() - 1));
			possible.remove(possible.size() - 1);
		}
		return chosen;
	}

	/** Relays a reply on behalf of another member. Event loop only. */
	public void relay(SerfMessage.Relay relay) throws WireException {
		if (!(SerfCodec.decode(relay.message()) instanceof SerfMessage.QueryResponse)) {
			this.context.dropCounter().accept(GossipDrop.REPLY_REFUSED);
			return;
		}
		InetSocketAddress address = AddressRules.ofWire(relay.destAddr(), relay.destPort());
		InetSocketAddress own = this.memberlist.localMember().address();
		if (own.equals(address)) {
			this.localInbox.accept(relay.message());
		}
		else if (address != null && isMember(relay.destName(), address)) {
			sendBestEffort(relay.destName(), address, relay.message());
		}
		else {
			this.context.dropCounter().accept(GossipDrop.REPLY_REFUSED);
		}
	}

	private boolean isMember(String name, InetSocketAddress address) {
		// Older Serf agents do not include the destination's name.
		if (name.isEmpty()) {
			return this.members.all().stream().anyMatch((entry) -> entry.address().equals(address));
		}
		MemberEntry entry = this.members.get(name);
		return entry != null && entry.address().equals(address);
	}

	private CompletableFuture<Void> sendBestEffort(String name, InetSocketAddress address, byte[] encoded) {
		Member member = this.memberlist.gossipMember(name).orElse(null);
		return (member != null && member.address().equals(address)) ? this.memberlist.sendBestEffort(member, encoded)
				: this.memberlist.sendBestEffort(address, encoded);
	}

}
