package io.membership.jobs;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import io.membership.ClusterMember;
import io.membership.ConfigException;
import io.membership.channel.Channels;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.Membership;
import io.membership.gossip.internal.InternalMembership;
import io.membership.internal.MemberDetails;
import io.membership.internal.runtime.NodeRuntime;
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
	 * @param alone whether no other member was present
	 * @param ready whether the other members have had time to learn that this one has a
	 * quorum
	 * @param losses how often the quorum has been lost
	 * @param withoutQuorum the members that report that they have no quorum
	 */
	private record Poll(long at, QuorumStatus quorum, boolean alone, boolean ready, int losses,
			Set<String> withoutQuorum) {
	}

	/** What decides whether a candidate owns a key, or is the oldest member. */
	private record Candidate(String name, long runId, Map<String, String> tags) {
	}

	/** Name of the channel that replicates the {@link MemberReports}. */
	private static final String CHANNEL = "owners";

	/** Time after startup at which a missing quorum is logged. */
	private static final long REPORT_NANOS = Duration.ofMinutes(1).toNanos();

	/** How long a new member waits for the reports of the others. */
	private static final Duration CATCH_UP = Duration.ofSeconds(5);

	/** Number of polls that the loop may miss before the result counts as stale. */
	private static final int LATE = 3;

	private static final int EXTRA_REPORTS = 10;

	private static final Logger logger = LoggerFactory.getLogger(Poller.class);

	private final Membership membership;

	private final QuorumConfig config;

	private final Demand demand;

	private final NodeRuntime runtime;

	private final Consumer<CoordinationEvent> listener;

	private final boolean expectsOthers;

	private final long maxPauseNanos;

	private final QuorumTracker quorum;

	private final SplitTracker splits = new SplitTracker();

	private final MemberReports reports;

	private final AtomicInteger extraReports = new AtomicInteger();

	private final long begin;

	private @Nullable StateChannel channel;

	private boolean met;

	private boolean catchingUp;

	private volatile boolean caughtUp;

	private List<Candidate> candidates = List.of();

	private boolean warned;

	private boolean refused;

	private volatile Poll last;

	Poller(Membership membership, QuorumConfig config, Demand demand, Consumer<CoordinationEvent> listener) {
		MemberlistConfig gossip = membership.memberlist().config();
		this.membership = membership;
		this.config = config;
		this.demand = demand;
		this.runtime = InternalMembership.of(membership).runtime();
		this.listener = listener;
		this.reports = new MemberReports(membership, demand.lastRuns);
		this.begin = this.runtime.nanoTime();
		this.expectsOthers = Seeds.suggestOthers(gossip);
		this.maxPauseNanos = maxPause(gossip);
		this.quorum = new QuorumTracker(config, this.maxPauseNanos);
		this.last = new Poll(this.begin, QuorumStatus.UNKNOWN, true, false, 0, Set.of());
	}

	/**
	 * The time after which peers may have declared a silent member failed: the minimum
	 * suspicion timeout.
	 */
	private static long maxPause(MemberlistConfig config) {
		return Math.max(LATE * Coordination.INTERVAL.toNanos(),
				config.probe().interval().toNanos() * config.suspicion().multiplier());
	}

	void start() {
		this.runtime.execute(this::poll);
	}

	/** Returns the quorum. After a pause, the latest poll is not trusted. */
	QuorumStatus status() {
		Poll seen = this.last;
		boolean fresh = seen.alone() || this.runtime.nanoTime() - seen.at() <= this.maxPauseNanos;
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
		List<ClusterMember> candidates = new ArrayList<>();
		for (ClusterMember member : this.membership.allMembers()) {
			MemberReports.Report report = this.reports.of(member);
			Boolean running = (report != null) ? report.jobs().get(job) : null;
			boolean cutOff = isCutOff(member);
			if (report == null || running == null || !(member.isPresent() || cutOff)) {
				continue;
			}
			if (running && !isSelf(member)) {
				return Optional.of(member).filter(ClusterMember::isPresent);
			}
			if (report.quorum() == QuorumState.PRESENT && (cutOff || member.status().isEligibleForWork())) {
				candidates.add(member);
			}
		}
		return Rendezvous.among(candidates).owner(key).filter(ClusterMember::isPresent);
	}

	/**
	 * Returns whether a member has just stopped responding. It keeps its jobs for the
	 * grace period, because it may still be running on the other side of a partition.
	 */
	private boolean isCutOff(ClusterMember member) {
		return member.hasFailed() && !member.failureConfirmed()
				&& member.since().plus(this.config.grace()).isAfter(this.runtime.wallClock());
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

	private void poll() {
		this.runtime.schedule(Coordination.INTERVAL.toNanos(), this::poll);
		openChannel();
		long now = this.runtime.nanoTime();
		List<ClusterMember> members = this.membership.allMembers();
		Poll before = this.last;
		boolean reported = this.quorum.strictState() == QuorumState.PRESENT;
		int answering = (int) members.stream()
			.filter((member) -> member.isPresent() && !MemberDetails.of(member).suspect())
			.count();
		QuorumTracker.Observation observation = observation(members, answering, now);
		QuorumStatus status = new QuorumStatus(this.quorum.poll(now, observation), answering, this.config.size());
		this.extraReports.set(0);
		report(true);
		Set<String> withoutQuorum = this.reports.withoutQuorum(members);
		boolean changed = status.state() != before.quorum().state();
		this.last = new Poll(now, status, observation.alone(),
				this.quorum.strictState() == QuorumState.PRESENT && (reported || observation.alone()),
				before.losses() + ((changed && status.state() == QuorumState.LOST) ? 1 : 0),
				withoutQuorum.equals(before.withoutQuorum()) ? before.withoutQuorum() : withoutQuorum);
		if (changed) {
			log(before.quorum().state(), status);
			this.listener.accept(new CoordinationEvent.QuorumChanged(status));
		}
		warnAboutStartup(status, now);
		this.splits.poll(members, now).forEach(this.listener);
		publishCandidates((status.state() == QuorumState.PRESENT)
				? new Rendezvous(members, Map.of(), withoutQuorum).candidates() : List.of());
	}

	private QuorumTracker.Observation observation(List<ClusterMember> members, int answering, long now) {
		boolean alone = members.stream().allMatch((member) -> isSelf(member) || !member.isPresent());
		boolean undisturbed = members.stream()
			.noneMatch((member) -> MemberDetails.of(member).suspect() || isCutOff(member));
		this.met |= answering > 1;
		boolean formed = this.met ? catchUp()
				: !this.expectsOthers || now - this.begin >= this.config.grace().toNanos();
		int reachable = isLocallyUnhealthy() ? 1 : answering;
		return new QuorumTracker.Observation(reachable >= this.config.size(), undisturbed, alone, formed,
				this.membership.memberlist().isActive());
	}

	/** Such a member is slow to suspect its peers, so its list of them proves nothing. */
	private boolean isLocallyUnhealthy() {
		Memberlist memberlist = this.membership.memberlist();
		int worst = memberlist.config().probe().awarenessMaxMultiplier() - 1;
		return worst > 0 && memberlist.healthScore() >= worst;
	}

	private void publishCandidates(List<ClusterMember> members) {
		List<Candidate> current = members.stream()
			.map((member) -> new Candidate(member.name(), MemberDetails.of(member).runId(), member.tags()))
			.toList();
		if (!current.equals(this.candidates)) {
			this.candidates = current;
			this.listener.accept(new CoordinationEvent.CandidatesChanged(members));
		}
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
			this.channel = Channels.of(this.membership)
				.open(StateChannelConfig.of(CHANNEL).withEventLoop(), this.reports);
		}
		catch (IllegalStateException | ConfigException ex) {
			if (!this.refused && this.membership.isActive()) {
				this.refused = true;
				logger.warn("This member runs no jobs, because it cannot announce them: {}", ex.getMessage());
			}
		}
	}

	private void warnAboutStartup(QuorumStatus status, long now) {
		if (this.warned) {
			return;
		}
		if (status.state() == QuorumState.PRESENT && this.expectsOthers && !this.met && this.demand.needsReports()) {
			this.warned = true;
			logger.warn("This member has found no other member through its seeds, and now runs all jobs and owns all "
					+ "keys. If other instances are running, jobs run twice: check the seeds and the network, "
					+ "or set membership.quorum.size");
		}
		else if (status.state() == QuorumState.FORMING && now - this.begin >= REPORT_NANOS) {
			this.warned = true;
			logger.warn("This member has had no quorum since startup: {}", describe(status));
		}
	}

	private static String describe(QuorumStatus status) {
		return status.answering() + " of the required " + status.required() + " members are reachable";
	}

	/** A member that leaves, and one that has just started, have nothing to report. */
	private void log(QuorumState before, QuorumStatus status) {
		if (before == QuorumState.LOST) {
			logger.info("This member has a quorum again");
		}
		else if (status.state() == QuorumState.LOST && this.membership.isActive()) {
			String reason = describe(status);
			if (status.answering() >= status.required()) {
				reason = this.quorum.wasPaused() ? "it was paused for so long that others may have declared it failed"
						: "its probes get no responses";
			}
			logger.warn("This member has lost its quorum: {}", reason);
		}
	}

}
