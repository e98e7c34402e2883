package io.membership.gossip.internal.sync;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import io.membership.gossip.ArrivalState;
import io.membership.gossip.internal.Exposure;
import io.membership.gossip.internal.advice.Advice;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.spi.ArrivalException;
import io.membership.internal.spi.ArrivalSteps;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this member has found its cluster. Everything that must not mistake an
 * empty state for the cluster's waits for one of its futures.
 * <p>
 * Each push/pull says whether its sender is <em>established</em>. Only the state of such
 * a member counts, because two newcomers that find each other have not found the cluster.
 * <pre>
 * SEARCHING  an established member's state has arrived            FETCHING
 *            only closed loopback ports, and no other host        FIRST
 *            after the grace: a member answers pings              FETCHING
 *                             else, a seed has refused this one   REFUSED
 *                             else                                FIRST
 * FETCHING   the delegates have merged that state                 FOUND
 *            no member answers pings any longer                   as after the grace
 *            a minute has passed                                  FAILED
 * </pre> A refused or failed member whose application runs anyway keeps trying, and can
 * still become established. Confined to the event loop, where its futures complete.
 */
public final class Arrival implements ArrivalSteps {

	private static final Logger logger = LoggerFactory.getLogger(Arrival.class);

	/** Limits the first attempt, for an application that holds no state. */
	private static final Duration FIRST_ATTEMPT_TIMEOUT = Duration.ofSeconds(5);

	/** Limits the wait for a state that exists. It begins after the grace. */
	private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(50);

	private static final Duration FIRST_PING_TIMEOUT = Duration.ofSeconds(2);

	private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

	/** Limits the search in a large cluster whose state may just be empty. */
	private static final int PEERS_ASKED_FOR_STATE = 16;

	private final NodeContext context;

	private final MemberTable table;

	private final Reconnector reconnector;

	private final Joiner joiner;

	private final JoinEvidence evidence;

	private final CompletableFuture<@Nullable Void> attempted = new CompletableFuture<>();

	private final CompletableFuture<ArrivalState> decided = new CompletableFuture<>();

	private final CompletableFuture<ArrivalState> established = new CompletableFuture<>();

	private final List<PresenceWait> presenceWaits = new ArrayList<>();

	/**
	 * The merges of established members' states that the delegates have yet to handle.
	 */
	private final List<CompletableFuture<?>> pendingMerges = new ArrayList<>();

	/** The merges of all application states that the delegate has yet to handle. */
	private final List<CompletableFuture<?>> applicationMerges = new ArrayList<>();

	private volatile ArrivalState state = ArrivalState.SEARCHING;

	/** Whether an established member has admitted this one, with or without a state. */
	private boolean admitted;

	/** Whether the application has merged the state of an established member. */
	private boolean hasState;

	public Arrival(NodeContext context, MemberTable table, Reconnector reconnector, Joiner joiner,
			JoinEvidence evidence) {
		this.context = context;
		this.table = table;
		this.reconnector = reconnector;
		this.joiner = joiner;
		this.evidence = evidence;
		table.addPublishListener((node) -> completePresenceWaits());
	}

	/** Returns the current state. Thread-safe. */
	public ArrivalState state() {
		return this.state;
	}

	@Override
	public CompletableFuture<?> whenAttempted() {
		return this.attempted.thenCompose((done) -> (this.joiner.mergesState() || this.evidence.refusal() != null)
				? whenDecided() : CompletableFuture.completedFuture(this.state))
			.thenCompose((state) -> whenMerged());
	}

	@Override
	public CompletableFuture<ArrivalState> whenDecided() {
		return this.state.isEstablished() ? this.established : this.decided;
	}

	@Override
	public CompletableFuture<ArrivalState> whenEstablished() {
		return this.established;
	}

	@Override
	public CompletableFuture<?> whenPresent(int members) {
		PresenceWait wait = new PresenceWait(members, new CompletableFuture<>());
		this.presenceWaits.add(wait);
		completePresenceWaits();
		return wait.result().thenCompose((present) -> whenMerged());
	}

	/** Later exchanges do not prolong this wait. */
	private CompletableFuture<?> whenMerged() {
		CompletableFuture<@Nullable Void> merged = new CompletableFuture<>();
		this.joiner.awaitDelegates(
				CompletableFuture.allOf(Stream.concat(this.pendingMerges.stream(), this.applicationMerges.stream())
					.toArray(CompletableFuture[]::new)),
				() -> merged.complete(null));
		return merged;
	}

	public void start() {
		Duration grace = this.context.config().seeds().grace();
		this.reconnector.start(this.evidence::retainSeeds, this::onFirstAttemptEnded);
		if (isSearching()) {
			schedule(FIRST_ATTEMPT_TIMEOUT, this::endFirstAttempt);
			schedule(grace.plus(FETCH_TIMEOUT), this::onFetchTimeout);
			scheduleAfterRunningFor(grace, this::checkForRunningMembers);
			scheduleNextRound();
		}
	}

