package io.membership.spring.event;

import io.membership.ClusterMember;
import io.membership.MemberStatus;

/**
 * Published when a member has changed its tags or address, has begun to shut down
 * gracefully, or has withdrawn that announcement. A member that is shutting down has the
 * status {@link MemberStatus#LEAVING} and should get no new work. It can have been
 * suspected before, and can become alive again.
 * <p>
 * The event is also published when only the protocol versions or memberlist's metadata
 * have changed, and in place of changes that were merged. Compare {@link #getMember()}
 * with {@link #getPreviousMember()} to find out what differs.
 *
 * @since 0.1.0
 */
public final class MemberUpdatedEvent extends MemberEvent {

	private final ClusterMember previousMember;

	/**
	 * Creates the event.
	 * @param previousMember the member before the change
	 * @param member the member after the change
	 */
	public MemberUpdatedEvent(ClusterMember previousMember, ClusterMember member) {
		super(member);
		this.previousMember = previousMember;
	}

	/**
	 * Returns the member before the change.
	 * @return the member as the preceding event about it reported it
	 */
	public ClusterMember getPreviousMember() {
		return this.previousMember;
	}

}
