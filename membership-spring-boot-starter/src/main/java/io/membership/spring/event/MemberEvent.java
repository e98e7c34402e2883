package io.membership.spring.event;

import io.membership.ClusterMember;
import io.membership.gossip.Memberlist;

import org.springframework.context.ApplicationEvent;

/**
 * Published when a member, possibly the local one, has changed. Every change of its
 * status, tags or address causes an event, and every event carries the whole member, so
 * one listener of this type can keep a list of members up to date.
 * <p>
 * In a unit test, create an event with
 * {@code new MemberJoinedEvent(ClusterMember.of("a", Map.of("tier", "worker")))}.
 * <p>
 * Events of one member are published in the order of the changes, to one listener at a
 * time. Events are published only between the refresh and the close of the application
 * context; changes before the refresh are published then. Listeners run on a separate
 * thread: a slow one delays only later events. When too many events are waiting, changes
 * of one member are merged into their net effect, and any event can then be missing or
 * occur twice in a row.
 *
 * @since 0.1.0
 */
public abstract sealed class MemberEvent extends ApplicationEvent permits MemberJoinedEvent, MemberUpdatedEvent,
		MemberLeftEvent, MemberFailedEvent, MemberSuspectedEvent, MemberRecoveredEvent, MemberReapedEvent {

	private final ClusterMember member;

	MemberEvent(ClusterMember member) {
		super(member);
		this.member = member;
	}

	/**
	 * Returns the member after the change. Its name and tags come from the network and
	 * are untrusted text. With memberlist's protocol it has no tags;
	 * {@link Memberlist#gossipMember} returns its metadata.
	 * @return the member, immutable
	 */
	public final ClusterMember getMember() {
		return this.member;
	}

	@Override
	public String toString() {
		return getClass().getSimpleName() + "[" + this.member + "]";
	}

}
