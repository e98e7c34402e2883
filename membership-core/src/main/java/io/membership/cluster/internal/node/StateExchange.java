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
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds Serf's part to a push/pull: the three clocks, the Lamport times of the members,
 * the members that have left, and the recent user events. Joins and leaves from a
 * received state are not relayed, but missed user events may be. Confined to the event
 * loop.
 */
final class StateExchange {

	private static final Logger logger = LoggerFactory.getLogger(StateExchange.class);

	private final Consumer<DropReason> dropCounter;

	private final Clocks clocks;

	private final Members members;

	private final IntentRules intentRules;

	private final UserEvents events;

	private final OutgoingEvents outgoingEvents;

	private final Predicate<String> hasPendingNameClaim;

	private int joinsIgnoringOldEvents;

	private boolean ignoreOldEventsOnInitialJoin;

	/**
	 * Whether an initial join that ignores old events is in progress, and no state has
	 * been merged since it began.
	 */
	private boolean ignoreOldEventsInNextMerge;

	StateExchange(Consumer<DropReason> dropCounter, Clocks clocks, Members members, IntentRules intentRules,
			UserEvents events, OutgoingEvents outgoingEvents, Predicate<String> hasPendingNameClaim) {
		this.dropCounter = dropCounter;
		this.clocks = clocks;
		this.members = members;
		this.intentRules = intentRules;
		this.events = events;
		this.outgoingEvents = outgoingEvents;
		this.hasPendingNameClaim = hasPendingNameClaim;
	}

	/**
	 * Whether this member ignores user events from before its first join. Otherwise, it
	 * receives events of any age. Called once.
	 */
	void setIgnoreOldEventsOnInitialJoin(boolean ignore) {
		this.ignoreOldEventsOnInitialJoin = ignore;
		if (!ignore) {
			this.events.beginReplay();
		}
	}

	/**
	 * Called when a first join through the seeds begins or ends. As in a Serf agent, a
	 * new member ignores earlier events; a restarted one receives those since its
	 * snapshot.
	 */
	void setInitialJoinInProgress(boolean begins) {
		this.ignoreOldEventsInNextMerge = begins && this.ignoreOldEventsOnInitialJoin;
	}

	void onJoinStarted(boolean ignoreOld) {
		if (ignoreOld) {
			this.joinsIgnoringOldEvents++;
		}
		else {
			this.events.beginReplay();
		}
	}

	void onJoinCompleted(boolean ignoreOld) {
		if (ignoreOld) {
			this.joinsIgnoringOldEvents--;
		}
		else {
			this.events.endReplay();
		}
	}

	byte[] encodeLocalState() {
		List<String> left = new ArrayList<>();
		this.members.withStatus(MemberStatus.LEFT).forEach((entry) -> {
			// Omit a member whose latest known intent is not a leave, or whose name a
			// node at another address is claiming. A Serf agent could apply the leave to
			// the member's next run.
			if (entry.status().hasLeaveIntent() && !this.hasPendingNameClaim.test(entry.name())) {
				left.add(entry.name());
			}
		});
		return SerfCodec.encode(new SerfMessage.PushPull(this.clocks.member().time(), this.members.statusTimes(), left,
				this.clocks.event().time(), this.events.slotsForPushPull(), this.clocks.query().time()));
	}

	void mergeRemoteState(byte[] state, boolean join) {
		SerfMessage.PushPull remote;
		try {
			if (!(SerfCodec.decode(state) instanceof SerfMessage.PushPull decoded)) {
				this.dropCounter.accept(GossipDrop.SERF_MESSAGE_INVALID);
				return;
			}
			remote = decoded;
		}
		catch (WireException ex) {
			this.dropCounter.accept(GossipDrop.SERF_MESSAGE_INVALID);
			logger.warn("The Serf state received in a push/pull cannot be decoded: {}", ex.getMessage());
			return;
		}
		adoptRemoteTime(this.clocks.member(), remote.ltime());
		adoptRemoteTime(this.clocks.event(), remote.eventLtime());
		adoptRemoteTime(this.clocks.query(), remote.queryLtime());
		if (this.members.isJoiningLargeCluster()) {
			// This state is delivered again after the last slice of members is merged.
			// Only the clocks are needed now, or the cluster would discard the events and
			// queries that this member sends in the meantime as too old.
			return;
		}
		this.intentRules.merge(remote);
		this.events.merge(remote, join, this.joinsIgnoringOldEvents > 0 || this.ignoreOldEventsInNextMerge);
		// During the initial join, only the first state determines which events are old.
		// That join may still be waiting for a slow seed. Without this reset, the late
		// reply, or a join by another member, would cause events published in the
		// meantime to be ignored.
		this.ignoreOldEventsInNextMerge = false;
		this.outgoingEvents.onStateExchanged();
	}

	private static void adoptRemoteTime(LamportClock clock, long time) {
		if (time != 0) {
			// Witnessing a time moves the clock one past it. Subtract one so that the
			// clocks become equal, or every push/pull would advance them.
			clock.witnessAllowingJump(time - 1);
		}
	}

}
