package io.membership.campaign;

import java.util.HashMap;
import java.util.Map;

import io.membership.cluster.ClusterEvent;
import io.membership.cluster.ClusterMember;
import io.membership.cluster.MemberEventType;
import org.jspecify.annotations.Nullable;

/**
 * A member is told of changes in an order that makes sense. While only single members
 * suffer, no member without a fault is suspected or declared dead, whatever happens to
 * its observers.
 */
final class Verdicts implements Checker {

	/** A justified accusation may still travel so long after the end of its reason. */
	private static final long GRACE = 12_000_000_000L;

	/**
	 * A probe may last so many intervals if the member doubts itself: eight, and the one
	 * in which it began.
	 */
	private static final int LONGEST_PROBE = 9;

	private final Swarm swarm;

	private final long grace;

	private final Map<Life, Map<String, Boolean>> present = new HashMap<>();

	Verdicts(Swarm swarm) {
		this.swarm = swarm;
		long interval = swarm.scenario.settings().of("any").memberlist().probe().interval().toNanos();
		this.grace = Math.max(GRACE, LONGEST_PROBE * interval);
	}

	@Override
	public void told(Life at, ClusterEvent event) {
		if (event instanceof ClusterEvent.Suspicion suspicion && suspicion.member().suspect()) {
			judge(at, suspicion.member(), "suspects");
		}
		if (event instanceof ClusterEvent.Membership change) {
			for (ClusterMember member : change.members()) {
				changed(at, change.type(), member);
			}
		}
	}

	private void changed(Life at, MemberEventType type, ClusterMember member) {
		Map<String, Boolean> before = this.present.computeIfAbsent(at, (life) -> new HashMap<>());
		@Nullable Boolean was = before.get(member.name());
		boolean legal = switch (type) {
			case JOIN -> was == null || !was;
			case UPDATE -> was != null;
			case FAILED -> was != null && was;
			case LEAVE, REAP -> was != null;
		};
		if (!legal) {
			this.swarm.broken(at + " is told " + type + " of " + member + ", which was "
					+ ((was == null) ? "unknown" : was ? "present" : "gone"));
		}
		if (type == MemberEventType.REAP) {
			before.remove(member.name());
		}
		else if (type != MemberEventType.UPDATE) {
			before.put(member.name(), type == MemberEventType.JOIN);
		}
		if (type == MemberEventType.FAILED) {
			judge(at, member, "sees the failure of");
		}
	}

	@Override
	public String toString() {
		return "Verdicts are justified";
	}

	private void judge(Life at, ClusterMember member, String verdict) {
		Disturbances disturbances = this.swarm.disturbances;
		// a member that was asleep also hears what was true meanwhile
		long since = disturbances.blindSince(at.node.name, this.swarm.now()) - this.grace;
		if (this.swarm.isCalm() && !disturbances.since(member.name(), since)) {
			this.swarm.broken(at + " " + verdict + " " + member.name() + ", which has no fault");
		}
	}

}
