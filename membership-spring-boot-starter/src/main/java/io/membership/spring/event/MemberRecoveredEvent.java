package io.membership.spring.event;

import io.membership.ClusterMember;

/**
 * Published when a suspected member has refuted the suspicion. It is alive again, unless
 * it is leaving: it then keeps the status {@code LEAVING}. A member that returns after a
 * failure causes a {@link MemberJoinedEvent} instead.
 *
 * @since 0.1.0
 */
public final class MemberRecoveredEvent extends MemberEvent {

	/**
	 * Creates the event.
	 * @param member the member after the change
	 */
	public MemberRecoveredEvent(ClusterMember member) {
		super(member);
	}

}