	private void onFirstAttemptEnded(boolean onlyClosedLoopbackPorts) {
		boolean nobodyElse = Exposure.isOnOneMachine(this.context.config())
				|| this.context.config().seeds().grace().isZero();
		if (onlyClosedLoopbackPorts && nobodyElse && !this.admitted && this.pendingMerges.isEmpty()) {
			conclude();
		}
		endFirstAttempt();
	}

	private void endFirstAttempt() {
		this.attempted.complete(null);
		establishIfNoStateIsExpected();
	}

	private void scheduleNextRound() {
		if (this.context.config().seeds().retry().enabled()) {
			long delay = this.context.config().seeds().retry().initialDelay().toNanos();
			schedule(Duration.ofNanos(delay / 2 + this.context.runtime().random().nextLong(delay)), this::searchAgain);
		}
	}

	/**
	 * Tries the seeds again without waiting for earlier attempts, because TCP repeats a
	 * lost connection request too rarely. Of the members that are already present, only
	 * one is asked in each round, or a cluster that starts together would overload
	 * itself.
	 */
	private void searchAgain() {
		if (!isSearching()) {
			return;
		}
		scheduleNextRound();
		if (this.pendingMerges.isEmpty()) {
			Set<InetSocketAddress> present = this.table.presentAddresses();
			this.reconnector.trySeeds((address) -> !this.joiner.isBusyWith(address)
					&& (!present.contains(address) || this.evidence.owesState(address)));
			if (this.hasState) {
				establishIfNoStateIsExpected();
			}
			else {
				pickPeerToAsk().ifPresent(this.reconnector::tryMember);
			}
		}
	}

	/** Prefers old members, because they are the most likely to be established. */
	private Optional<NodeRecord> pickPeerToAsk() {
		return peersByAge().filter((peer) -> !this.evidence.wasTried(peer.address()))
			.findFirst()
			.or(() -> this.table.pickRandom(1, (node) -> isPeer(node) && !this.joiner.isBusyWith(node.address()))
				.stream()
				.findFirst());
	}

	/**
	 * Called for each state that is about to be merged, whoever has started the exchange.
	 * @param handled completes when the delegates are done, with whether they succeeded
	 */
	public void onStateArrived(Message.PushPull remote, CompletableFuture<Boolean> handled) {
		this.applicationMerges.removeIf(CompletableFuture::isDone);
		if (remote.userState().length > 0 && this.joiner.mergesState()) {
			this.applicationMerges.add(handled);
		}
		if (this.state.isEstablished() || remote.searching() || remote.nodes().isEmpty()) {
			return;
		}
		if (this.state == ArrivalState.SEARCHING) {
			this.state = ArrivalState.FETCHING;
		}
		boolean empty = remote.userState().length == 0;
		this.pendingMerges.add(handled);
		whenDone(handled, (succeeded) -> {
			this.pendingMerges.removeIf(CompletableFuture::isDone);
			this.admitted |= succeeded;
			this.hasState |= succeeded && !empty;
			if (succeeded && !this.joiner.mergesState()) {
				establish(ArrivalState.FOUND);
			}
			else if (this.attempted.isDone()) {
				establishIfNoStateIsExpected();
			}
		});
	}

	/**
	 * Waits for every seed that is running, as memberlist's join does, because each may
	 * have changes that it has not passed on. If none had a state, asks other members
	 * too, because the seeds may run another application.
	 */
	private void establishIfNoStateIsExpected() {
		if (this.state.isEstablished() || !this.admitted || !this.pendingMerges.isEmpty()) {
			return;
		}
		peersByAge().limit(this.hasState ? 0 : PEERS_ASKED_FOR_STATE)
			.filter((peer) -> !this.evidence.wasTried(peer.address()))
			.findFirst()
			.ifPresent(this.reconnector::tryMember);
		if (!this.evidence.expectsState(this.table.presentAddresses())) {
			establish(ArrivalState.FOUND);
		}
	}

