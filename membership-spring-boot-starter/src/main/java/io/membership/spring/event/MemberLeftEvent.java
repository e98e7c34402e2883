package io.membership.spring.event;

import io.membership.ClusterMember;

/**
 * Published when a member has left gracefully, or has crashed, restarted or become
 * unreachable after it announced its leave. The announcement, a
 * {@link MemberUpdatedEvent}, can be missing.
 * <p>
 * With Serf's protocol, this event can follow a {@link MemberFailedEvent} for the same
 * departure: when an operator removes the member, or when it turns out to have left, for
 * example during a partition. Handling a departure must therefore be idempotent.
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
