package io.membership.cluster.internal.members;

import java.util.List;
import java.util.function.BiConsumer;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.cluster.SerfEvent;
import io.membership.cluster.internal.base.EventDispatcher;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.MemberDetails;
import org.jspecify.annotations.Nullable;

/**
 * Publishes membership changes to the {@link ClusterView}, the protocol extension
 * (channels) and the listeners. Confined to the event loop.
 */
public record MemberChanges(ClusterView view, InternalMemberlist memberlist,
		BiConsumer<ClusterMember, Boolean> extensionListener, @Nullable Coordinates coordinates,
		EventDispatcher eventDispatcher) {

	/** Publishes the current state of a member without notifying the listeners. */
	ClusterMember updateView(MemberEntry entry) {
		MemberDetails member = entry.toMember();
		ClusterMember published = store(entry, member);
		this.extensionListener.accept(member, true);
		return published;
	}

	/**
	 * Stores a member in the view, marked as suspect if the gossip layer suspects it. The
	 * entry cannot say so, because Serf has no such status.
	 */
	private ClusterMember store(MemberEntry entry, MemberDetails member) {
		ClusterMember published = this.memberlist.gossipMember(entry.name())
			.map((seen) -> member.withSuspicion(seen.status(), seen.since()))
			.orElse(member);
		this.view.put(entry, published);
		return published;
	}

	/** Publishes the current state of a member and notifies the listeners. */
	void publishChange(MemberEntry member, MemberChange type) {
		this.eventDispatcher.dispatch(new SerfEvent.MembersChanged(type, List.of(updateView(member))));
	}

	/** Notifies the listeners that a member has announced or withdrawn its leave. */
	void publishStatusOnlyUpdate(ClusterMember member) {
		this.eventDispatcher.dispatch(new SerfEvent.MembersChanged(MemberChange.UPDATED, List.of(member), true));
	}

	/** Notifies the listeners that gossip suspects a member, or no longer does. */
	void publishSuspicionChange(MemberChange type, MemberEntry entry) {
		this.eventDispatcher.dispatch(new SerfEvent.MembersChanged(type, List.of(store(entry, entry.toMember()))));
	}

	/** Removes a member and notifies the listeners. */
	void removeAndPublishReap(MemberEntry last) {
		this.view.remove(last.name());
		if (this.coordinates != null) {
			this.coordinates.forget(last.name());
		}
		this.extensionListener.accept(last.toMember(), false);
		this.eventDispatcher.dispatch(new SerfEvent.MembersChanged(MemberChange.REAPED, List.of(last.toMember())));
	}

}