	/**
	 * Runs when the grace has passed. An address that has accepted a connection without
	 * sending a state may be a proxy or a paused process, so only an ack proves that a
	 * state exists. The oldest peer is checked too, as it may have just become known, and
	 * so is a seed that this member's own slow delegate has kept it from contacting.
	 */
	private void checkForRunningMembers() {
		if (this.hasState && this.pendingMerges.isEmpty()) {
			establish(ArrivalState.FOUND);
		}
		if (this.state.isEstablished()) {
			return;
		}
		List<InetSocketAddress> unanswered = Stream
			.of(this.evidence.addressesOwingState(),
					this.joiner.seedsAwaitingLocalState().filter((seed) -> !this.evidence.hasAnswered(seed)),
					peersByAge().limit(1).map(NodeRecord::address).filter((peer) -> !this.evidence.hasAnswered(peer)))
			.flatMap(Function.identity())
			.distinct()
			.toList();
		Duration timeout = (this.state == ArrivalState.SEARCHING) ? FIRST_PING_TIMEOUT
				: this.context.config().transport().tcpTimeout();
		whenDone(this.joiner.pingAny(unanswered, timeout), (running) -> {
			// The failure detector decides about a present member, not one lost ping.
			boolean present = this.evidence.addressesOwingState().anyMatch(this.table.presentAddresses()::contains);
			if (!running && !present && this.pendingMerges.isEmpty()) {
				conclude();
			}
			else if (this.state == ArrivalState.SEARCHING) {
				this.state = ArrivalState.FETCHING;
			}
			askOneOf(unanswered);
			schedule(CHECK_INTERVAL, this::checkForRunningMembers);
		});
	}

	/** The search picks its peer at random, so it can miss the one that is awaited. */
	private void askOneOf(List<InetSocketAddress> awaited) {
		if (isSearching() && this.pendingMerges.isEmpty()) {
			peersByAge().filter((peer) -> awaited.contains(peer.address()) && !this.joiner.isBusyWith(peer.address()))
				.findFirst()
				.ifPresent(this.reconnector::tryMember);
		}
	}

	private void conclude() {
		Advice refusal = this.evidence.refusal();
		if (this.admitted || refusal == null) {
			establish(this.admitted ? ArrivalState.FOUND : ArrivalState.FIRST);
		}
		else if (isSearching()) {
			fail(ArrivalState.REFUSED, new Advice("No established member has admitted this one. " + refusal.problem(),
					refusal.action() + " If that address now belongs to another cluster, remove it from the seeds."));
		}
	}

	private void onFetchTimeout() {
		if (isSearching()) {
			fail(ArrivalState.FAILED,
					this.pendingMerges.isEmpty() ? this.evidence.explainMissingState() : new Advice(
							"The cluster's state has arrived, but a delegate has not handled it within a minute.",
							"Take a thread dump to see where the delegate is blocked."));
		}
	}

	private void establish(ArrivalState outcome) {
		if (this.state.isEstablished()) {
			return;
		}
		if (outcome == ArrivalState.FIRST) {
			logger.info("This member has found no established member, so it is the first of its cluster");
		}
		leaveSearch(outcome);
		this.evidence.close();
		this.established.complete(outcome);
		this.decided.complete(outcome);
	}

	private void fail(ArrivalState outcome, Advice advice) {
		logger.warn("This member has not joined its cluster. {}", advice);
		leaveSearch(outcome);
		this.decided.completeExceptionally(new ArrivalException(advice.problem(), advice.action()));
	}

	private void leaveSearch(ArrivalState outcome) {
		if (isSearching()) {
			this.reconnector.startSeedRounds();
		}
		this.state = outcome;
	}

	private boolean isSearching() {
		return this.state == ArrivalState.SEARCHING || this.state == ArrivalState.FETCHING;
	}

	private Stream<NodeRecord> peersByAge() {
		return this.table.all()
			.stream()
			.filter(this::isPeer)
			.sorted(Comparator.comparingLong((node) -> node.state().run()));
	}

	private boolean isPeer(NodeRecord node) {
		return node.status().isPresent() && !this.context.isSelf(node.name);
	}

	/** Completes in a later task, when the layer above has seen the change too. */
	private void completePresenceWaits() {
		if (!this.presenceWaits.isEmpty()) {
			this.context.runtime().execute(() -> List.copyOf(this.presenceWaits).forEach((wait) -> {
				if (this.table.othersCount() + 1 >= wait.members()) {
					this.presenceWaits.remove(wait);
					wait.result().complete(null);
				}
			}));
		}
	}

	/** Does not count pauses of this process, in which it could not have heard a seed. */
	private void scheduleAfterRunningFor(Duration time, Runnable task) {
		long pausedBefore = this.context.pauseDetector().totalPauseNanos();
		schedule(time, () -> {
			long paused = this.context.pauseDetector().totalPauseNanos() - pausedBefore;
			if (paused > CHECK_INTERVAL.toNanos()) {
				scheduleAfterRunningFor(Duration.ofNanos(Math.min(paused, time.toNanos())), task);
			}
			else {
				task.run();
			}
		});
	}

	private void schedule(Duration delay, Runnable task) {
		this.context.pauseDetector().schedule(delay.toNanos(), task);
	}

	/** Continues in a task of the event loop, where an exception is not swallowed. */
	private <T extends @Nullable Object> void whenDone(CompletableFuture<T> future, Consumer<T> action) {
		future.thenAccept((value) -> this.context.runtime().execute(() -> action.accept(value)));
	}

	private record PresenceWait(int members, CompletableFuture<@Nullable Void> result) {
	}

}
