package io.membership.spring.event;

import io.membership.ClusterMember;

/**
 * Published with Serf's protocol when a failed or left member has been removed, for
 * example after its retention period or by an operator. With either protocol, it is also
 * published when a member is dropped from a full member list; that member has the status
 * {@code FAILED}, but may be healthy, and no {@link MemberFailedEvent} precedes its
 * removal.
 *
 * @since 0.1.0
 */
public final class MemberReapedEvent extends MemberEvent {

	/**
	 * Creates the event.
	 * @param member the member after the change
	 */
	public MemberReapedEvent(ClusterMember member) {
		super(member);
	}

}
