package io.membership.spring.event;

import io.membership.ClusterMember;

/**
 * Published when a node has become a member, for the first time or again.
 *
 * @since 0.1.0
 */
public final class MemberJoinedEvent extends MemberEvent {

	/**
	 * Creates the event.
	 * @param member the member after the change
	 */
	public MemberJoinedEvent(ClusterMember member) {
		super(member);
	}

}
