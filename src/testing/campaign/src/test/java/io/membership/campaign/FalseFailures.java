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

	private final CampaignCluster cluster;

	private final Report report;

	FalseFailures(CampaignCluster cluster, Report report) {
		this.cluster = cluster;
		this.report = report;
	}

	@Override
	public void told(MemberRun at, SerfEvent event) {
		if (event instanceof SerfEvent.MembersChanged change && change.type() == MemberChange.FAILED) {
			for (ClusterMember member : change.members()) {
				this.cluster.up().stream().filter((run) -> run.is(member)).forEach((run) -> failed(at, run, member));
			}
		}
	}

	private void failed(MemberRun at, MemberRun running, ClusterMember member) {
		this.report.falseFailure();
		long interval = at.cluster.config().memberlist().probe().interval().toNanos();
		if (!this.cluster.isHostile() && this.cluster.disturbances.connectedSince(at.node, running.node,
				this.cluster.now() - SUSPICION_INTERVALS * interval)) {
			this.cluster.broken(at + " sees the failure of " + member.name() + ", which it could reach all along");
		}
		this.cluster.disturbances.expelled(member.name(), this.cluster.now());
		this.cluster.disturbances.expelled(at.node.name, this.cluster.now());
		if (member.failureConfirmed() && !this.cluster.isForged()) {
			this.cluster.broken(at + " sees a confirmed failure of " + member.name() + ", which is running");
		}
		if (this.cluster.hasOnlyShortOutages() && this.cluster.up().size() == this.cluster.nodes().size()) {
			this.cluster.broken(at + " sees the failure of " + member.name() + " after a short outage");
		}
	}

}
