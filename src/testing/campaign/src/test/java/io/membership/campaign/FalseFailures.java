package io.membership.campaign;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.cluster.ClusterEvent;

/**
 * Counts the reports that a member has failed although its process still runs. Partitions
 * and long pauses justify them, so the number only compares two detectors. Nothing
 * justifies a confirmed failure of a running process, or a failure after a short outage.
 */
final class FalseFailures implements Checker {

	private static final long RESTART_NANOS = 2_000_000_000L;

	private final Swarm swarm;

	private final Report report;

	FalseFailures(Swarm swarm, Report report) {
		this.swarm = swarm;
		this.report = report;
	}

	@Override
	public void told(Life at, ClusterEvent event) {
		if (event instanceof ClusterEvent.MembersChanged change && change.type() == MemberChange.FAILED) {
			for (ClusterMember member : change.members()) {
				if (this.swarm.up().stream().anyMatch((life) -> life.is(member))) {
					failed(at, member);
				}
			}
		}
	}

	/**
	 * A dead message names no run, so a member that has just started can apply the
	 * failure of a previous run to one that started with it. That is a documented limit
	 * of the wire format, and says nothing about the detector.
	 */
	private boolean hasRestartedWith(Life at, ClusterMember member) {
		long since = this.swarm.now() - RESTART_NANOS;
		return at.started > since
				&& this.swarm.up().stream().anyMatch((life) -> life.is(member) && life.started > since);
	}

	private void failed(Life at, ClusterMember member) {
		if (!hasRestartedWith(at, member)) {
			this.report.falseFailure();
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
