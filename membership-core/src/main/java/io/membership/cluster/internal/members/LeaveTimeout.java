package io.membership.cluster.internal.members;

import java.time.Duration;
import java.util.function.Consumer;

import io.membership.MemberStatus;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.gossip.Memberlist;

/**
 * Times out the leaving state. A leave takes a few seconds, so a member that still
 * responds after that is considered alive again, even if its refutation has not arrived.
 * Otherwise it would be leaving forever, and a later crash would look like a leave. A
 * member that needs longer repeats its intent. Confined to the event loop.
 */
public final class LeaveTimeout {

	private static final Duration MAX_LEAVE_DURATION = Duration.ofSeconds(15);

	private final ClusterContext context;

	private final Memberlist memberlist;

	private final ClusterView view;

	public LeaveTimeout(ClusterContext context, Memberlist memberlist, ClusterView view) {
		this.context = context;
		this.memberlist = memberlist;
		this.view = view;
	}

	/**
	 * Starts the timeout for a leaving member.
	 * @param member the member with the time of its intent
	 * @param stays called if it answers although it should have left
	 */
	void schedule(MemberEntry member, Consumer<MemberEntry> stays) {
		this.context.schedule(MAX_LEAVE_DURATION, () -> ifLeaving(member.name(), (entry) -> {
			if (entry.statusTime() == member.statusTime()) {
				pingLeavingMember(entry, stays);
			}
			else {
				schedule(entry, stays);
			}
		}));
	}

	private void pingLeavingMember(MemberEntry asked, Consumer<MemberEntry> stays) {
		this.memberlist.ping(asked.member()).whenComplete((roundTrip, failure) -> ifLeaving(asked.name(), (entry) -> {
			if (failure == null) {
				stays.accept(entry);
			}
			else {
				schedule(entry, stays);
			}
		}));
	}

	private void ifLeaving(String name, Consumer<MemberEntry> action) {
		MemberEntry entry = this.view.get(name);
		if (entry != null && entry.state() == MemberStatus.LEAVING) {
			action.accept(entry);
		}
	}

}
