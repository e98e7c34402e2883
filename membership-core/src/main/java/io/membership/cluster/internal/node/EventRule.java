package io.membership.cluster.internal.node;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

import io.membership.MemberChange;
import io.membership.cluster.ClusterEvent;
import io.membership.cluster.internal.query.IncomingQuery;
import io.membership.internal.runtime.Mailbox;
import org.jspecify.annotations.Nullable;

/**
 * Decides what happens to events when the mailbox of a listener is full. Coalesces
 * changes of one member into their {@linkplain MemberChange#netEffect net effect}, keeps
 * only the latest conflict about this member's name, and drops user events and queries.
 */
final class EventRule implements Mailbox.Rule<ClusterEvent> {

	@Override
	public @Nullable Object key(ClusterEvent event) {
		if (event instanceof ClusterEvent.MembersChanged change && change.members().size() == 1) {
			return change.members().get(0).name();
		}
		return (event instanceof ClusterEvent.NameConflict) ? ClusterEvent.NameConflict.class : null;
	}

	@Override
	public long bytes(ClusterEvent event) {
		if (event instanceof ClusterEvent.User user) {
			return (long) user.payload().length + user.name().length();
		}
		if (event instanceof ClusterEvent.Query query && query.query() instanceof IncomingQuery incoming) {
			return incoming.size();
		}
		return 0;
	}

	/** Splits an event about several members into one for each member. */
	@Override
	public Collection<ClusterEvent> parts(ClusterEvent event) {
		if (!(event instanceof ClusterEvent.MembersChanged change) || change.members().size() == 1) {
			return List.of(event);
		}
		List<ClusterEvent> parts = new ArrayList<>();
		change.members()
			.forEach((member) -> parts
				.add(new ClusterEvent.MembersChanged(change.type(), List.of(member), change.statusOnly())));
		return parts;
	}

	@Override
	public ClusterEvent merge(ClusterEvent first, ClusterEvent last) {
		if (first instanceof ClusterEvent.MembersChanged before && last instanceof ClusterEvent.MembersChanged after) {
			return new ClusterEvent.MembersChanged(before.type().netEffect(after.type()), after.members());
		}
		return last;
	}

	/**
	 * Returns whether the member was forgotten. The number of such events is limited, so
	 * they cannot exhaust memory.
	 */
	@Override
	public boolean isFinal(ClusterEvent merged) {
		return merged instanceof ClusterEvent.MembersChanged change && change.type() == MemberChange.REAPED;
	}

}
