package io.membership.cluster.internal.members;

import io.membership.MemberStatus;
import io.membership.cluster.internal.base.Broadcasts;
import io.membership.cluster.internal.base.Clocks;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.base.ClusterSnapshot;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;

/**
 * Sends this member's join and leave intents, and relays those of others. Confined to the
 * event loop.
 */
public final class Intents {

	private final ClusterContext context;

	private final Clocks clocks;

	private final Members members;

	private final IntentRules rules;

	private final Broadcasts broadcasts;

	private final ClusterSnapshot snapshot;

	public Intents(ClusterContext context, Clocks clocks, Members members, IntentRules rules, Broadcasts broadcasts,
			ClusterSnapshot snapshot) {
		this.context = context;

		this.clocks = clocks;
		this.members = members;
		this.rules = rules;
		this.broadcasts = broadcasts;
		this.snapshot = snapshot;
	}

	/**
	 * Gossips this member's join intent after a join, or to supersede an outdated state.
	 * It needs no direct copies, because the alive message makes this member present. It
	 * replaces the previous one, or two instances with one name, which supersede each
	 * other in every exchange and have no peer to gossip to, would fill the queue.
	 */
	public void broadcastJoin() {
		this.broadcasts.intents().replace(this.context.name(), applyAndEncodeJoin());
	}

	public void refuteLeave() {
		this.broadcasts.intents().originate(applyAndEncodeJoin(), null, null);
	}

	private byte[] applyAndEncodeJoin() {
		SerfMessage.Join join = new SerfMessage.Join(this.clocks.member().time(), this.context.name());
		this.rules.applyJoin(join);
		return SerfCodec.encode(join);
	}

	/**
	 * Announces that this member leaves.
	 * @param announced called when the announcement has been sent and gossiped
	 */
	public void broadcastLeave(Runnable announced) {
		this.snapshot.recordLeave();
		broadcastLeave(this.context.name(), false, announced);
	}

	/**
	 * Announces that a member leaves.
	 * @param announced called when the announcement has been sent and gossiped
	 */
	public void broadcastLeave(String node, boolean prune, Runnable announced) {
		if (!node.equals(this.context.name())) {
			// Skip one Lamport time. A Serf agent that learned of the member's leave by
			// push/pull has stored the time of that leave plus one, and would ignore a
			// forced leave that is not later than that.
			this.clocks.member().increment();
		}
		SerfMessage.Leave leave = new SerfMessage.Leave(this.clocks.member().time(), node, prune);
		this.clocks.member().increment();
		this.rules.applyLeave(leave);
		boolean alone = this.members.withStatus(MemberStatus.ALIVE)
			.stream()
			.allMatch((entry) -> entry.name().equals(this.context.name()));
		if (alone) {
			announced.run();
		}
		else {
			this.broadcasts.intents().originate(SerfCodec.encode(leave), announced, null);
		}
	}

	/**
	 * Applies a received join intent.
	 * @param message its bytes, which are relayed unchanged if the intent is new
	 */
	public void receive(SerfMessage.Join join, byte[] message) {
		if (this.rules.applyJoin(join)) {
			this.broadcasts.intents().relay(message, null);
		}
	}

	/**
	 * Applies a received leave intent.
	 * @param message its bytes, which are relayed unchanged if the intent is new
	 */
	public void receive(SerfMessage.Leave leave, byte[] message) {
		if (this.rules.applyLeave(leave)) {
			this.broadcasts.intents().relay(message, null);
		}
	}

}
