package io.membership.campaign;

import java.util.HashMap;
import java.util.Map;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.cluster.ClusterEvent;

/**
 * Counts the reports that a member has failed although its first process still runs.
 * Partitions and long pauses justify them; the number compares two detectors.
 */
final class FalseFailures implements Checker {

	private final Swarm swarm;

	private final Report report;

	private final Map<String, Life> firstLives = new HashMap<>();

	FalseFailures(Swarm swarm, Report report) {
		this.swarm = swarm;
		this.report = report;
	}

	@Override
	public void started(Life life) {
		this.firstLives.putIfAbsent(life.node.name, life);
	}

	@Override
	public void told(Life at, ClusterEvent event) {
		if (event instanceof ClusterEvent.MembersChanged change && change.type() == MemberChange.FAILED) {
			for (ClusterMember member : change.members()) {
				if (this.swarm.up().contains(this.firstLives.get(member.name()))) {
					this.report.falseFailure();
				}
			}
		}
	}

}
