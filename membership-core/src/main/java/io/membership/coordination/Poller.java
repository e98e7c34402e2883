package io.membership.coordination;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

import io.membership.ClusterMember;
import io.membership.ConfigException;
import io.membership.Membership;
import io.membership.channel.StateChannelConfig;
import io.membership.cluster.Cluster;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.runtime.NodeRuntime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the member list once per second during one run of a member, and reports changes.
 * Confined to the event loop, except for {@link #status()}.
 */
final class Poller {

	/** Result of the latest poll, for readers on other threads. */
	private record Look(long at, QuorumStatus quorum) {
	}

	/** Name of the channel that replicates owner candidates. */
	private static final String CHANNEL = "offers";

	/** Time after startup at which a missing quorum is logged. */
	private static final long REPORT_NANOS = Duration.ofMinutes(1).toNanos();

	/** Number of polls that the loop may miss before the result counts as stale. */
	private static final int LATE = 3;

	private static final Logger logger = LoggerFactory.getLogger(Poller.class);

	private final Membership membership;

	private final NodeRuntime runtime;

	private final Consumer<CoordinationEvent> listener;

	private final MissingMembers missing;

	private final long patienceNanos;

	private final QuorumTracker quorum;

	private final SplitTracker splits = new SplitTracker();

	private final OwnerTracker owners;

	private final Set<String> offered;

	private final OwnerCandidates ownerCandidates;

	private final long begin;

	private boolean met;

	private boolean reported;

	private boolean refused;

	private volatile Look last;

	Poller(Membership membership, QuorumConfig config, WatchedKeys watched, Set<String> offered,
			Consumer<CoordinationEvent> listener) {
		this.membership = membership;
		this.runtime = membership.runtime();
		this.listener = listener;
		this.owners = new OwnerTracker(watched);
		this.offered = offered;
		this.ownerCandidates = new OwnerCandidates(membership.name(), membership.runId(), this.runtime);
		this.begin = this.runtime.nanoTime();
		this.missing = new MissingMembers((membership instanceof Cluster cluster) ? cluster.remembered() : Set.of(),
				this.runtime.wallClock(), failedRetention(membership), config.window());
		this.patienceNanos = patience(membership.memberlist().config());
		this.quorum = new QuorumTracker(config, this.patienceNanos);
		this.last = new Look(this.begin, QuorumStatus.UNKNOWN);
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

	/**
	 * Returns the quorum. After a pause, the latest poll is not trusted.
	 */
	QuorumStatus status() {
		Look seen = this.last;
		boolean trusted = seen.quorum().state() != QuorumState.PRESENT
				|| (this.runtime.nanoTime() - seen.at() <= this.patienceNanos && this.membership.isActive());
		return trusted ? seen.quorum() : seen.quorum().with(QuorumState.LOST);
	}

	/** Returns whether a member is a candidate for a key. Thread-safe. */
	boolean isOffered(String member, String key) {
		return this.ownerCandidates.has(member, key);
	}

	private void look() {
		this.runtime.schedule(Coordination.INTERVAL.toNanos(), this::look);
		long now = this.runtime.nanoTime();
		List<ClusterMember> members = this.membership.allMembers();
		QuorumStatus before = this.last.quorum();
		QuorumStatus status = this.quorum.look(now, sight(members));
		this.last = new Look(now, status);
		if (status.state() != before.state()) {
			log(before.state(), status);
			this.listener.accept(new CoordinationEvent.QuorumChanged(status));
		}
		else if (status.state() == QuorumState.FORMING && !this.reported && now - this.begin >= REPORT_NANOS) {
			this.reported = true;
			logForming(status);
		}
		offer();
		this.splits.look(members, now).forEach(this.listener);
		this.owners.look(members, status.state() == QuorumState.PRESENT).forEach(this.listener);
	}

	/** Announces the keys for which this member is a candidate. */
	private void offer() {
		if (this.offered.isEmpty()) {
			return;
		}
		try {
			if (!this.ownerCandidates.isOpen()) {
				this.ownerCandidates.channel(
						this.membership.channel(StateChannelConfig.of(CHANNEL).withEventLoop(), this.ownerCandidates));
			}
			// the channel opens in a separate task
			this.runtime.execute(() -> this.ownerCandidates.offer(this.offered));
		}
		catch (IllegalStateException | ConfigException ex) {
			if (!this.refused && this.membership.isActive()) {
				this.refused = true;
				logger.atWarn()
					.addKeyValue("reason", ex.getMessage())
					.log("This member runs no work of a single owner, because it cannot announce it: {}",
							ex.getMessage());
			}
		}
	}

	private void logForming(QuorumStatus status) {
		if (this.met) {
			logger.atWarn()
				.addKeyValue("answering", status.answering())
				.addKeyValue("required", status.required())
				.log("This member has had no quorum since its start: {} of {} members answer, and {} must",
						status.answering(), status.expected(), status.required());
		}
		else {
			logger.warn("This member has met no other since its start, so it has no quorum");
		}
	}

	/** A member that leaves, and one that has just started, have nothing to report. */
	private void log(QuorumState before, QuorumStatus status) {
		if (status.state() == QuorumState.LOST && this.membership.isActive()) {
			logger.atWarn()
				.addKeyValue("answering", status.answering())
				.addKeyValue("required", status.required())
				.log("This member has lost its quorum: {} of {} members answer, and {} must", status.answering(),
						status.expected(), status.required());
		}
		else if (before == QuorumState.LOST) {
			logger.atInfo()
				.addKeyValue("answering", status.answering())
				.log("This member has a quorum again: {} of {} members answer", status.answering(), status.expected());
		}
	}

	private QuorumTracker.Sight sight(List<ClusterMember> members) {
		int answering = 0;
		int expected = this.missing.look(members, this.runtime.wallClock());
		for (ClusterMember member : members) {
			answering += (member.isPresent() && !member.suspect()) ? 1 : 0;
			expected += member.hasLeft() ? 0 : 1;
		}
		this.met |= answering > 1;
		Memberlist memberlist = this.membership.memberlist();
		boolean formed = this.met || (expected <= 1 && memberlist.config().seeds().isEmpty());
		int worst = memberlist.config().probe().awarenessMaxMultiplier() - 1;
		boolean doubts = expected > 1 && worst > 0 && memberlist.healthScore() >= worst;
		return new QuorumTracker.Sight(answering, expected, formed, this.membership.isActive(), doubts);
	}

}
