package io.membership.gossip.internal.sync;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.membership.gossip.ArrivalState;
import io.membership.gossip.EncryptionConfig;
import io.membership.gossip.internal.Exposure;
import io.membership.gossip.internal.advice.Advice;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.sync.Verdict.Phase;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.internal.spi.ArrivalException;
import io.membership.internal.spi.ArrivalSteps;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Decides whether this member has found its cluster. Everything that must not mistake an
 * empty state for the cluster's waits for one of its futures. This class keeps the time:
 * it runs the rounds of the {@link ClusterSearch}, and applies the {@link Verdict} on the
 * {@link JoinEvidence}.
 * <p>
 * Each push/pull says whether its sender is <em>established</em>. Only the state of such
 * a member counts, because two newcomers that find each other have not found the cluster.
 * A refused or failed member whose application runs anyway keeps trying, and can still
 * become established. Confined to the event loop, where its futures complete.
 */
public final class Arrival implements ArrivalSteps {

	private static final Logger logger = LoggerFactory.getLogger(Arrival.class);

	/** Limits the first attempt, for an application that holds no state. */
	private static final Duration FIRST_ATTEMPT_TIMEOUT = Duration.ofSeconds(5);

	/** Limits the wait for missing answers. It begins after the grace. */
	private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(50);

	/** Leaves time for the last attempt, with which an ordinary first start ends. */
	private static final Duration WAIT_LOG_DELAY = Duration.ofSeconds(2);

	private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

	private static final Duration CHECK_INTERVAL_AFTER_FAILURE = Duration.ofSeconds(10);

	private final NodeContext context;

	private final MemberTable table;

	private final ClusterSearch search;

	private final Joiner joiner;

	private final JoinEvidence evidence;

	private final CompletableFuture<@Nullable Void> attempted = new CompletableFuture<>();

	private final CompletableFuture<ArrivalState> decided = new CompletableFuture<>();

	private final CompletableFuture<ArrivalState> established = new CompletableFuture<>();

	private final List<PresenceWait> presenceWaits = new ArrayList<>();

	/** The merges that a starting application waits for. */
	private final List<CompletableFuture<?>> merges = new ArrayList<>();

	private volatile ArrivalState state = ArrivalState.SEARCHING;

	/** The phase in which the next round will be judged. */
	private Phase roundPhase = Phase.GRACE;

	public Arrival(NodeContext context, MemberTable table, ClusterSearch search, Joiner joiner, JoinEvidence evidence) {
		this.context = context;
		this.table = table;
		this.search = search;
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
		return this.attempted
			.thenCompose(
					(done) -> this.joiner.mergesState() ? whenDecided() : CompletableFuture.completedFuture(this.state))
			.thenCompose((state) -> whenMerged());
	}

	@Override
	public CompletableFuture<?> whenNotRefused() {
		return this.attempted.thenCompose((done) -> {
			boolean refusalPending = isSearching() && judge(Phase.TIMEOUT) == Verdict.REFUSED;
			return (refusalPending || this.state == ArrivalState.REFUSED)
					? this.decided.exceptionallyCompose((failure) -> (this.state == ArrivalState.REFUSED) ? this.decided
							: CompletableFuture.completedFuture(this.state))
					: CompletableFuture.completedFuture(this.state);
		});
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
		this.joiner.awaitDelegates(CompletableFuture.allOf(this.merges.toArray(CompletableFuture[]::new)),
				() -> merged.complete(null));
		return merged;
	}

	public void start() {
		Duration grace = this.context.config().seeds().grace();
		CompletableFuture<?> firstAttempt = this.search.start();
		if (firstAttempt.isDone()) {
			onFirstAttemptEnded();
		}
		else {
			whenDone(firstAttempt, (done) -> onFirstAttemptEnded());
		}
		if (isSearching()) {
			schedule(FIRST_ATTEMPT_TIMEOUT, this::endFirstAttempt);
			scheduleRoundOfGrace();
			scheduleAfterRunningFor(grace, this::onGraceEnded);
		}
	}

	/** No member of another host can be looking for one that is bound to loopback. */
	private void onFirstAttemptEnded() {
		boolean skipsGrace = Exposure.isOnOneMachine(this.context.config())
				|| this.context.config().seeds().grace().isZero();
		if (skipsGrace && isSearching() && judge(Phase.LAST_ATTEMPT) == Verdict.FIRST) {
			apply(Verdict.FIRST);
		}
		endFirstAttempt();
	}

	private void endFirstAttempt() {
		this.attempted.complete(null);
		review();
	}

	private void scheduleRoundOfGrace() {
		if (this.context.config().seeds().retry().enabled()) {
			long delay = this.context.config().seeds().retry().initialDelay().toNanos();
			schedule(Duration.ofNanos(delay / 2 + this.context.runtime().random().nextLong(delay)),
					this::runRoundOfGrace);
		}
	}

	private void runRoundOfGrace() {
		if (isSearching() && this.roundPhase == Phase.GRACE) {
			scheduleRoundOfGrace();
			review();
		}
		if (isSearching() && this.roundPhase == Phase.GRACE) {
			this.search.runRound(false);
		}
	}

	private void onGraceEnded() {
		this.roundPhase = Phase.LAST_ATTEMPT;
		runLastAttempt();
		schedule(WAIT_LOG_DELAY, this::logWait);
		scheduleAfterRunningFor(ANSWER_TIMEOUT, this::onAnswerTimeout);
	}

