package io.membership.campaign;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

import io.membership.ClusterMember;
import io.membership.campaign.MemberTransitions.Condition;
import io.membership.cluster.SerfEvent;

/** Each member event is one of the documented {@link MemberTransitions}. */
final class MemberTransitionChecker implements Checker {

	private final CampaignCluster cluster;

	private final Map<MemberRun, MemberTransitions> listeners = new HashMap<>();

	MemberTransitionChecker(CampaignCluster cluster) {
		this.cluster = cluster;
	}

	@Override
	public void told(MemberRun at, SerfEvent event) {
		if (event instanceof SerfEvent.MembersChanged change) {
			MemberTransitions listener = this.listeners.computeIfAbsent(at, (run) -> new MemberTransitions());
			for (ClusterMember member : change.members()) {
				String violation = listener.check(change.type(), member, conditionsOf(at));
				if (violation != null) {
					this.cluster.broken("the listener of " + at + " got an undocumented event: " + violation);
				}
			}
		}
	}

	private Set<Condition> conditionsOf(MemberRun run) {
		Set<Condition> conditions = EnumSet.of(Condition.SERF);
		if (this.cluster.scenario.settings().coalescing()) {
			conditions.add(Condition.COALESCING);
		}
		if (run.cluster != null && run.cluster.metrics().listeners().merged() > 0) {
			conditions.add(Condition.FULL_QUEUE);
		}
		return conditions;
	}

	@Override
	public String toString() {
		return "Member events follow the life cycle";
	}

}
