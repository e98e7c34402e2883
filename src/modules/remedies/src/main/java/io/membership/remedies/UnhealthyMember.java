package io.membership.remedies;

import io.membership.ClusterMember;

/**
 * A member that is unhealthy, or that has recovered and is still being remediated.
 *
 * @param member the member
 * @param problem why it is unhealthy; empty if it has recovered
 * @param since when its health last changed
 */
record UnhealthyMember(ClusterMember member, String problem, long since) {

	String name() {
		return this.member.name();
	}

	boolean isUnhealthy() {
		return !this.problem.isEmpty();
	}

}
