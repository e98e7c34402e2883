package io.membership.spring.event;

import java.util.Optional;

import io.membership.ClusterMember;
import io.membership.coordination.CoordinationEvent;
import io.membership.spring.LocalNode;

/**
 * Published at startup and whenever the oldest member changes. Each side of a partition
 * has a different oldest member.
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
	 * Returns the previous oldest member.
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
