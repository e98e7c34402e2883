package io.membership.spring.event;

import io.membership.ClusterMember;

/**
 * Published when a member has announced its leave and is gone. With Serf's protocol, also
 * when an operator has forced a failed member to leave.
 *
 * @since 0.1.0
 */
public final class MemberLeftEvent extends MemberEvent {

	/**
	 * Creates the event.
	 * @param member the member after the change
	 */
	public MemberLeftEvent(ClusterMember member) {
		super(member);
	}

}
