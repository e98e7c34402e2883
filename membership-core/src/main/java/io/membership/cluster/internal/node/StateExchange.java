package io.membership.cluster.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.membership.MemberStatus;
import io.membership.cluster.internal.base.Clocks;
import io.membership.cluster.internal.base.LamportClock;
import io.membership.cluster.internal.events.OutgoingEvents;
import io.membership.cluster.internal.events.UserEvents;
import io.membership.cluster.internal.members.IntentRules;
import io.membership.cluster.internal.members.Members;
import io.membership.gossip.internal.GossipDrop;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.internal.wire.WireException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds Serf's part to a push/pull: the three clocks, the Lamport times of the members,
 * the members that have left, and the recent user events. Received states are not
 * relayed. Confined to the event loop.
 */
final class StateExchange {

	private static final Logger logger = LoggerFactory.getLogger(StateExchange.class);

	private final Consumer<DropReason> drops;

	private final Clocks clocks;

	private final Members members;

	private final IntentRules rules;

	private final UserEvents events;

	private final OutgoingEvents outgoing;

	private final Predicate<String> isClaimed;

	private int ignoringOld;

	private boolean newcomer;

	/**
	 * Whether the first join through the seeds is under way and has reached no member.
	 */
	private boolean joiningFirst;

	StateExchange(Consumer<DropReason> drops, Clocks clocks, Members members, IntentRules rules, UserEvents events,
			OutgoingEvents outgoing, Predicate<String> isClaimed) {
		this.drops = drops;
		this.clocks = clocks;
		this.members = members;
		this.rules = rules;
		this.events = events;
		this.outgoing = outgoing;
		this.isClaimed = isClaimed;
	}

	/** Whether this member ignores user events from before its first join. */
	void newcomer(boolean ignore) {
		this.newcomer = ignore;
	}

	/**
	 * Called when a first join through the seeds begins or ends. As in a Serf agent, a
	 * new member ignores earlier events; a restarted one receives those since its
	 * snapshot.
	 */
	void joining(boolean begins) {
		this.joiningFirst = begins && this.newcomer;
	}

	/** Called when a join that ignores old events begins or ends. */
	void ignoreOld(boolean begin) {
		this.ignoringOld += begin ? 1 : -1;
	}

	byte[] local() {
		List<String> left = new ArrayList<>();
		this.members.in(MemberStatus.LEFT).forEach((entry) -> {
			// a Serf agent would apply the leave to the member's next run
			if (entry.status().leaveTime() && !this.isClaimed.test(entry.name())) {
				left.add(entry.name());
			}
		});
		return SerfCodec.encode(new SerfMessage.PushPull(this.clocks.member().time(), this.members.statusTimes(), left,
				this.clocks.event().time(), this.events.slots(), this.clocks.query().time()));
	}

	void merge(byte[] state, boolean join) {
		SerfMessage.PushPull remote;
		try {
			if (!(SerfCodec.decode(state) instanceof SerfMessage.PushPull decoded)) {
				this.drops.accept(GossipDrop.SERF_MESSAGE_INVALID);
				return;
			}
			remote = decoded;
		}
		catch (WireException ex) {
			this.drops.accept(GossipDrop.SERF_MESSAGE_INVALID);
			logger.warn("The Serf state received in a push/pull cannot be decoded: {}", ex.getMessage());
			return;
		}
		adopt(this.clocks.member(), remote.ltime());
		adopt(this.clocks.event(), remote.eventLtime());
		adopt(this.clocks.query(), remote.queryLtime());
		this.rules.merge(remote);
		this.events.merge(remote, join, this.ignoringOld > 0 || this.joiningFirst);
		// the join may still wait for a seed that does not answer; events from now on
		// count
		this.joiningFirst = false;
		this.outgoing.met();
	}

	private static void adopt(LamportClock clock, long time) {
		if (time != 0) {
			clock.adopt(time - 1);
		}
	}

}
