package io.membership.spring.event;

import io.membership.ClusterMember;

/**
 * Published when a failed or left member has been removed, after its retention period or
 * because an operator pruned it, which only Serf's protocol reports. Also published when
 * a member is dropped from a full member list; it then has the status {@code FAILED}, but
 * may be healthy.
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
