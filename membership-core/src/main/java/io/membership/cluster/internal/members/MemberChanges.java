package io.membership.cluster.internal.members;

import java.util.List;
import java.util.function.BiConsumer;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.cluster.SerfEvent;
import io.membership.cluster.internal.base.EventDispatcher;
import org.jspecify.annotations.Nullable;

/**
 * Publishes membership changes to readers, the extension and listeners. Confined to the
 * event loop.
 */
public record MemberChanges(ClusterView view, MemberReader reader, BiConsumer<ClusterMember, Boolean> extensionListener,
		@Nullable Coordinates coordinates, EventDispatcher eventDispatcher) {

	/** Publishes the current state of a member without notifying the listeners. */
	void updateView(MemberEntry member) {
		this.view.put(member);
		this.extensionListener.accept(member.toMember(), true);
	}

	/** Publishes the current state of a member and notifies the listeners. */
	void publishChange(MemberEntry member, MemberChange type) {
		updateView(member);
		this.eventDispatcher.dispatch(new SerfEvent.MembersChanged(type, List.of(member.toMember())));
	}

	/** Notifies the listeners that a member has announced or withdrawn its leave. */
	void publishStatusOnlyUpdate(String name) {
		ClusterMember member = this.reader.findByName(name).orElseThrow();
		this.eventDispatcher.dispatch(new SerfEvent.MembersChanged(MemberChange.UPDATED, List.of(member), true));
	}

	/** Notifies the listeners that gossip suspects a member, or no longer does. */
	void publishSuspicionChange(MemberChange type, ClusterMember member) {
		this.eventDispatcher.dispatch(new SerfEvent.MembersChanged(type, List.of(member)));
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
