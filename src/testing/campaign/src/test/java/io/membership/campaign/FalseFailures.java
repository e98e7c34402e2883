package io.membership.campaign;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.cluster.SerfEvent;

/**
 * Counts the reports that a member has failed although its process still runs. Partitions
 * and long pauses justify them, so the number only compares two detectors. Nothing
 * justifies a confirmed failure of a running process, a failure after a short outage, or
 * one on the observer's own side of a partition.
 */
final class FalseFailures implements Checker {

	/** The length of a probe and a suspicion that an earlier fault may have caused. */
	private static final int SUSPICION_INTERVALS = 30;

	private final Swarm swarm;

	private final Report report;

	FalseFailures(Swarm swarm, Report report) {
		this.swarm = swarm;
		this.report = report;
	}

	@Override
	public void told(Life at, SerfEvent event) {
		if (event instanceof SerfEvent.MembersChanged change && change.type() == MemberChange.FAILED) {
			for (ClusterMember member : change.members()) {
				this.swarm.up().stream().filter((life) -> life.is(member)).forEach((life) -> failed(at, life, member));
			}
		}
	}

	private void failed(Life at, Life running, ClusterMember member) {
		this.report.falseFailure();
		long interval = at.cluster.config().memberlist().probe().interval().toNanos();
		if (!this.swarm.isHostile() && this.swarm.disturbances.connectedSince(at.node, running.node,
				this.swarm.now() - SUSPICION_INTERVALS * interval)) {
			this.swarm.broken(at + " sees the failure of " + member.name() + ", which it could reach all along");
		}
		this.swarm.disturbances.expelled(member.name(), this.swarm.now());
		this.swarm.disturbances.expelled(at.node.name, this.swarm.now());
		if (member.failureConfirmed() && !this.swarm.isForged()) {
			this.swarm.broken(at + " sees a confirmed failure of " + member.name() + ", which is running");
		}
		if (this.swarm.hasOnlyShortOutages() && this.swarm.up().size() == this.swarm.nodes().size()) {
			this.swarm.broken(at + " sees the failure of " + member.name() + " after a short outage");
		}
	}

}
