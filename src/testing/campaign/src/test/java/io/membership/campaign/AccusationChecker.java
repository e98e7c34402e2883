package io.membership.campaign;

import java.util.HashMap;
import java.util.Map;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.cluster.SerfEvent;
import org.jspecify.annotations.Nullable;

/**
 * Member events arrive in a valid order. While faults affect only single members, no
 * member without a fault is suspected or declared dead, whatever happens to its
 * observers.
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

	private final Map<MemberRun, Map<String, Boolean>> present = new HashMap<>();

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
				else if (change.type() != MemberChange.RECOVERED) {
					changed(at, change.type(), member);
				}
			}
		}
	}

	private void changed(MemberRun at, MemberChange type, ClusterMember member) {
		Map<String, Boolean> before = this.present.computeIfAbsent(at, (run) -> new HashMap<>());
		@Nullable Boolean was = before.get(member.name());
		boolean legal = switch (type) {
			case JOINED -> was == null || !was;
			case UPDATED, SUSPECTED, RECOVERED -> was != null;
			case FAILED -> was != null && was;
			case LEFT, REAPED -> was != null;
		};
		if (!legal) {
			this.cluster.broken(at + " is told " + type + " of " + member + ", which was "
					+ ((was == null) ? "unknown" : was ? "present" : "gone"));
		}
		if (type == MemberChange.REAPED) {
			before.remove(member.name());
		}
		else if (type != MemberChange.UPDATED) {
			before.put(member.name(), type == MemberChange.JOINED);
		}
		if (type == MemberChange.FAILED) {
			judge(at, member, "sees the failure of");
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
