package io.membership.gossip.internal.sync;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.membership.Addresses;
import io.membership.gossip.Diagnosis;
import io.membership.gossip.internal.Exposure;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.address.AddressRules;
import io.membership.gossip.internal.advice.ForeignAgents;
import io.membership.gossip.internal.advice.RefusalAdvice;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.delegate.DelegateDispatcher;
import io.membership.gossip.internal.send.Pinger;
import io.membership.gossip.internal.send.Streams;
import io.membership.gossip.internal.state.LocalMember;
import io.membership.gossip.internal.table.LostMembers;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.spi.Cancellable;
import io.membership.internal.spi.LruMap;
import io.membership.internal.spi.SafeText;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges the full state with one address in order to join, and records the outcome in
 * the {@link JoinEvidence}. An address that is only remembered as that of a member is
 * joined only if that member is still there, because it may have been reassigned to a
 * node of another cluster. Confined to the event loop.
 */
public final class Joiner {

	/** Receives the outcomes of the exchanges of one attempt, on the event loop. */
	interface Listener {

		void onExchangeSucceeded(InetSocketAddress address, PushPull.MergeResult merged);

		void onExchangeFailed(InetSocketAddress address, String reason, boolean addressReused);

	}

	/** The expected name for a seed address, where a node of any name is accepted. */
	static final String ANY_NODE_NAME = "";

	private static final Logger logger = LoggerFactory.getLogger(Joiner.class);

	/** Maximum number of open exchanges of one run. */
	static final int MAX_CONCURRENCY = 512;

	/** Each open exchange holds a copy of the member table; this limits their entries. */
	private static final int MAX_MEMBER_ENTRIES_IN_FLIGHT = 32_768;

	/** Addresses whose last attempt is remembered. */
	private static final int MAX_REMEMBERED_ATTEMPTS = 2 * MAX_CONCURRENCY;

	/** Above this many open exchanges, none is repeated before it has ended. */
	private static final int MAX_EXCHANGES_FOR_OVERLAP = 64;

	private static final Duration DELEGATE_TIMEOUT = Duration.ofMinutes(1);

	private final NodeContext context;

	private final MemberTable table;

	private final PushPull pushPull;

	private final LostMembers lostMembers;

	private final OpenJoins openJoins;

	private final LocalMember self;

	private final Map<InetSocketAddress, Diagnosis.Attempt> lastAttemptByAddress = new LruMap<>(
			MAX_REMEMBERED_ATTEMPTS);

	private final DelegateDispatcher delegates;

	private final JoinEvidence evidence;

	private final Pinger pinger;

	private final Streams streams;

	private final SeedAliases aliases;

	private final List<Exchange> openExchanges = new ArrayList<>();

	public Joiner(NodeContext context, MemberTable table, PushPull pushPull, LostMembers lostMembers,
			OpenJoins openJoins, LocalMember self, DelegateDispatcher delegates, JoinEvidence evidence, Pinger pinger,
			Streams streams, SeedAliases aliases) {
		this.context = context;
		this.table = table;
		this.pushPull = pushPull;
		this.lostMembers = lostMembers;
		this.openJoins = openJoins;
		this.self = self;
		this.delegates = delegates;
		this.evidence = evidence;
		this.pinger = pinger;
		this.streams = streams;
		this.aliases = aliases;
	}

	/** Continues on the event loop when the delegates are done, or after a minute. */
	void awaitDelegates(CompletableFuture<?> handled, Runnable then) {
		if (handled.isDone()) {
			then.run();
			return;
		}
		CompletableFuture<?> ended = handled.copy();
		Cancellable timer = this.context.runtime().schedule(DELEGATE_TIMEOUT.toNanos(), () -> {
			if (ended.complete(null)) {
				logger.warn("A join has not finished within a minute, so the application continues without the "
						+ "cluster's state or members. Take a thread dump to see where a delegate is blocked");
			}
		});
		ended.thenRun(() -> this.context.runtime().execute(() -> {
			timer.cancel();
			then.run();
		}));
	}

	boolean mergesState() {
		return this.delegates.mergesState();
	}

	/** Returns whether an attempt waits for an application's state, on either side. */
	@SuppressWarnings("ReferenceEquality")
	boolean awaitsStateFor(Listener listener) {
		return mergesState() && this.openExchanges.stream()
			.anyMatch((exchange) -> exchange.listener == listener && !exchange.connecting);
	}

	/** Returns whether another exchange with an address would only add load. */
	boolean isBusyWith(InetSocketAddress address) {
		boolean many = this.openExchanges.size() > MAX_EXCHANGES_FOR_OVERLAP;
		return this.openExchanges.stream()
			.anyMatch((exchange) -> exchange.address.equals(address) && (many || !exchange.connecting));
	}

	/**
	 * Pings an address whose state is missing, because only an ack tells a member from a
	 * proxy or an unused address. Either protocol may be blocked, and a member that is
	 * out of connections still answers packets. If this member's own slow delegate has
	 * kept the join from connecting, the TCP ping provides the evidence instead.
	 */
	void ping(InetSocketAddress address) {
		this.pinger.pingWithoutReplyAddress(address, () -> this.evidence.onPingAnswered(address),
				() -> this.evidence.onPingMissed(address));
		boolean awaitsLocalState = this.openExchanges.stream()
			.anyMatch((exchange) -> exchange.address.equals(address) && !exchange.connecting && !exchange.connected);
		if (awaitsLocalState || this.evidence.hasConnected(address)) {
			this.streams.exchange(address, this.pinger.newPing(0, ""), this.context.config().transport().tcpTimeout(),
					Streams.ReplyHandler.of((reply) -> this.evidence.onPingAnswered(address), (cause) -> {
						if (RefusalAdvice.isMismatch(cause)) {
							this.evidence.onFailed(address, true, cause);
						}
					}));
		}
	}

