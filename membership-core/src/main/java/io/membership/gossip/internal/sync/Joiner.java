package io.membership.gossip.internal.sync;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.Addresses;
import io.membership.gossip.Diagnosis;
import io.membership.gossip.JoinResult;
import io.membership.gossip.internal.Exposure;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.JoinAddress;
import io.membership.gossip.internal.address.AddressRules;
import io.membership.gossip.internal.address.LocalAddress;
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
 * Joins through addresses: resolves each to all its IP addresses, and exchanges the full
 * state with them, paced by a {@link JoinRun}. An address that is only remembered as that
 * of a member is joined only if that member is still there, because it may have been
 * reassigned to a node of another cluster. Confined to the event loop.
 */
public final class Joiner {

	/** The expected name for a seed address, where a node of any name is accepted. */
	static final String ANY_NODE_NAME = "";

	private static final Logger logger = LoggerFactory.getLogger(Joiner.class);

	/** Maximum number of open exchanges of one run. */
	static final int MAX_CONCURRENCY = 512;

	/** Each open exchange holds a copy of the member table; this limits their entries. */
	private static final int MAX_MEMBER_ENTRIES_IN_FLIGHT = 32_768;

	private static final int MAX_LOGGED_FAILURES = 5;

	/** Addresses whose last attempt is remembered. */
	private static final int MAX_REMEMBERED_ATTEMPTS = 2 * MAX_CONCURRENCY;

	/** Above this many open exchanges, none is repeated before it has ended. */
	private static final int MAX_EXCHANGES_FOR_OVERLAP = 64;

	private static final Duration DELEGATE_TIMEOUT = Duration.ofMinutes(1);

	private final NodeContext context;

	private final LocalAddress localAddress;

	private final MemberTable table;

	private final SeedResolver resolver;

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

	private final List<Exchange> openExchanges = new ArrayList<>();

	public Joiner(NodeContext context, LocalAddress localAddress, MemberTable table, SeedResolver resolver,
			PushPull pushPull, LostMembers lostMembers, OpenJoins openJoins, LocalMember self,
			DelegateDispatcher delegates, JoinEvidence evidence, Pinger pinger, Streams streams) {
		this.context = context;
		this.localAddress = localAddress;
		this.table = table;
		this.resolver = resolver;
		this.pushPull = pushPull;
		this.lostMembers = lostMembers;
		this.openJoins = openJoins;
		this.self = self;
		this.delegates = delegates;
		this.evidence = evidence;
		this.pinger = pinger;
		this.streams = streams;
	}

