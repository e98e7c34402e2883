package io.membership.coordination;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import io.membership.ClusterMember;
import io.membership.ConfigException;
import io.membership.Membership;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.cluster.Cluster;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the member list once per second during one run of a member, and reports changes.
 * Polling is confined to the event loop; the other methods are thread-safe.
 */
final class Poller {

	/**
	 * Result of the latest poll, for readers on other threads.
	 *
	 * @param at when it was taken
	 * @param quorum the quorum
	 * @param ready whether the other members have had time to learn that this one has a
	 * quorum
	 * @param losses how often the quorum has been lost
	 * @param withoutQuorum the members that report that they have no quorum
	 */
	private record Look(long at, QuorumStatus quorum, boolean ready, int losses, Set<String> withoutQuorum) {
	}

	/** Name of the channel that replicates the {@link MemberReports}. */
	private static final String CHANNEL = "owners";

	/** Time after startup at which a missing quorum is logged. */
	private static final long REPORT_NANOS = Duration.ofMinutes(1).toNanos();

	/** How long a new member waits for the reports of the others. */
	private static final Duration CATCH_UP = Duration.ofSeconds(5);

	/** Number of polls that the loop may miss before the result counts as stale. */
	private static final int LATE = 3;

	/**
	 * Number of probe intervals after which the survivors are the cluster. The smaller
	 * side of a partition suspects more members than it has in less time.
	 */
	private static final int STABLE_PROBES = 30;

	/** Number of reports that may be sent between two polls. */
	private static final int EXTRA_REPORTS = 10;

	private static final Logger logger = LoggerFactory.getLogger(Poller.class);

	private final Membership membership;

	private final QuorumConfig config;

	private final Demand demand;

	private final NodeRuntime runtime;

	private final Consumer<CoordinationEvent> listener;

	private final ExpectedMembers expected;

	private final long patienceNanos;

	private final QuorumTracker quorum;

	private final SplitTracker splits = new SplitTracker();

	private final OwnerTracker owners;

	private final MemberReports reports;

	private final AtomicInteger extraReports = new AtomicInteger();

	private final long begin;

	private @Nullable StateChannel channel;

	private boolean met;

	private boolean catchingUp;

	private volatile boolean caughtUp;

	/** When the seeds last led, or may have led, to another member. */
	private long aloneSince;

	private boolean logged;

	private boolean refused;

	private volatile Look last;

	Poller(Membership membership, QuorumConfig config, Demand demand, Consumer<CoordinationEvent> listener) {
		MemberlistConfig gossip = membership.memberlist().config();
		this.membership = membership;
		this.config = config;
		this.demand = demand;
		this.runtime = membership.runtime();
		this.listener = listener;
		this.owners = new OwnerTracker(demand.watched);
		this.reports = new MemberReports(membership, demand.lastRuns);
		this.begin = this.runtime.nanoTime();
		this.aloneSince = this.begin;
		long stablePolls = gossip.probe().interval().multipliedBy(STABLE_PROBES).dividedBy(Coordination.INTERVAL);
		this.expected = new ExpectedMembers(config,
				(membership instanceof Cluster cluster) ? cluster.remembered() : Set.of(), this.runtime.wallClock(),
				failedRetention(membership), (int) Math.max(STABLE_PROBES, stablePolls));
		this.patienceNanos = patience(gossip);
		this.quorum = new QuorumTracker(config, this.patienceNanos);
		this.last = new Look(this.begin, QuorumStatus.UNKNOWN, false, 0, Set.of());
	}

	/** Returns how long a member is still listed after it has failed. */
	private static Duration failedRetention(Membership membership) {
		if (membership instanceof Cluster cluster) {
			return cluster.config().members().reconnectTimeout();
		}
		MemberlistConfig config = membership.memberlist().config();
		return Collections.max(List.of(config.members().deadMemberRetention(), config.gossip().toTheDeadTime()));
	}

	/**
	 * The time after which peers may have declared a silent member failed: the minimum
	 * suspicion timeout.
	 */
	private static long patience(MemberlistConfig config) {
		return Math.max(LATE * Coordination.INTERVAL.toNanos(),
				config.probe().interval().toNanos() * config.suspicion().multiplier());
	}

