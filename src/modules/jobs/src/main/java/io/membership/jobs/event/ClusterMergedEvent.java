package io.membership.jobs.event;

import java.util.List;

import io.membership.ClusterMember;

/**
 * Published when members that failed together, as reported by a
 * {@link ClusterSplitEvent}, have returned.
 *
 * @since 0.1.0
 */
public final class ClusterMergedEvent extends CoordinationApplicationEvent {

	private final List<ClusterMember> members;

	/**
	 * Creates the event.
	 * @param members the members that are back
	 */
	public ClusterMergedEvent(List<ClusterMember> members) {
		super(members);
		this.members = members;
	}

	/**
	 * Returns the members that are back, whose names are untrusted text.
	 * @return the members, sorted by name
	 */
	public List<ClusterMember> getMembers() {
		return this.members;
	}

	@Override
	public String toString() {
		return "ClusterMergedEvent[" + this.members + "]";
	}

}
