package io.membership.remedies;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.membership.ClusterMember;

/**
 * Tracks which members are unhealthy and since when. Time is passed in by the caller.
 */
final class UnhealthyMembers {

	private Map<String, UnhealthyMember> all = Map.of();

	private int members;

	private int unhealthy;

	/**
	 * Updates the health of all members.
	 * @param seen all known members
	 * @param critical names of members whose services are all critical
	 * @param remediated names of members that are being remediated
	 * @param lost names of members that were reaped during their remediation; they remain
	 * unhealthy
	 * @param now the time
	 */
	void check(List<ClusterMember> seen, Set<String> critical, Set<String> remediated, Set<String> lost, long now) {
		Map<String, UnhealthyMember> next = new HashMap<>();
		this.members = 0;
		this.unhealthy = 0;
		for (ClusterMember member : seen) {
			if (member.hasLeft()) {
				continue;
			}
			String problem = problem(member, critical);
			this.members++;
			this.unhealthy += problem.isEmpty() ? 0 : 1;
			if (!problem.isEmpty() || remediated.contains(member.name())) {
				UnhealthyMember before = this.all.get(member.name());
				long since = (before != null && before.isUnhealthy() == !problem.isEmpty()) ? before.since() : now;
				next.put(member.name(), new UnhealthyMember(member, problem, since));
			}
		}
		for (String name : lost) {
			UnhealthyMember before = this.all.get(name);
			if (before != null && before.isUnhealthy() && next.putIfAbsent(name, before) == null) {
				this.members++;
				this.unhealthy++;
			}
		}
		this.all = next;
	}

	private static String problem(ClusterMember member, Set<String> critical) {
		if (member.hasFailed()) {
			return "it has failed";
		}
		if (member.suspect()) {
			return "it is not responding";
		}
		return critical.contains(member.name()) ? "all its services are critical" : "";
	}

	/** Returns the tracked members, ordered by the time of their last health change. */
	List<UnhealthyMember> inOrder() {
		List<UnhealthyMember> sorted = new ArrayList<>(this.all.values());
		sorted.sort(Comparator.comparingLong(UnhealthyMember::since).thenComparing(UnhealthyMember::name));
		return sorted;
	}

	boolean isUnhealthy(String name) {
		return !problem(name).isEmpty();
	}

	/** Returns why a member is unhealthy, or an empty string if it is healthy. */
	String problem(String name) {
		UnhealthyMember target = this.all.get(name);
		return (target != null) ? target.problem() : "";
	}

	/** Returns the number of members that have not left. */
	int members() {
		return this.members;
	}

	/** Returns the number of members that are currently unhealthy, however briefly. */
	int unhealthy() {
		return this.unhealthy;
	}

}
