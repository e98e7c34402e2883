package io.membership.gossip.internal.sync;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.membership.Addresses;
import io.membership.gossip.Diagnosis;
import io.membership.gossip.JoinResult;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.JoinAddress;
import io.membership.gossip.internal.address.AddressRules;
import io.membership.gossip.internal.address.Exposure;
import io.membership.gossip.internal.address.LocalAddress;
import io.membership.gossip.internal.advice.ForeignAgents;
import io.membership.gossip.internal.advice.RefusalAdvice;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.delegate.DelegateDispatcher;
import io.membership.gossip.internal.send.Streams;
import io.membership.gossip.internal.state.LocalMember;
import io.membership.gossip.internal.table.LostMembers;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.SafeText;
import io.membership.internal.runtime.LruMap;
import io.membership.internal.runtime.RateLimit;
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

	private static final int MAX_REMEMBERED_RUNS = 64;

	private static final Duration DELEGATE_TIMEOUT = Duration.ofMinutes(1);

	private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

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

	/** Includes the runs that are not handled yet. Bounded for a stuck delegate. */
	private final Set<JoinRun> recentRuns = Collections.newSetFromMap(new LruMap<>(MAX_REMEMBERED_RUNS));

	private final RateLimit missingStateWarningLimit = new RateLimit(Duration.ofMinutes(1));

	private boolean hasReachedMember;

	public Joiner(NodeContext context, LocalAddress localAddress, MemberTable table, SeedResolver resolver,
			PushPull pushPull, LostMembers lostMembers, OpenJoins openJoins, LocalMember self,
			DelegateDispatcher delegates) {
		this.context = context;
		this.localAddress = localAddress;
		this.table = table;
		this.resolver = resolver;
		this.pushPull = pushPull;
		this.lostMembers = lostMembers;
		this.openJoins = openJoins;
		this.self = self;
		this.delegates = delegates;
	}

	/**
	 * Joins through addresses in their configured form.
	 * @param addresses see {@link JoinAddress}
	 * @param awaitDelegates whether the result waits until the delegates have handled it
	 * @param done receives the result on the event loop
	 */
	public void join(Collection<String> addresses, boolean awaitDelegates, Consumer<JoinResult> done) {
		newJoinRun(Integer.MAX_VALUE, (address) -> true,
				(attempt) -> awaitHandled(awaitDelegates ? attempt.handled() : () -> true, this.context.now(),
						() -> done.accept(attempt.result())))
			.addSeeds(addresses)
			.finishAddingTargets();
	}

	/**
	 * Waits until the delegates have handled this member's joins so far, and the states
	 * that have already arrived in other exchanges, which may be the only source. Later
	 * exchanges do not prolong the wait.
	 */
	public void awaitPendingJoins(Runnable then) {
		List<JoinRun> runs = List.copyOf(this.recentRuns);
		BooleanSupplier merged = this.delegates.trackPendingMerges();
		awaitHandled(() -> merged.getAsBoolean() && runs.stream().allMatch(JoinRun::isHandled), this.context.now(),
				then);
	}

	private void awaitHandled(BooleanSupplier handled, long since, Runnable then) {
		if (handled.getAsBoolean()) {
			then.run();
		}
		else if (this.context.now() - since < DELEGATE_TIMEOUT.toNanos()) {
			this.context.runtime().schedule(POLL_INTERVAL.toNanos(), () -> awaitHandled(handled, since, then));
		}
		else {
			logger.warn("A join has not finished within a minute, so the application continues without the "
					+ "cluster's state or members. Take a thread dump to see whether a delegate or a seed lookup is blocked");
			then.run();
		}
	}

	boolean mergesState() {
		return this.delegates.mergesState();
	}

	JoinRun newJoinRun(int enough, Predicate<InetSocketAddress> wanted, Consumer<Attempt> done) {
		JoinRun run = new JoinRun(this, this.context, enough, wanted, done);
		this.recentRuns.removeIf((earlier) -> earlier.isReported() && earlier.isHandled());
		this.recentRuns.add(run);
		return run;
	}

	/**
	 * Resolves seeds off the event loop.
	 * @param results called on the event loop, once for all IP addresses and once for
	 * each host name; the lookups omit this member's own addresses
	 */
	void resolveSeeds(List<String> seeds, Consumer<List<SeedResolver.Lookup>> results) {
		Map<Boolean, List<String>> byKind = seeds.stream().collect(Collectors.partitioningBy(SeedSource::isHostName));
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
				lookup.error());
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

	/** Returns whether any join has merged the state of another member. */
	public boolean hasReachedMember() {
		return this.hasReachedMember;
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
		if (name.equals(ANY_NODE_NAME)) {
			startPushPull(address, run);
			return;
		}
		this.pushPull.fetchRemoteState(address, Streams.ReplyHandler.of((reply) -> {
			if (!(reply instanceof Message.PushPull state)) {
				onJoinFailed(address, new IOException("expected a push/pull reply, got " + reply.type()), run);
			}
			else if (state.nodes()
				.stream()
				.anyMatch((node) -> node.name().equals(name) && StateMerger.isPresent(node)
						&& address.equals(AddressRules.ofWire(node.addr(), node.port())))) {
				startPushPull(address, run);
			}
			else {
				onAddressReused(address, name, run);
			}
		}, (cause) -> onJoinFailed(address, cause, run)));
	}

	private void startPushPull(InetSocketAddress address, JoinRun run) {
		run.setAwaited(address, true);
		this.pushPull.exchange(address, true, new PushPull.ExchangeListener() {

			private boolean open;

			@Override
			public void onConnecting() {
				run.setAwaited(address, false);
			}

			@Override
			public boolean onConnected() {
				run.setAwaited(address, true);
				this.open = Joiner.this.openJoins.tryBeginJoin();
				return this.open;
			}

			@Override
			public void onSuccess(PushPull.MergeResult merged) {
				recordAttempt(address, null);
				Joiner.this.hasReachedMember |= !merged.reachedOnlySelf();
				if (merged.foundNewMembers() || merged.livenessDiffers()) {
					Joiner.this.self.reannounce();
				}
				close();
				run.onExchangeSucceeded(address, merged);
			}

			@Override
			public void onFailure(IOException cause) {
				if (this.open) {
					onStateMissing(address, cause);
				}
				close();
				onJoinFailed(address, cause, run);
			}

			private void close() {
				if (this.open) {
					this.open = false;
					Joiner.this.openJoins.endJoin();
				}
			}

		});
	}

	/**
	 * Handles a failed join with a seed that has accepted the connection. Unlike an
	 * unreachable one, it is running, so it may have a state that the application now
	 * lacks. If only its reply was lost, it gossips to this member, which then counts as
	 * joined and does not retry its seeds.
	 */
	private void onStateMissing(InetSocketAddress address, IOException cause) {
		if (!mergesState() || isClosed()) {
			return;
		}
		this.pushPull.scheduleRetryWith(address);
		if (this.missingStateWarningLimit.tryAcquire(this.context.now())) {
			String seed = Addresses.format(address);
			logger.warn("The state of the seed {} has not arrived, so the application may lack it: {}", seed,
					RefusalAdvice.explain(cause, seed, this.context.config()));
		}
	}

	private void onAddressReused(InetSocketAddress address, String name, JoinRun run) {
		String text = Addresses.format(address);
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

	/**
	 * Outcome of a join attempt.
	 *
	 * @param result the result; this member's own addresses are not in it
	 * @param resolvedSeeds the addresses to which the seeds resolved, without this
	 * member's own
	 * @param firstReachedAddress the first address that was reached, or {@code null}
	 * @param foundNewMembers whether it discovered new live members
	 * @param foundReusedAddress whether it found another node at the address of a member
	 * @param handled tells whether the delegates have handled what it has brought
	 */
	public record Attempt(JoinResult result, Set<InetSocketAddress> resolvedSeeds,
			@Nullable InetSocketAddress firstReachedAddress, boolean foundNewMembers, boolean foundReusedAddress,
			BooleanSupplier handled) {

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