	/**
	 * Joins through addresses in their configured form.
	 * @param addresses see {@link JoinAddress}
	 * @param awaitDelegates whether the result waits until the delegates have handled it
	 * @param done receives the result on the event loop
	 */
	public void join(Collection<String> addresses, boolean awaitDelegates, Consumer<JoinResult> done) {
		newJoinRun(Integer.MAX_VALUE, (address) -> true, (attempt) -> {
			Runnable report = () -> done.accept(attempt.handled().getNow(attempt.result()));
			if (awaitDelegates) {
				awaitDelegates(attempt.handled(), report);
			}
			else {
				report.run();
			}
		}).addSeeds(addresses).finishAddingTargets();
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

	JoinRun newJoinRun(int enough, Predicate<InetSocketAddress> wanted, Consumer<Attempt> done) {
		return new JoinRun(this, this.context, enough, wanted, done);
	}

	/** Returns whether a run waits for an application's state, on either side. */
	boolean awaitsStateFor(JoinRun run) {
		return mergesState()
				&& this.openExchanges.stream().anyMatch((exchange) -> exchange.run == run && !exchange.connecting);
	}

	/** Returns whether another exchange with an address would only add load. */
	boolean isBusyWith(InetSocketAddress address) {
		boolean many = this.openExchanges.size() > MAX_EXCHANGES_FOR_OVERLAP;
		return this.openExchanges.stream()
			.anyMatch((exchange) -> exchange.address.equals(address) && (many || !exchange.connecting));
	}

	/**
	 * Returns the seeds that have not been contacted, because the local state is slow.
	 */
	Stream<InetSocketAddress> seedsAwaitingLocalState() {
		return this.openExchanges.stream()
			.filter((exchange) -> exchange.seed && !exchange.connecting && !exchange.connected)
			.map((exchange) -> exchange.address);
	}

	/** Completes with whether a member answers a ping at any of the addresses. */
	CompletableFuture<Boolean> pingAny(List<InetSocketAddress> addresses, Duration timeout) {
		CompletableFuture<Boolean> answered = new CompletableFuture<>();
		Set<InetSocketAddress> open = new HashSet<>(addresses);
		for (InetSocketAddress address : addresses) {
			ping(address, timeout, () -> answered.complete(true), () -> {
				open.remove(address);
				if (open.isEmpty()) {
					answered.complete(false);
				}
			});
		}
		return addresses.isEmpty() ? CompletableFuture.completedFuture(false) : answered;
	}

	private void ping(InetSocketAddress address, Duration timeout, Runnable answered, Runnable failed) {
		// Decide now, because the join may get its local state during the ping.
		boolean seed = seedsAwaitingLocalState().anyMatch(address::equals);
		this.streams.exchange(address, this.pinger.newPing(0, ""), timeout,
				Streams.ReplyHandler.of((reply) -> answered.run(), (cause) -> {
					if (seed && RefusalAdvice.isMismatch(cause)) {
						this.evidence.onFailed(address, true, true, cause);
					}
					if (this.evidence.owesState(address)) {
						// A member that is out of connections still answers packets.
						this.pinger.pingWithoutReplyAddress(address, answered, failed);
					}
					else {
						failed.run();
					}
				}));
	}

	/**
	 * Resolves seeds off the event loop.
	 * @param results called on the event loop, once for all IP addresses and once for
	 * each host name; the lookups omit this member's own addresses
	 */
	void resolveSeeds(List<String> seeds, Consumer<List<SeedResolver.Lookup>> results) {
		Map<Boolean, List<String>> byKind = seeds.stream().collect(Collectors.partitioningBy(JoinAddress::isHostName));
		List<List<String>> batches = new ArrayList<>();
		batches.add(byKind.getOrDefault(false, List.of()));
		byKind.getOrDefault(true, List.of()).forEach((name) -> batches.add(List.of(name)));
		batches.removeIf(List::isEmpty);
		for (List<String> batch : batches) {
			this.resolver.resolveAll(batch).thenAcceptAsync((lookups) -> {
				List<SeedResolver.Lookup> others = lookups.stream().map(this::withoutSelf).toList();
				this.context.runtime().execute(() -> results.accept(others));
			}, this.context.runtime().blockingExecutor());
		}
	}

	private SeedResolver.Lookup withoutSelf(SeedResolver.Lookup lookup) {
		return new SeedResolver.Lookup(lookup.seed(),
				lookup.addresses().stream().filter((address) -> !this.localAddress.isOwnAddress(address)).toList(),
				lookup.error(), lookup.failure());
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
	void verifyNameAndJoin(InetSocketAddress address, String name, JoinRun run) {
		if (Exposure.isConfined(this.context.config()) && !address.getAddress().isLoopbackAddress()) {
			run.onExchangeFailed(address,
					"this member has no encryption key or TLS, so it stays on the loopback interface. "
							+ Exposure.ADVICE,
					false);
			return;
		}
		Exchange exchange = new Exchange(address, name.equals(ANY_NODE_NAME), run);
		this.openExchanges.add(exchange);
		this.evidence.onAttempt(address);
		if (exchange.seed) {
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
				onAddressReused(address, name, run);
			}
		}, exchange::onFailure));
	}

	private void onAddressReused(InetSocketAddress address, String name, JoinRun run) {
		String text = Addresses.format(address);
		this.evidence.onAnswered(address);
		this.lostMembers.forget(name);
		this.context.metrics().increment(GossipDrop.ADDRESS_REUSED);
		logger.info("Another node now has the address {} of member {}; it is joined only if the seeds lead to it", text,
				SafeText.of(name));
		run.onExchangeFailed(address, "member " + SafeText.of(name) + " is no longer at this address", true);
	}

	private void onJoinFailed(InetSocketAddress address, IOException cause, JoinRun run) {
		String text = Addresses.format(address);
		String error = RefusalAdvice.explain(cause, text, this.context.config());
		recordAttempt(address, error);
		logger.debug("Join failed at {}: {}", text, SafeText.describe(cause));
		run.onExchangeFailed(address, error, false);
	}

	private void recordAttempt(InetSocketAddress address, @Nullable String error) {
		this.lastAttemptByAddress.put(address, new Diagnosis.Attempt(this.context.runtime().wallClock(), error));
	}

	/** The exchange of one run with one address. */
	private final class Exchange implements PushPull.ExchangeListener {

		private final InetSocketAddress address;

		private final boolean seed;

		private final JoinRun run;

		private boolean connecting;

		private boolean connected;

		Exchange(InetSocketAddress address, boolean seed, JoinRun run) {
			this.address = address;
			this.seed = seed;
			this.run = run;
		}

		@Override
		public void onConnecting() {
			this.connecting = true;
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
			merged.handled().thenAccept((succeeded) -> {
				if (!succeeded) {
					Joiner.this.context.runtime().execute(() -> Joiner.this.evidence.onMergeFailed(this.address));
				}
			});
			if (merged.foundNewMembers() || merged.livenessDiffers()) {
				Joiner.this.self.reannounce();
			}
			close();
			this.run.onExchangeSucceeded(this.address, merged);
		}

		@Override
		public void onFailure(IOException cause) {
			Joiner.this.evidence.onFailed(this.address, this.seed, this.connected, cause);
			if (Streams.isConnectionRefused(cause)) {
				this.run.onPortClosed(this.address);
			}
			close();
			onJoinFailed(this.address, cause, this.run);
		}

		void close() {
			Joiner.this.openExchanges.remove(this);
			if (this.connected) {
				this.connected = false;
				Joiner.this.openJoins.endJoin();
			}
		}

	}

	/**
	 * Outcome of a join attempt.
	 *
	 * @param result the result; this member's own addresses are not in it
	 * @param resolvedSeeds the addresses to which the seeds resolved, without this
	 * member's own
	 * @param firstReachedAddress the first address that was reached, or {@code null}
	 * @param foundNewMembers whether it discovered new live members
	 * @param foundReusedAddress whether it found another node at the address of a member
	 * @param handled completes on any thread when the delegates have handled what it has
	 * brought, with a result in which a state that was not merged is a failure
	 * @param onlyClosedLoopbackPorts whether all of its addresses, if any, are known and
	 * are closed ports of this machine
	 */
	public record Attempt(JoinResult result, Set<InetSocketAddress> resolvedSeeds,
			@Nullable InetSocketAddress firstReachedAddress, boolean foundNewMembers, boolean foundReusedAddress,
			CompletableFuture<JoinResult> handled, boolean onlyClosedLoopbackPorts) {

		/** Formats the failures as one line of bounded length that is safe to log. */
		String formatFailures() {
			Map<String, String> failures = this.result.failures();
			String first = failures.entrySet()
				.stream()
				.limit(MAX_LOGGED_FAILURES)
				.map((failure) -> formatFailure(SafeText.of(failure.getKey()), failure.getValue()))
				.collect(Collectors.joining("; "));
			return (failures.size() > MAX_LOGGED_FAILURES)
					? first + "; and " + (failures.size() - MAX_LOGGED_FAILURES) + " more" : first;
		}

		/** Prefixes the reason with the address, unless it already contains it. */
		private static String formatFailure(String address, String failure) {
			return failure.contains(address) ? failure : address + ": " + failure;
		}

	}

}