	void start() {
		this.runtime.execute(this::look);
	}

	/** Returns the quorum. After a pause, the latest poll is not trusted. */
	QuorumStatus status() {
		Look seen = this.last;
		boolean fresh = seen.quorum().expected() <= 1 || this.runtime.nanoTime() - seen.at() <= this.patienceNanos;
		boolean trusted = seen.quorum().state() != QuorumState.PRESENT
				|| (fresh && this.membership.memberlist().isActive());
		return trusted ? seen.quorum() : seen.quorum().with(QuorumState.LOST);
	}

	int losses() {
		return this.last.losses();
	}

	/** Returns the same set for as long as its contents do not change. */
	Set<String> withoutQuorum() {
		return this.last.withoutQuorum();
	}

	boolean mayStart(String key) {
		return this.last.ready() && this.membership.isActive() && owner(key).filter(this::isSelf).isPresent();
	}

	/** Returns the owner of a job, see {@link Job}. */
	Optional<ClusterMember> owner(String key) {
		if (status().state() != QuorumState.PRESENT) {
			return Optional.empty();
		}
		long job = MemberReports.hash(key);
		Instant takeover = this.runtime.wallClock().minus(this.config.grace());
		List<ClusterMember> candidates = new ArrayList<>();
		for (ClusterMember member : this.membership.allMembers()) {
			MemberReports.Report report = this.reports.of(member);
			Boolean running = (report != null) ? report.jobs().get(job) : null;
			// it may be on the other side of a partition, and not have noticed yet
			boolean cutOff = member.hasFailed() && !member.failureConfirmed() && member.since().isAfter(takeover);
			if (report == null || running == null || !(member.isPresent() || cutOff)) {
				continue;
			}
			if (running && !isSelf(member)) {
				return Optional.of(member).filter(ClusterMember::isPresent);
			}
			if (report.quorum() == QuorumState.PRESENT && (cutOff || member.status().isAliveOrSuspect())) {
				candidates.add(member);
			}
		}
		return Rendezvous.among(candidates).owner(key).filter(ClusterMember::isPresent);
	}

	private boolean isSelf(ClusterMember member) {
		return member.name().equals(this.membership.name());
	}

	/** Reports a run now, or with the next poll if there are many. */
	void reportSoon() {
		if (this.extraReports.incrementAndGet() <= EXTRA_REPORTS) {
			this.runtime.execute(() -> report(false));
		}
	}

	private void look() {
		this.runtime.schedule(Coordination.INTERVAL.toNanos(), this::look);
		openChannel();
		long now = this.runtime.nanoTime();
		List<ClusterMember> members = this.membership.allMembers();
		Look before = this.last;
		boolean reported = this.quorum.strictState() == QuorumState.PRESENT;
		QuorumStatus status = this.quorum.look(now, sight(members, now));
		this.extraReports.set(0);
		report(true);
		Set<String> withoutQuorum = this.reports.withoutQuorum(members);
		boolean changed = status.state() != before.quorum().state();
		this.last = new Look(now, status,
				this.quorum.strictState() == QuorumState.PRESENT && (reported || status.expected() <= 1),
				before.losses() + ((changed && status.state() == QuorumState.LOST) ? 1 : 0),
				withoutQuorum.equals(before.withoutQuorum()) ? before.withoutQuorum() : withoutQuorum);
		if (changed) {
			log(before.quorum().state(), status);
			this.listener.accept(new CoordinationEvent.QuorumChanged(status));
		}
		else if (status.state() == QuorumState.FORMING && !this.logged && now - this.begin >= REPORT_NANOS) {
			this.logged = true;
			logForming(status);
		}
		this.splits.look(members, now).forEach(this.listener);
		this.owners.look(members, withoutQuorum, status.state() == QuorumState.PRESENT).forEach(this.listener);
	}

