package io.membership.spring.event;

import io.membership.ClusterMember;

/**
 * Published when a member has failed: its process has exited, or it was suspected and did
 * not refute in time. If a member restarts before its failure is detected, this event is
 * followed immediately by a {@link MemberJoinedEvent}.
 * <p>
 * A process that is seen to exit can fail without a {@link MemberSuspectedEvent}. With
 * Serf's protocol, a {@link MemberLeftEvent} can follow for the same departure, and a
 * member that was leaving is reported as left instead.
 *
 * @since 0.1.0
 */
public final class MemberFailedEvent extends MemberEvent {

	/**
	 * Creates the event.
	 * @param member the member after the change
	 */
	public MemberFailedEvent(ClusterMember member) {
		super(member);
	}

	/**
	 * Returns whether the member's process is known to have exited, or to have shut the
	 * member down without leaving. Otherwise the member was only silent, and may still be
	 * running behind a partition or in a long pause. A later confirmation changes the
	 * member, but publishes no second event.
	 * @return whether the failure is confirmed
	 * @see ClusterMember#failureConfirmed()
	 */
	public boolean isConfirmed() {
		return getMember().failureConfirmed();
	}

}
