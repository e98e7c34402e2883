package io.membership.spring.event;

import io.membership.ClusterMember;

/**
 * Published when a node has become a member, for the first time or again.
 * <p>
 * It can follow a {@link MemberFailedEvent} or a {@link MemberLeftEvent}. The application
 * of the member may still be starting, so its web server may refuse connections, and tags
 * that it sets at runtime may be missing. A member can also join while it is already
 * leaving, so check its status.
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
