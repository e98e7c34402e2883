package io.membership.gossip.internal.sync;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

import io.membership.Addresses;
import io.membership.gossip.JoinResult;
import io.membership.gossip.SeedsConfig;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.table.LostMembers;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.runtime.RateLimit;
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
 * Until a seed is reached, all seeds are retried with a jittered delay that backs off
 * once the other members have had time to start. After that, seeds are resolved again at
 * long intervals, and addresses that belong to no live member are contacted. Intervals
 * are shorter while no seed is a member, because a restarted seed knows only the other
 * seeds.
 * <p>
 * Each side of a partition tries about {@value #PER_ROUND} lost members per round in
 * total, regardless of its size, because a single exchange merges two sides. Confined to
 * the event loop.
 */
public final class Reconnector {

	/** Observes the join through the configured seeds, on the event loop. */
	public interface FirstJoin {

		void joining();

		/**
		 * An attempt has completed and the received states are merged.
		 * @param reached how many addresses were reached; another attempt follows if
		 * there is none
		 */
		void joined(int reached);

	}

	private static final Logger logger = LoggerFactory.getLogger(Reconnector.class);

	private static final int KNOWN = 3;

	private static final int PER_ROUND = 3;

	/** Members that were lost long ago are tried in one of this many rounds. */
	private static final int ROUNDS_PER_OLD_LOSS = 3;

	/** Backoff is minimal while the other members may still be starting. */
	private static final long EAGER_NANOS = 30_000_000_000L;

	/** Interval for lost members, and for missing seeds in a small cluster. */
	private static final long SHORT_INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

	/** In a cluster above this size, each member waits longer in proportion. */
	private static final int SMALL_CLUSTER = 8;

	private final NodeContext context;

	private final MemberTable table;

	private final OpenJoins joins;

	private final SeedSource seeds;

	private final Joiner joiner;

	private final LostMembers lost;

	private final PushPull pushPull;

	/** Exceeded when several lost members return within a second. */
	private final RateLimit returns = new RateLimit(Duration.ofSeconds(1));

	private final @Nullable FirstJoin listener;

	private final List<Map.Entry<InetSocketAddress, String>> snapshot = Collections.synchronizedList(new ArrayList<>());

	private long delay;

	private volatile boolean joined;

	private volatile boolean seedsTried;

	private boolean warned;

	private boolean loggedAlone;

	private final long startedAt;

	/** The addresses to which the seeds last resolved. */
	private Set<InetSocketAddress> seedAddresses = Set.of();

	/** Identifies the timer of the next round; {@code null} during a round. */
	private @Nullable Object timer;

	public Reconnector(NodeContext context, MemberTable table, OpenJoins joins, SeedSource seeds, Joiner joiner,
			LostMembers lost, PushPull pushPull, @Nullable FirstJoin listener) {
		this.context = context;
		this.table = table;
		this.joins = joins;
		this.seeds = seeds;
		this.joiner = joiner;
		this.lost = lost;
		this.pushPull = pushPull;
		this.listener = listener;
		this.delay = context.config().seeds().retry().initialDelay().toNanos();
		this.startedAt = context.now();
	}

	/** Adds a member of a snapshot. Called before {@link #start()}. */
	public void rejoin(String name, InetSocketAddress address) {
		this.snapshot.add(Map.entry(address, name));
		this.lost.lookFor(name, address);
	}

	/** Starts the first join and the periodic rounds. */
	public void start() {
		this.lost.onGone(this::gone);
		if (!this.snapshot.isEmpty()) {
			joinSnapshot();
		}
		if (this.context.config().seeds().retry().enabled()) {
			this.lost.onReturn(this::returned);
			scheduleLost();
		}
		if (this.seeds.isEmpty() && known().isEmpty()) {
			this.joined = true;
			scheduleNext();
			return;
		}
		joinSeeds();
	}

	/**
	 * Returns whether a seed or a member of the snapshot has yet to be tried once.
	 * Thread-safe.
	 */
	public boolean isFirstAttemptRunning() {
		return !(this.seedsTried || this.joined) || !this.snapshot.isEmpty();
	}

	private void joinSeeds() {
		if (this.listener != null) {
			this.listener.joining();
		}
		this.seeds.feed(this.joiner.begin(SeedSource.MAX_JOINED, (address) -> true, this::firstJoinEnded)
			.addMembers(known().stream().map((node) -> Map.entry(node.address(), node.name)).toList()));
	}

	/** Returns a few members known from the previous run. */
	private List<NodeRecord> known() {
		return this.table.random(KNOWN, (node) -> node.status().isPresent() && !this.context.isSelf(node.name));
	}

	/** Tries the members of the snapshot in random order until one is reached. */
	private void joinSnapshot() {
		for (int i = 1; i < this.snapshot.size(); i++) {
			Collections.swap(this.snapshot, i, this.context.runtime().random().nextInt(i + 1));
		}
		this.joiner.begin(1, (address) -> true, (attempt) -> {
			this.snapshot.clear();
			if (attempt.through() != null) {
				logger.info("Joined the cluster of the snapshot through {}", Addresses.format(attempt.through()));
			}
			else if (!this.joins.isClosed()) {
				logger.warn("None of the members of the snapshot can be reached");
			}
		}).addMembers(this.snapshot).seal();
	}

	private void firstJoinEnded(Joiner.Attempt attempt) {
		JoinResult result = attempt.result();
		this.seedsTried = true;
		this.seedAddresses = attempt.seeds();
		if (this.listener != null) {
			this.listener.joined(result.reached());
		}
		if (this.joins.isClosed()) {
			return;
		}
		this.context.metrics().increment(Counter.REJOIN_ATTEMPTS);
		boolean onlySelf = result.reached() == 0 && result.failures().isEmpty();
		// host names and providers may soon resolve to more than this member
		this.joined = result.reached() > 0 || (onlySelf && !this.seeds.isChanging());
		log(attempt, onlySelf);
		if (this.joined) {
			this.delay = this.context.config().seeds().retry().initialDelay().toNanos();
		}
		scheduleNext();
	}

	private void log(Joiner.Attempt attempt, boolean onlySelf) {
		JoinResult result = attempt.result();
		InetSocketAddress through = attempt.through();
		if (through != null) {
			logger.info("{} through {} ({} of {} seeds reached)", this.joiner.describeJoin(through),
					Addresses.format(through), result.reached(), result.reached() + result.failures().size());
		}
		else if (onlySelf && !this.loggedAlone) {
			this.loggedAlone = true;
			logger.info(this.joined ? "The seeds lead only to this member, so it is the first of its cluster"
					: "The seeds lead to no other member so far, trying again in the background");
		}
		else if (!onlySelf && !this.warned) {
			this.warned = true;
			boolean again = this.context.config().seeds().retry().enabled();
			// others may still be starting; the diagnosis follows if they are not
			logger.atLevel(again ? Level.INFO : Level.WARN).log("No seed was reached yet: {}", attempt.reasons());
		}
	}

	private void scheduleNext() {
		if (!this.context.config().seeds().retry().enabled()) {
			return;
		}
		long wait;
		if (this.joined) {
			wait = jitter(interval());
		}
		else {
			// full jitter, but never in a burst
			wait = this.delay / 10 + this.context.runtime().random().nextLong(this.delay);
			this.delay = Math.min(this.delay * 2, longestDelay());
		}
		scheduleSeeds(wait);
	}

	private void scheduleSeeds(long wait) {
		Object planned = new Object();
		this.timer = planned;
		this.context.pauses().after(wait, () -> {
			if (this.timer == planned) {
				this.timer = null;
				round();
			}
		});
	}

	private void gone(InetSocketAddress address) {
		if (this.seedAddresses.contains(address) && isWithoutSeed() && this.joined && this.timer != null) {
			scheduleNext();
		}
	}

	private boolean isWithoutSeed() {
		return Collections.disjoint(this.table.presentAddresses(), this.seedAddresses);
	}

	private long interval() {
		long usual = this.context.config().seeds().retry().interval().toNanos();
		if (!this.seeds.isEmpty() && isWithoutSeed()) {
			return Math.min(usual, SHORT_INTERVAL_NANOS * Math.max(1, this.table.clusterSize() / SMALL_CLUSTER));
		}
		return usual;
	}

	private long longestDelay() {
		SeedsConfig.Retry retry = this.context.config().seeds().retry();
		boolean eager = this.context.now() - this.startedAt < EAGER_NANOS;
		return Math.min(eager ? 2 * retry.initialDelay().toNanos() : Long.MAX_VALUE, retry.maxDelay().toNanos());
	}

	private void round() {
		if (this.joins.isClosed()) {
			return;
		}
		if (!this.joined && this.table.clusterSize() <= 1) {
			joinSeeds();
			return;
		}
		this.joined = true;
		Set<InetSocketAddress> present = this.table.presentAddresses();
		this.seeds.feed(reconnect((address) -> !present.contains(address), (attempt) -> {
			this.seedAddresses = attempt.seeds();
			scheduleNext();
		}));
	}

	private void scheduleLost() {
		this.context.pauses().after(jitter(SHORT_INTERVAL_NANOS), () -> {
			if (!this.joins.isClosed()) {
				tryLost();
				scheduleLost();
			}
		});
	}

	private void tryLost() {
		RandomGenerator random = this.context.runtime().random();
		int count = (int) ((double) PER_ROUND / this.table.clusterSize() + random.nextDouble());
		Map<InetSocketAddress, String> targets = new LinkedHashMap<>();
		this.lost.next(count, true).forEach((member) -> targets.put(member.address(), member.name()));
		if (random.nextInt(ROUNDS_PER_OLD_LOSS) == 0) {
			this.lost.next(count, false).forEach((member) -> targets.putIfAbsent(member.address(), member.name()));
		}
		reconnect((address) -> true, (attempt) -> {
			// the seeds may lead to the new node: a deployment can rename all of them
			if (attempt.reused() && this.timer != null) {
				scheduleSeeds(0);
			}
		}).addMembers(targets.entrySet()).seal();
	}

	/**
	 * When several members return together, gossip may miss some of them. The state
	 * exchange that follows a join repairs that too.
	 */
	private void returned() {
		if (!this.returns.tryAcquire(this.context.now())) {
			this.pushPull.afterJoin();
		}
	}

	private JoinRun reconnect(Predicate<InetSocketAddress> wanted, Consumer<Joiner.Attempt> done) {
		return this.joiner.begin(SeedSource.MAX_JOINED, wanted, (attempt) -> {
			if (attempt.result().reached() > 0 || !attempt.result().failures().isEmpty()) {
				this.context.metrics().increment(Counter.REJOIN_ATTEMPTS);
			}
			if (attempt.news()) {
				logger.info("Reconnected to previously unreachable members");
			}
			done.accept(attempt);
		});
	}

	private long jitter(long nanos) {
		return nanos / 2 + this.context.runtime().random().nextLong(nanos);
	}

}
