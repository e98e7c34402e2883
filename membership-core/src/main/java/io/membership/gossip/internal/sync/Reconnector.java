package io.membership.gossip.internal.sync;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.membership.Addresses;
import io.membership.SafeText;
import io.membership.gossip.JoinResult;
import io.membership.gossip.MemberlistMetrics.Counter;
import io.membership.gossip.SeedsConfig;
import io.membership.gossip.internal.table.LostMembers;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.gossip.internal.table.OpenJoins;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Joins the configured seeds in the background for as long as the member runs, so that a
 * partition of any length heals and the start order of members does not matter. (In
 * memberlist, two halves that have forgotten each other never merge; see its issue 222.)
 * <p>
 * Until a seed is reached, all seeds are retried with a jittered delay that backs off
 * once the other members have had time to start. After that, seeds are resolved again at
 * long intervals, and addresses that belong to no live member are contacted, along with
 * some lost members. Intervals are shorter for a while after the last seed has gone,
 * because a restarted seed knows only the other seeds. Confined to the event loop.
 */
public final class Reconnector {

	/** Observes the join through the configured seeds, on the event loop. */
	public interface FirstJoin {

		/** An attempt begins. */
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

	private static final int MAX_REASONS = 5;

	/** Backoff is minimal while the other members may still be starting. */
	private static final long EAGER_NANOS = 30_000_000_000L;

	/** How long a seed is expected to return after the last one has gone. */
	private static final long EXPECTED_NANOS = Duration.ofMinutes(10).toNanos();

	/** Interval of the rounds during that time, in a small cluster. */
	private static final long SHORT_INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

	/** In a cluster above this size, each member waits longer in proportion. */
	private static final int SMALL_CLUSTER = 8;

	private final NodeContext context;

	private final MemberTable table;

	private final OpenJoins joins;

	private final SeedSource seeds;

	private final Joiner joiner;

	private final LostMembers lost;

	private final @Nullable FirstJoin listener;

	private long delay;

	private boolean joined;

	private boolean warned;

	private boolean toldAlone;

	private final long startedAt;

	/** The addresses to which the seeds last resolved. */
	private Set<InetSocketAddress> seedAddresses = Set.of();

	private long seedExpectedUntil;

	/** Identifies the timer of the next round; {@code null} during a round. */
	private @Nullable Object timer;

	public Reconnector(NodeContext context, MemberTable table, OpenJoins joins, SeedSource seeds, Joiner joiner,
			LostMembers lost, @Nullable FirstJoin listener) {
		this.context = context;
		this.table = table;
		this.joins = joins;
		this.seeds = seeds;
		this.joiner = joiner;
		this.lost = lost;
		this.listener = listener;
		this.delay = context.config().seeds().retry().initialDelay().toNanos();
		this.startedAt = context.now();
		this.seedExpectedUntil = this.startedAt;
	}

	/** Starts the first join, or the periodic rounds if there is no seed. */
	public void start() {
		this.lost.onGone(this::gone);
		if (this.seeds.isEmpty() && known().isEmpty()) {
			this.joined = true;
			scheduleNext();
			return;
		}
		joinSeeds();
	}

	private void joinSeeds() {
		this.seeds.seeds((addresses) -> {
			if (!this.joins.isClosed()) {
				if (this.listener != null) {
					this.listener.joining();
				}
				Set<String> all = new LinkedHashSet<>(addresses);
				all.addAll(known());
				this.joiner.resolve(all, (resolved, failures) -> {
					this.seedAddresses = resolved;
					this.joiner.exchangeAll(resolved, failures, this::firstJoinEnded);
				});
			}
		});
	}

	/** Returns a few members known from the previous run. */
	private List<String> known() {
		return this.table.random(KNOWN, (node) -> node.status().isPresent() && !this.context.isSelf(node.name))
			.stream()
			.map((node) -> Addresses.format(node.address()))
			.toList();
	}

