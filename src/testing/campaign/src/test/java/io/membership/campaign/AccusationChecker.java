package io.membership.campaign;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.cluster.SerfEvent;

/**
 * While faults affect only single members, no member without a fault is suspected or
 * declared dead, whatever happens to its observers.
 */
final class AccusationChecker implements Checker {

	/** A justified accusation may still travel so long after the end of its reason. */
	private static final long GRACE = 12_000_000_000L;

	/**
	 * A probe may last so many intervals if the member doubts itself: eight, and the one
	 * in which it began.
	 */
	private static final int LONGEST_PROBE = 9;

	private final CampaignCluster cluster;

	private final long grace;

	AccusationChecker(CampaignCluster cluster) {
		this.cluster = cluster;
		long interval = cluster.scenario.settings().of("any").memberlist().probe().interval().toNanos();
		this.grace = Math.max(GRACE, LONGEST_PROBE * interval);
	}

	@Override
	public void told(MemberRun at, SerfEvent event) {
		if (event instanceof SerfEvent.MembersChanged change) {
			for (ClusterMember member : change.members()) {
				if (change.type() == MemberChange.SUSPECTED) {
					judge(at, member, "suspects");
				}
				else if (change.type() == MemberChange.FAILED) {
					judge(at, member, "sees the failure of");
				}
			}
		}
	}

	@Override
	public String toString() {
		return "Verdicts are justified";
	}

	private void judge(MemberRun at, ClusterMember member, String verdict) {
		Disturbances disturbances = this.cluster.disturbances;
		// a member that was asleep also hears what was true meanwhile
		long since = disturbances.blindSince(at.node.name, this.cluster.now()) - this.grace;
		if (this.cluster.isCalm() && !disturbances.since(member.name(), since)) {
			this.cluster.broken(at + " " + verdict + " " + member.name() + ", which has no fault");
		}
	}

}
