package io.membership.spring.event;

import java.util.Optional;

import io.membership.ClusterMember;
import io.membership.coordination.CoordinationEvent;
import io.membership.spring.LocalNode;

/**
 * Published when another member is the oldest one that the local member sees, and at the
 * start. Two halves of a split cluster have two oldest members.
 *
 * @since 0.1.0
 */
public final class OldestMemberChangedEvent extends CoordinationApplicationEvent {

	private final CoordinationEvent.OldestChanged change;

	OldestMemberChangedEvent(LocalNode source, CoordinationEvent.OldestChanged change) {
		super(source);
		this.change = change;
	}

	/**
	 * Returns the oldest member until now.
	 * @return the member; empty at the start
	 */
	public Optional<ClusterMember> getPrevious() {
		return this.change.previous();
	}

	/**
	 * Returns the oldest member.
	 * @return the member, whose name and tags are untrusted text
	 */
	public ClusterMember getOldest() {
		return this.change.oldest();
	}

	@Override
	public String toString() {
		return "OldestMemberChangedEvent[" + getOldest() + "]";
	}

}
