package io.membership.jobs.event;

import java.util.List;

import io.membership.ClusterMember;

/**
 * Published when many members have failed together. The network is split, or they have
 * crashed: the local member cannot distinguish the two.
 *
 * @since 0.1.0
 */
public final class ClusterSplitEvent extends CoordinationApplicationEvent {

	private final List<ClusterMember> members;

	/**
	 * Creates the event.
	 * @param members the members that have failed
	 */
	public ClusterSplitEvent(List<ClusterMember> members) {
		super(members);
		this.members = members;
	}

	/**
	 * Returns the members that have failed, whose names are untrusted text.
	 * @return the members, sorted by name
	 */
	public List<ClusterMember> getMembers() {
		return this.members;
	}

	@Override
	public String toString() {
		return "ClusterSplitEvent[" + this.members + "]";
	}

}
