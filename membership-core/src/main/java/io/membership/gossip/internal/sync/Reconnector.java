package io.membership.gossip.internal.sync;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

import io.membership.Addresses;
import io.membership.gossip.JoinResult;
import io.membership.gossip.SeedsConfig;
import io.membership.gossip.internal.JoinAddress;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.table.LostMembers;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.spi.Cancellable;
import io.membership.internal.spi.RateLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Joins seeds, lost members and the members of a snapshot in the background for as long
 * as the member runs, so that a partition of any length heals and the start order of
 * members does not matter. (In memberlist, two halves that have forgotten each other
 * never merge; see its issue 222.)
 * <p>
 * The {@link Arrival} paces the first attempts. If this member is alone afterward, all
 * seeds are retried with a jittered delay that backs off once the other members have had
 * time to start, until it has found a peer. After that, seeds are resolved again at long
 * intervals, and addresses that belong to no live member are contacted. Intervals are
 * shorter while no seed is a member, because a restarted seed knows only the other seeds.
 * <p>
 * Each side of a partition tries about {@value #LOST_MEMBERS_PER_ROUND} lost members per
 * round in total, regardless of its size, because a single exchange merges two sides.
 * Confined to the event loop.
 */
public final class Reconnector {

	/** Observes the join through the configured seeds, on the event loop. */
	public interface FirstJoinListener {

		void onJoinAttemptStarted();

		/**
		 * An attempt has completed and the received states are merged.
		 * @param reached how many addresses were reached
		 */
		void onJoinAttemptEnded(int reached);

	}

	private static final Logger logger = LoggerFactory.getLogger(Reconnector.class);

	private static final int KNOWN_MEMBERS_PER_JOIN = 3;

	private static final int LOST_MEMBERS_PER_ROUND = 3;

	/** Members that were lost long ago are tried in one of this many rounds. */
	private static final int ROUNDS_PER_LONG_LOST_RETRY = 3;

	/** Backoff is minimal while the other members may still be starting. */
	private static final long FAST_RETRY_PERIOD_NANOS = 30_000_000_000L;

	/** Interval for lost members, and for missing seeds in a small cluster. */
	private static final long SHORT_RETRY_INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

	/**
	 * While no seed is a live member, the short interval between seed rounds is
	 * multiplied by the cluster size divided by this number. That limits the total load
	 * on the seeds.
	 */
	private static final int MEMBERS_PER_RETRY_INTERVAL_STEP = 8;

	private final NodeContext context;

	private final MemberTable table;

	private final OpenJoins openJoins;

	private final SeedSource seeds;

	private final Joiner joiner;

	private final LostMembers lostMembers;

	private final PushPull pushPull;

	/**
	 * Grants one permit per second. If a returning member gets none, several lost members
	 * are returning together.
	 */
	private final RateLimit singleReturnPermit = new RateLimit(Duration.ofSeconds(1));

	private final @Nullable FirstJoinListener firstJoinListener;

	private final List<Map.Entry<InetSocketAddress, String>> snapshotMembers = new ArrayList<>();

	private boolean snapshotFailed;

	private long retryDelayNanos;

	private boolean joined;

	private boolean loggedNoSeedReached;

	private final long startedAtNanos;

	/** The addresses to which the seeds last resolved. */
	private Set<InetSocketAddress> seedAddresses = Set.of();

	/** The timer of the next round; {@code null} during a round. */
	private @Nullable Cancellable seedTimer;

	public Reconnector(NodeContext context, MemberTable table, OpenJoins openJoins, SeedSource seeds, Joiner joiner,
			LostMembers lostMembers, PushPull pushPull, @Nullable FirstJoinListener firstJoinListener) {
		this.context = context;
		this.table = table;
		this.openJoins = openJoins;
		this.seeds = seeds;
		this.joiner = joiner;
		this.lostMembers = lostMembers;
		this.pushPull = pushPull;
		this.firstJoinListener = firstJoinListener;
		this.retryDelayNanos = context.config().seeds().retry().initialDelay().toNanos();
		this.startedAtNanos = context.now();
	}

	/** Adds a member of a snapshot. Called before the member starts. */
	public void addSnapshotMember(String name, InetSocketAddress address) {
		this.snapshotMembers.add(Map.entry(address, name));
		this.lostMembers.remember(name, address);
	}

	/**
	 * Joins through addresses that the application has named, once.
	 * @param addresses see {@link JoinAddress}
	 * @param awaitDelegates whether the result waits until the delegates have handled it
	 * @param done receives the result on the event loop
	 */
	public void join(Collection<String> addresses, boolean awaitDelegates, Consumer<JoinResult> done) {
		this.seeds.addTo(newRun(Integer.MAX_VALUE, (address) -> true, (attempt) -> {
			Runnable report = () -> done.accept(attempt.handled().getNow(attempt.result()));
			if (awaitDelegates) {
				this.joiner.awaitDelegates(attempt.handled(), report);
			}
			else {
				report.run();
			}
		}), addresses);
	}

	/**
	 * Makes the first attempt to join, and starts the rounds for lost members.
	 * @return completes on any thread when the seeds and the members of a snapshot have
	 * been tried, and the delegates are done
	 */
	CompletableFuture<?> start() {
		this.lostMembers.setGoneListener(this::onMemberGone);
		List<CompletableFuture<JoinAttempt>> attempts = new ArrayList<>();
		if (!this.snapshotMembers.isEmpty()) {
			attempts.add(joinSnapshotMembers());
		}
		if (this.context.config().seeds().retry().enabled()) {
			this.lostMembers.setReturnListener(this::onMemberReturned);
			scheduleLostMemberRound();
		}
		this.joined = this.seeds.isEmpty() && pickKnownMembers().isEmpty();
		if (!this.joined) {
			attempts.add(joinSeeds((address) -> true, pickKnownMembers(), false, Reconnector::ignore).whenReported());
		}
		return CompletableFuture.allOf(attempts.stream()
			.map((attempt) -> attempt.thenCompose(JoinAttempt::handled))
			.toArray(CompletableFuture[]::new));
	}

	/**
	 * Tries the wanted seeds once more, and the snapshot while this member is alone.
	 * @param fresh whether to bypass the JVM's cache of host names
	 */
	JoinRun trySeeds(Predicate<InetSocketAddress> wanted, boolean fresh) {
		boolean alone = this.table.othersCount() == 0;
		if (alone && this.snapshotFailed) {
			newRun(1, wanted, Reconnector::ignore)
				.addMembers(this.snapshotMembers.stream().filter((member) -> wanted.test(member.getKey())).toList())
				.finishAddingTargets();
		}
		return (alone && !this.seeds.isEmpty()) ? joinSeeds(wanted, List.of(), fresh, Reconnector::ignore)
				: this.seeds.addSeedsTo(newReconnectRun(wanted, Reconnector::ignore), fresh);
	}

	/** Joins nodes by address and name, which asks the merge delegate too. */
	JoinRun tryMembers(Map<InetSocketAddress, String> members) {
		return newRun(Integer.MAX_VALUE, (address) -> true, Reconnector::ignore).addMembers(members.entrySet())
			.finishAddingTargets();
	}

	private JoinRun newRun(int enough, Predicate<InetSocketAddress> wanted, Consumer<JoinAttempt> done) {
		return new JoinRun(this.joiner, this.context, enough, wanted, done);
	}

	/** Takes the seeds over from the {@link Arrival}, for as long as the member runs. */
	void startSeedRounds() {
		this.snapshotMembers.clear();
		this.joined |= this.table.othersCount() > 0;
		scheduleNextSeedRound();
	}

	private static void ignore(JoinAttempt attempt) {
	}

	private JoinRun joinSeeds(Predicate<InetSocketAddress> wanted, List<NodeRecord> members, boolean fresh,
			Consumer<JoinAttempt> done) {
		if (this.firstJoinListener != null) {
			this.firstJoinListener.onJoinAttemptStarted();
		}
		return this.seeds.addSeedsTo(newRun(SeedSource.MAX_JOINS_PER_ATTEMPT, wanted, (attempt) -> {
			onInitialJoinAttemptEnded(attempt);
			done.accept(attempt);
		}).addMembers(members.stream().map((node) -> Map.entry(node.address(), node.name)).toList()), fresh);
	}

	/** Returns a few members known from the previous run. */
	private List<NodeRecord> pickKnownMembers() {
		return this.table.pickRandom(KNOWN_MEMBERS_PER_JOIN,
				(node) -> node.status().isPresent() && !this.context.isSelf(node.name));
	}

	/** Tries the members of the snapshot in random order until one is reached. */
	private CompletableFuture<JoinAttempt> joinSnapshotMembers() {
		for (int i = 1; i < this.snapshotMembers.size(); i++) {
			Collections.swap(this.snapshotMembers, i, this.context.runtime().random().nextInt(i + 1));
		}
		return newRun(1, (address) -> true, (attempt) -> {
			this.snapshotFailed = attempt.firstReachedAddress() == null && !attempt.foundReusedAddress();
			if (attempt.firstReachedAddress() != null) {
				logger.info("Joined the cluster of the snapshot through {}",
						Addresses.format(attempt.firstReachedAddress()));
			}
			else if (!this.openJoins.isClosed()) {
				logger.warn("None of the members of the snapshot can be reached");
			}
		}).addMembers(this.snapshotMembers).finishAddingTargets().whenReported();
	}

	private void onInitialJoinAttemptEnded(JoinAttempt attempt) {
		JoinResult result = attempt.result();
		this.seedAddresses = attempt.resolvedSeeds();
		if (this.firstJoinListener != null) {
			this.firstJoinListener.onJoinAttemptEnded(result.reached());
		}
		if (this.openJoins.isClosed()) {
			return;
		}
		this.context.metrics().increment(Counter.REJOIN_ATTEMPTS);
		if (this.joined) {
			// An attempt that overlapped with this one has succeeded.
			return;
		}
		boolean onlySelf = result.reached() == 0 && result.failures().isEmpty() && attempt.resolvedSeeds().isEmpty();
		// If the seeds lead only to this member, keep retrying unless they are fixed
		// addresses. Host names and providers may soon resolve to other members.
		this.joined = result.reached() > 0 || (onlySelf && !this.seeds.hasDynamicSeeds());
		logJoinResult(attempt);
		if (this.joined) {
			this.retryDelayNanos = this.context.config().seeds().retry().initialDelay().toNanos();
		}
	}

	private void logJoinResult(JoinAttempt attempt) {
		JoinResult result = attempt.result();
		InetSocketAddress through = attempt.firstReachedAddress();
		if (through != null) {
			logger.info("{} through {} ({} of {} seeds reached)", this.joiner.joinLogMessagePrefix(through),
					Addresses.format(through), result.reached(), result.reached() + result.failures().size());
		}
		else if (!result.failures().isEmpty() && !this.loggedNoSeedReached) {
			this.loggedNoSeedReached = true;
			boolean again = this.context.config().seeds().retry().enabled();
			// The other members may still be starting, so this is a warning only if no
			// retry follows.
			logger.atLevel(again ? Level.INFO : Level.WARN)
				.log("No seed was reached yet: {}", attempt.formatFailures());
		}
	}

	private void scheduleNextSeedRound() {
		if (!this.context.config().seeds().retry().enabled()) {
			return;
		}
		long wait;
		if (this.joined) {
			wait = withJitter(seedRoundIntervalNanos());
		}
		else {
			// Use full jitter, plus a minimum delay so that retries never come in a
			// burst.
			wait = this.retryDelayNanos / 10 + this.context.runtime().random().nextLong(this.retryDelayNanos);
			this.retryDelayNanos = Math.min(this.retryDelayNanos * 2, maxRetryDelayNanos());
		}
		scheduleSeedRound(wait);
	}

	private void scheduleSeedRound(long wait) {
		if (this.seedTimer != null) {
			this.seedTimer.cancel();
		}
		this.seedTimer = this.context.pauseDetector().schedule(wait, () -> {
			this.seedTimer = null;
			runSeedRound();
		});
	}

	private void onMemberGone(InetSocketAddress address) {
		// When the last live seed is gone, reschedule the pending round with the shorter
		// interval. A restarted seed may not remember this member, and could otherwise
		// stay alone until the next regular round.
		if (this.seedAddresses.contains(address) && hasNoLiveSeed() && this.joined && this.seedTimer != null) {
			scheduleNextSeedRound();
		}
	}

	private boolean hasNoLiveSeed() {
		return Collections.disjoint(this.table.presentAddresses(), this.seedAddresses);
	}

	private long seedRoundIntervalNanos() {
		long usual = this.context.config().seeds().retry().interval().toNanos();
		if (!this.seeds.isEmpty() && hasNoLiveSeed()) {
			return Math.min(usual, SHORT_RETRY_INTERVAL_NANOS
					* Math.max(1, this.table.clusterSize() / MEMBERS_PER_RETRY_INTERVAL_STEP));
		}
		return usual;
	}

	private long maxRetryDelayNanos() {
		SeedsConfig.Retry retry = this.context.config().seeds().retry();
		boolean eager = this.context.now() - this.startedAtNanos < FAST_RETRY_PERIOD_NANOS;
		return Math.min(eager ? 2 * retry.initialDelay().toNanos() : Long.MAX_VALUE, retry.maxDelay().toNanos());
	}

	private void runSeedRound() {
		if (this.openJoins.isClosed()) {
			return;
		}
		if (!this.joined && this.table.clusterSize() <= 1) {
			joinSeeds((address) -> true, pickKnownMembers(), false, (attempt) -> scheduleNextSeedRound());
			return;
		}
		this.joined = true;
		Set<InetSocketAddress> present = this.table.presentAddresses();
		this.seeds.addSeedsTo(newReconnectRun((address) -> !present.contains(address), (attempt) -> {
			this.seedAddresses = attempt.resolvedSeeds();
			scheduleNextSeedRound();
		}), false);
	}

	private void scheduleLostMemberRound() {
		this.context.pauseDetector().schedule(withJitter(SHORT_RETRY_INTERVAL_NANOS), () -> {
			if (!this.openJoins.isClosed()) {
				retryLostMembers();
				scheduleLostMemberRound();
			}
		});
	}

	private void retryLostMembers() {
		RandomGenerator random = this.context.runtime().random();
		// This member's share of the attempts is usually a fraction. Round it randomly,
		// because rounding down would stop all attempts in a larger cluster.
		int count = (int) ((double) LOST_MEMBERS_PER_ROUND / this.table.clusterSize() + random.nextDouble());
		Map<InetSocketAddress, String> targets = new LinkedHashMap<>();
		this.lostMembers.pickReconnectTargets(count, true)
			.forEach((member) -> targets.put(member.address(), member.name()));
		if (random.nextInt(ROUNDS_PER_LONG_LOST_RETRY) == 0) {
			this.lostMembers.pickReconnectTargets(count, false)
				.forEach((member) -> targets.putIfAbsent(member.address(), member.name()));
		}
		newReconnectRun((address) -> true, (attempt) -> {
			// A node with another name now has a lost member's address. It may belong to
			// another cluster, so it is joined only if the seeds lead to it. Check them
			// now, or a seed that restarted under a new name would have to wait for the
			// next seed round.
			if (attempt.foundReusedAddress() && this.seedTimer != null) {
				scheduleSeedRound(0);
			}
		}).addMembers(targets.entrySet()).finishAddingTargets();
	}

	/**
	 * Schedules a push/pull if several lost members return within a second, as they do
	 * when a partition heals, because gossip may fail to deliver some of those returns.
	 */
	private void onMemberReturned() {
		if (!this.singleReturnPermit.tryAcquire(this.context.now())) {
			this.pushPull.scheduleFollowUpExchange();
		}
	}

	private JoinRun newReconnectRun(Predicate<InetSocketAddress> wanted, Consumer<JoinAttempt> done) {
		return newRun(SeedSource.MAX_JOINS_PER_ATTEMPT, wanted, (attempt) -> {
			if (attempt.result().reached() > 0 || !attempt.result().failures().isEmpty()) {
				this.context.metrics().increment(Counter.REJOIN_ATTEMPTS);
			}
			if (attempt.foundNewMembers()) {
				logger.info("Reconnected to previously unreachable members");
			}
			done.accept(attempt);
		});
	}

	private long withJitter(long nanos) {
		return nanos / 2 + this.context.runtime().random().nextLong(nanos);
	}

}