	private void logWait() {
		if (isSearching() && !this.evidence.namesakes().isAnyRunning()) {
			logger.info("This member is still looking for its cluster, for up to a minute. {}",
					this.evidence.obstacle());
		}
	}

	/** The wait for a namesake does not use up the time for the answers after it. */
	private void onAnswerTimeout() {
		Duration remaining = ANSWER_TIMEOUT.minus(this.evidence.namesakes().timeSinceLastHeard());
		if (remaining.isPositive()) {
			scheduleAfterRunningFor(remaining, this::onAnswerTimeout);
			return;
		}
		this.roundPhase = Phase.TIMEOUT;
		if (isSearching()) {
			apply(judge(Phase.TIMEOUT));
		}
	}

	private void runLastAttempt() {
		if (this.state.isEstablished()) {
			return;
		}
		whenDone(this.search.runRound(true), (done) -> {
			apply(judge(this.roundPhase));
			if (isSearching() || this.context.config().seeds().retry().enabled()) {
				schedule(isSearching() ? CHECK_INTERVAL : CHECK_INTERVAL_AFTER_FAILURE, this::runLastAttempt);
			}
		});
	}

	/** See {@link ArrivalListener#onStateArrived}. */
	public void onStateArrived(Message.PushPull remote, boolean requested, CompletableFuture<Boolean> handled) {
		boolean fromNamesake = !this.state.isEstablished() && this.evidence.namesakes().onState(remote);
		boolean isEvidence = !this.state.isEstablished() && !fromNamesake && !remote.searching()
				&& !remote.nodes().isEmpty() && (requested || readsOnlyWhatItSends());
		this.merges.removeIf(CompletableFuture::isDone);
		if (isEvidence || (remote.userState().length > 0 && this.joiner.mergesState())) {
			this.merges.add(handled);
		}
		if (isEvidence) {
			apply(Verdict.FETCHING);
			whenDone(handled, this.evidence.onMerge(remote, requested).andThen((succeeded) -> review()));
		}
	}

	/**
	 * Returns whether a peer whose request this member can read is certain to read the
	 * reply. If not, as during a key rotation, only the peer's own reply is an admission.
	 */
	private boolean readsOnlyWhatItSends() {
		EncryptionConfig encryption = this.context.config().encryption();
		return encryption.keyring().keys().size() <= 1 && !encryption.isTransitional();
	}

	/** Checks between the rounds whether the cluster is found. */
	private void review() {
		if (this.state.isEstablished()) {
			return;
		}
		if (this.attempted.isDone()) {
			this.search.askNextPeer();
		}
		if (judge(this.attempted.isDone() ? Phase.GRACE : Phase.FIRST_ATTEMPT) == Verdict.FOUND) {
			apply(Verdict.FOUND);
		}
	}

	private Verdict judge(Phase phase) {
		return Verdict.of(this.evidence.facts(), phase);
	}

	/** An established member stays so, and a failed one can only become established. */
	private void apply(Verdict verdict) {
		boolean wasSearching = isSearching();
		if (this.state.isEstablished() || !(wasSearching || verdict.state.isEstablished())) {
			return;
		}
		this.state = verdict.state;
		if (wasSearching && !isSearching()) {
			this.search.end();
		}
		if (this.state.isEstablished()) {
			logEstablished();
			this.evidence.close();
			this.established.complete(this.state);
			this.decided.complete(this.state);
			// The first attempt may still be waiting for a seed that is switched off.
			this.attempted.complete(null);
		}
		else if (!isSearching()) {
			Advice advice = explain(verdict);
			logger.warn("This member has not joined its cluster. {}", advice);
			this.decided.completeExceptionally(new ArrivalException(advice.problem(), advice.action()));
		}
	}

	private void logEstablished() {
		boolean first = this.state == ArrivalState.FIRST;
		if (first) {
			int peers = this.table.othersCount();
			logger.info("This member has found no established member, so it {}", (peers == 0)
					? "is the first of its cluster" : "starts a cluster with " + peers + " other member(s)");
			this.evidence.sourceFailure()
				.ifPresent((advice) -> logger.warn("This member has started without all of its seeds. {}", advice));
		}
		this.evidence.refusal()
			.ifPresent((advice) -> logger.atLevel(first ? Level.WARN : Level.INFO)
				.log("This member has started, but could not join one of its seeds. {}", advice));
	}

	private Advice explain(Verdict failure) {
		return switch (failure) {
			case REFUSED ->
				combine("No established member has admitted this one.", this.evidence.refusal().orElseThrow(),
						" If that address now belongs to another cluster, remove it from the seeds.");
			case NO_STATE -> combine("The cluster is running, but its state has not arrived within a minute.",
					this.evidence.missingState(), "");
			case NO_SEEDS -> combine("The seeds could not be looked up within a minute, so a cluster may be running.",
					this.evidence.sourceFailure().orElseThrow(), "");
			case NO_NETWORK -> this.evidence.unreachability();
			default -> new Advice("The cluster's state has arrived, but a delegate has not handled it within a minute.",
					"Take a thread dump to see where the delegate is blocked.");
		};
	}

	private static Advice combine(String summary, Advice cause, String alternative) {
		return new Advice(summary + " " + cause.problem(), cause.action() + alternative);
	}

	private boolean isSearching() {
		return this.state == ArrivalState.SEARCHING || this.state == ArrivalState.FETCHING;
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