	boolean isClosed() {
		return this.openJoins.isClosed();
	}

	int maxConcurrency() {
		return Math.min(MAX_CONCURRENCY, MAX_MEMBER_ENTRIES_IN_FLIGHT / Math.max(1, this.table.size()));
	}

	void scheduleFollowUpPushPull() {
		this.pushPull.scheduleFollowUpExchange();
	}

	/** Returns the last attempt to join through an address, if it is remembered. */
	public Diagnosis.@Nullable Attempt lastAttempt(InetSocketAddress address) {
		return this.lastAttemptByAddress.get(address);
	}

	/** Describes what a successful exchange with a seed has achieved, for the log. */
	String joinLogMessagePrefix(InetSocketAddress seed) {
		NodeRecord self = this.table.get(this.context.name());
		if (self != null && self.latestConflict() != null) {
			return "Reached a cluster that knows a member of the same name at another address,";
		}
		for (NodeRecord node : this.table.all()) {
			String agent = node.isAt(seed) ? ForeignAgents.describe(node.state()) : null;
			if (agent != null) {
				return "Reached " + agent + ", which may still refuse this member,";
			}
		}
		return "Joined the cluster";
	}

	/**
	 * Exchanges the full state with the node at an address.
	 * @param name the name that the node must have, or {@link #ANY_NODE_NAME}
	 */
	void verifyNameAndJoin(InetSocketAddress address, String name, Listener listener) {
		if (Exposure.isConfined(this.context.config()) && !address.getAddress().isLoopbackAddress()) {
			listener.onExchangeFailed(address,
					"this member has no encryption key or TLS, so it stays on the loopback interface. "
							+ Exposure.ADVICE,
					false);
			return;
		}
		Exchange exchange = new Exchange(address, listener);
		this.openExchanges.add(exchange);
		this.evidence.onAttempt(address, name);
		if (name.equals(ANY_NODE_NAME)) {
			this.pushPull.exchange(address, true, exchange);
			return;
		}
		exchange.onConnecting();
		this.pushPull.fetchRemoteState(address, Streams.ReplyHandler.of((reply) -> {
			if (!(reply instanceof Message.PushPull state)) {
				exchange.onFailure(new IOException("expected a push/pull reply, got " + reply.type()));
			}
			else if (state.nodes()
				.stream()
				.anyMatch((node) -> node.name().equals(name) && StateMerger.isPresent(node)
						&& address.equals(AddressRules.ofWire(node.addr(), node.port())))) {
				exchange.connecting = false;
				this.pushPull.exchange(address, true, exchange);
			}
			else {
				exchange.close();
				onAddressReused(address, name, listener);
			}
		}, exchange::onFailure));
	}

	private void onAddressReused(InetSocketAddress address, String name, Listener listener) {
		String text = Addresses.format(address);
		this.evidence.onAnswered(address);
		this.lostMembers.forget(name);
		this.context.metrics().increment(GossipDrop.ADDRESS_REUSED);
		logger.info("Another node now has the address {} of member {}; it is joined only if the seeds lead to it", text,
				SafeText.of(name));
		listener.onExchangeFailed(address, "member " + SafeText.of(name) + " is no longer at this address", true);
	}

	private void onJoinFailed(InetSocketAddress address, IOException cause, Listener listener) {
		String text = Addresses.format(address);
		String error = RefusalAdvice.explain(cause, text, this.context.config());
		recordAttempt(address, error);
		logger.debug("Join failed at {}: {}", text, SafeText.describe(cause));
		listener.onExchangeFailed(address, error, false);
	}

	private void recordAttempt(InetSocketAddress address, @Nullable String error) {
		this.lastAttemptByAddress.put(address, new Diagnosis.Attempt(this.context.runtime().wallClock(), error));
	}

	/** The exchange of one attempt with one address. */
	private final class Exchange implements PushPull.ExchangeListener {

		private final InetSocketAddress address;

		private final Listener listener;

		private boolean connecting;

		/** Whether the host has accepted the connection, even if TLS then stalls. */
		private boolean accepted;

		private boolean connected;

		Exchange(InetSocketAddress address, Listener listener) {
			this.address = address;
			this.listener = listener;
		}

		@Override
		public void onConnecting() {
			this.connecting = true;
		}

		@Override
		public void onHandshaking() {
			this.accepted = true;
			Joiner.this.evidence.onConnected(this.address);
		}

		@Override
		public boolean onConnected() {
			this.connecting = false;
			this.connected = Joiner.this.openJoins.tryBeginJoin();
			Joiner.this.evidence.onConnected(this.address);
			return this.connected;
		}

		@Override
		public void onSuccess(PushPull.MergeResult merged) {
			recordAttempt(this.address, null);
			Joiner.this.evidence.onAnswered(this.address);
			Joiner.this.aliases.onJoined(this.address);
			merged.handled().thenAccept((succeeded) -> {
				if (!succeeded) {
					Joiner.this.context.runtime().execute(() -> Joiner.this.evidence.onMergeFailed(this.address));
				}
			});
			if (merged.foundNewMembers() || merged.livenessDiffers()) {
				Joiner.this.self.reannounce();
			}
			close();
			this.listener.onExchangeSucceeded(this.address, merged);
		}

		@Override
		public void onFailure(IOException cause) {
			Joiner.this.evidence.onFailed(this.address, this.accepted || this.connected, cause);
			close();
			onJoinFailed(this.address, cause, this.listener);
		}

		void close() {
			Joiner.this.openExchanges.remove(this);
			if (this.connected) {
				this.connected = false;
				Joiner.this.openJoins.endJoin();
			}
		}

	}

}
