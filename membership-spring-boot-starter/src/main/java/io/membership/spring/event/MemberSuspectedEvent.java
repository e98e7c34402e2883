package io.membership.spring.event;

import io.membership.ClusterMember;

/**
 * Published when a member did not answer a probe. It is still a member, and has time to
 * refute.
 * <p>
 * A member that is leaving can be suspected too, and keeps the status {@code LEAVING}.
 *
 * @since 0.1.0
 */
public final class MemberSuspectedEvent extends MemberEvent {

	/**
	 * Creates the event.
	 * @param member the member after the change
	 */
	public MemberSuspectedEvent(ClusterMember member) {
		super(member);
	}

}