	private void firstJoinEnded(Joiner.Attempt attempt) {
		JoinResult result = attempt.result();
		if (this.listener != null) {
			this.listener.joined(result.reached());
		}
		if (this.joins.isClosed()) {
			return;
		}
		this.context.metrics().increment(Counter.REJOIN_ATTEMPTS);
		boolean onlySelf = result.reached() == 0 && result.failures().isEmpty();
		// host names and providers that resolve only to this member, or to nothing, may
		// soon resolve to more
		this.joined = result.reached() > 0 || (onlySelf && !this.seeds.isChanging());
		tell(result, attempt.through(), onlySelf);
		if (this.joined) {
			this.delay = this.context.config().seeds().retry().initialDelay().toNanos();
		}
		scheduleNext();
	}

	private void tell(JoinResult result, @Nullable InetSocketAddress through, boolean onlySelf) {
		if (through != null) {
			logger.atInfo()
				.addKeyValue("reached", result.reached())
				.addKeyValue("failed", result.failures().size())
				.log("{} through {} ({} of {} seeds reached)",
						isNameTaken() ? "Reached a cluster that knows a member of the same name at another address,"
								: "Joined the cluster",
						Addresses.format(through), result.reached(), result.reached() + result.failures().size());
		}
		else if (onlySelf && !this.toldAlone) {
			this.toldAlone = true;
			logger.atInfo()
				.log(this.joined ? "The seeds lead only to this member, so it is the first of its cluster"
						: "The seeds lead to no other member so far, trying again in the background");
		}
		else if (!onlySelf && !this.warned) {
			this.warned = true;
			boolean again = this.context.config().seeds().retry().enabled();
			// others may still be starting; the diagnosis follows if they are not
			logger.atLevel(again ? Level.INFO : Level.WARN)
				.addKeyValue("failed", result.failures().size())
				.log("No seed was reached yet: {}", reasons(result.failures()));
		}
	}

	/** Whether a node at another address uses, or recently used, this member's name. */
	private boolean isNameTaken() {
		NodeRecord self = this.table.get(this.context.name());
		return self != null && self.dispute() != null && self.dispute().conflictReported;
	}

	/** Formats the failures as one line of bounded length that is safe to log. */
	private static String reasons(Map<String, String> failures) {
		String first = failures.entrySet()
			.stream()
			.limit(MAX_REASONS)
			.map((failure) -> reason(SafeText.of(failure.getKey()), failure.getValue()))
			.collect(Collectors.joining("; "));
		return (failures.size() > MAX_REASONS) ? first + "; and " + (failures.size() - MAX_REASONS) + " more" : first;
	}

	/** Most reasons name the address already. */
	private static String reason(String address, String failure) {
		return failure.contains(address) ? failure : address + ": " + failure;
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
		if (this.seedAddresses.contains(address) && isWithoutSeed()) {
			this.seedExpectedUntil = this.context.now() + EXPECTED_NANOS;
			if (this.joined && this.timer != null) {
				scheduleNext();
			}
		}
	}

	private boolean isWithoutSeed() {
		return Collections.disjoint(this.table.presentAddresses(), this.seedAddresses);
	}

	private long interval() {
		long usual = this.context.config().seeds().retry().interval().toNanos();
		if (this.context.now() - this.seedExpectedUntil < 0 && isWithoutSeed()) {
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
		this.seeds.seeds((addresses) -> this.joiner.resolve(addresses, (resolved, failures) -> rejoin(resolved)));
	}

	private void rejoin(Set<InetSocketAddress> resolved) {
		if (this.joins.isClosed()) {
			return;
		}
		this.seedAddresses = resolved;
		Set<InetSocketAddress> wanted = new LinkedHashSet<>(resolved);
		wanted.removeAll(this.table.presentAddresses());
		wanted.addAll(this.lost.draw());
		if (wanted.isEmpty()) {
			scheduleNext();
			return;
		}
		this.context.metrics().increment(Counter.REJOIN_ATTEMPTS);
		this.joiner.exchangeAll(wanted, new LinkedHashMap<>(), (attempt) -> {
			if (attempt.news()) {
				logger.atInfo()
					.addKeyValue("reached", attempt.result().reached())
					.log("Reached lost parts of the cluster again");
			}
			scheduleNext();
		});
	}

	private long jitter(long nanos) {
		return nanos / 2 + this.context.runtime().random().nextLong(nanos);
	}

}
