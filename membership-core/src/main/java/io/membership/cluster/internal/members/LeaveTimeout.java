package io.membership.cluster.internal.members;

import java.time.Duration;
import java.util.function.Consumer;

import io.membership.cluster.MemberState;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.gossip.Memberlist;

/**
 * Looks after members that are said to leave. A leave takes a few seconds. A member that
 * still answers after them stays, even if its refutation has not arrived: otherwise it
 * would be leaving forever, and its later crash would look like a leave. Confined to the
 * event loop.
 */
public final class LeaveTimeout {

	private static final Duration LONGEST_LEAVE = Duration.ofSeconds(15);

	private final ClusterContext context;

	private final Memberlist memberlist;

	private final ClusterView view;

	public LeaveTimeout(ClusterContext context, Memberlist memberlist, ClusterView view) {
		this.context = context;
		this.memberlist = memberlist;
		this.view = view;
	}

	/**
	 * Starts to look after a member that is leaving.
	 * @param name its name
	 * @param stays called if it answers although it should have left
	 */
	void begin(String name, Consumer<MemberEntry> stays) {
		this.context.after(LONGEST_LEAVE, () -> ifLeaving(name, (entry) -> ping(entry, stays)));
	}

	private void ping(MemberEntry asked, Consumer<MemberEntry> stays) {
		this.memberlist.ping(asked.member()).whenComplete((roundTrip, failure) -> ifLeaving(asked.name(), (entry) -> {
			if (failure == null) {
				stays.accept(entry);
			}
			else {
				begin(entry.name(), stays);
			}
		}));
	}

	private void ifLeaving(String name, Consumer<MemberEntry> action) {
		MemberEntry entry = this.view.get(name);
		if (entry != null && entry.state() == MemberState.LEAVING) {
			action.accept(entry);
		}
	}

}