	private QuorumTracker.Sight sight(List<ClusterMember> members, long now) {
		Set<QuorumState> peers = EnumSet.noneOf(QuorumState.class);
		int present = 0;
		for (ClusterMember member : members) {
			present += member.isPresent() ? 1 : 0;
			MemberReports.Report report = this.reports.of(member);
			if (report != null && member.isPresent() && !member.suspect() && !isSelf(member)) {
				peers.add(report.quorum());
			}
		}
		ExpectedMembers.Count count = this.expected.look(members, this.runtime.wallClock(),
				peers.contains(QuorumState.PRESENT));
		this.met |= count.answering() > 1;
		// a member that joins the smaller side of a partition does not know the other
		boolean formed = this.met
				? catchUp() && (peers.contains(QuorumState.PRESENT) || !peers.contains(QuorumState.LOST))
				: isWholeCluster(now);
		Memberlist memberlist = this.membership.memberlist();
		int worst = memberlist.config().probe().awarenessMaxMultiplier() - 1;
		boolean doubts = present > 1 && worst > 0 && memberlist.healthScore() >= worst;
		return new QuorumTracker.Sight(count, formed, memberlist.isActive(), doubts);
	}

	/** Members that start together may each find only themselves at first. */
	private boolean isWholeCluster(long now) {
		Memberlist memberlist = this.membership.memberlist();
		if (!memberlist.isOnlySeed()) {
			this.aloneSince = now;
			return this.config.allowsAlone() || memberlist.config().seeds().isEmpty();
		}
		return this.config.allowsAlone() || now - this.aloneSince >= this.config.grace().toNanos();
	}

	/**
	 * Returns whether this member has fetched the reports of the others, or needs none.
	 */
	private boolean catchUp() {
		if (this.channel != null && !this.catchingUp) {
			this.catchingUp = true;
			this.channel.catchUp(CATCH_UP).whenComplete((merged, failure) -> this.caughtUp = true);
		}
		return this.caughtUp || this.channel == null;
	}

	private void report(boolean release) {
		// a member that is forming for a moment would move keys back and forth
		if (this.channel != null && (this.caughtUp || this.quorum.strictState() != QuorumState.FORMING)) {
			this.reports.send(this.channel, this.quorum.strictState(), this.demand.jobs.values(), release);
		}
	}

	private void openChannel() {
		if (this.channel != null || !this.demand.needsReports()) {
			return;
		}
		try {
			this.channel = this.membership.channel(StateChannelConfig.of(CHANNEL).withEventLoop(), this.reports);
		}
		catch (IllegalStateException | ConfigException ex) {
			if (!this.refused && this.membership.isActive()) {
				this.refused = true;
				logger.atWarn()
					.addKeyValue("reason", ex.getMessage())
					.log("This member runs no jobs, because it cannot announce them: {}", ex.getMessage());
			}
		}
	}

	private void logForming(QuorumStatus status) {
		if (!this.met) {
			logger.warn("This member has met no other since its start, so it has no quorum");
		}
		else if (status.answering() >= status.required()) {
			logger.warn("This member has had no quorum since its start, because the members that it reaches "
					+ "have lost theirs");
		}
		else {
			logger.atWarn()
				.addKeyValue("answering", status.answering())
				.addKeyValue("required", status.required())
				.log("This member has had no quorum since its start: {} of {} members answer, and {} must",
						status.answering(), status.expected(), status.required());
		}
	}

	/** A member that leaves, and one that has just started, have nothing to report. */
	private void log(QuorumState before, QuorumStatus status) {
		if (before == QuorumState.LOST) {
			logger.atInfo()
				.addKeyValue("answering", status.answering())
				.log("This member has a quorum again: {} of {} members answer", status.answering(), status.expected());
		}
		else if (status.state() == QuorumState.LOST && this.membership.isActive()) {
			String reason = status.answering() + " of " + status.expected() + " members answer, and "
					+ status.required() + " must";
			if (status.answering() >= status.required()) {
				reason = this.quorum.wasPaused() ? "it was paused for so long that others may have declared it failed"
						: "its probes get no responses";
			}
			logger.atWarn()
				.addKeyValue("answering", status.answering())
				.addKeyValue("required", status.required())
				.log("This member has lost its quorum: {}", reason);
		}
	}

}
