package io.membership.cluster.internal.members;

import java.time.Duration;
import java.util.Arrays;

import io.membership.MemberStatus;
import io.membership.Timings;
import io.membership.cluster.ClusterMetrics;
import io.membership.cluster.internal.base.Broadcasts;
import io.membership.cluster.internal.base.Clocks;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.base.ClusterSnapshot;
import io.membership.gossip.internal.node.ProtocolLayer;
import io.membership.wire.SerfCodec;
import io.membership.wire.SerfMessage;
import org.jspecify.annotations.Nullable;

/**
 * Sends this member's join and leave intents, and relays those of others. Confined to the
 * event loop.
 */
public final class Intents {

	/** How long a newcomer waits until its sponsor has announced its intent. */
	private static final Duration SPONSOR_TIMEOUT = Timings.INTRODUCTION;

	private final ClusterContext context;

	private final ProtocolLayer.Context gossip;

	private final Clocks clocks;

	private final Members members;

	private final IntentRules rules;

	private final Broadcasts broadcasts;

	private final ClusterSnapshot snapshot;

	/** The intent that the sponsor of this member has not announced yet. */
	private byte @Nullable [] entrusted;

	public Intents(ClusterContext context, ProtocolLayer.Context gossip, Clocks clocks, Members members,
			IntentRules rules, Broadcasts broadcasts, ClusterSnapshot snapshot) {
		this.context = context;
		this.gossip = gossip;
		this.clocks = clocks;
		this.members = members;
		this.rules = rules;
		this.broadcasts = broadcasts;
		this.snapshot = snapshot;
	}

	/**
	 * Announces that this member intends to be a member: after a join, or when another
	 * member announces its leave. The intent of a newcomer goes through its seed, so that
	 * simultaneous joins share packets.
	 */
	public void join() {
		SerfMessage.Join join = new SerfMessage.Join(this.clocks.member().time(), this.context.name());
		this.rules.join(join);
		byte[] encoded = SerfCodec.encode(join);
		if (this.gossip.sendToSponsor(encoded)) {
			this.entrusted = encoded;
			this.context.after(SPONSOR_TIMEOUT, this::announceEntrusted);
		}
		else {
			this.entrusted = null;
			this.broadcasts.intents().announce(encoded, null);
		}
		this.clocks.show(this.context.metrics());
	}

	private void announceEntrusted() {
		if (this.entrusted != null) {
			this.broadcasts.intents().announce(this.entrusted, null);
			this.entrusted = null;
		}
	}

	/**
	 * Announces that this member leaves.
	 * @return the announcement, which must reach every member before gossip reports that
	 * this one is gone
	 */
	public byte[] leave() {
		this.entrusted = null;
		this.snapshot.leave();
		return leave(this.context.name(), false, () -> {
		});
	}

	/**
	 * Announces that a member leaves.
	 * @param announced called when the announcement has been gossiped
	 * @return the announcement
	 */
	public byte[] leave(String node, boolean prune, Runnable announced) {
		if (!node.equals(this.context.name())) {
			// A Serf agent that learns of a leave through push/pull adds one to its time,
			// and ignores an intent that is not later.
			this.clocks.member().increment();
		}
		SerfMessage.Leave leave = new SerfMessage.Leave(this.clocks.member().time(), node, prune);
		this.clocks.member().increment();
		this.rules.leave(leave);
		this.clocks.show(this.context.metrics());
		boolean alone = this.members.in(MemberStatus.ALIVE)
			.stream()
			.allMatch((entry) -> entry.name().equals(this.context.name()));
		byte[] encoded = SerfCodec.encode(leave);
		if (alone) {
			announced.run();
		}
		else {
			this.broadcasts.intents().announce(encoded, announced);
		}
		return encoded;
	}

	/**
	 * Applies a received join intent.
	 * @param message its bytes, which are relayed unchanged if the intent is new
	 */
	public void receive(SerfMessage.Join join, byte[] message) {
		if (Arrays.equals(message, this.entrusted)) {
			this.entrusted = null;
		}
		if (this.rules.join(join)) {
			passOn(message, this.gossip.endSponsorship(join.node()));
		}
	}

	/**
	 * Applies a received leave intent.
	 * @param message its bytes, which are relayed unchanged if the intent is new
	 */
	public void receive(SerfMessage.Leave leave, byte[] message) {
		if (this.rules.leave(leave)) {
			passOn(message, false);
		}
	}

	private void passOn(byte[] message, boolean asSponsor) {
		this.context.metrics().increment(ClusterMetrics.Counter.INTENTS);
		if (asSponsor) {
			this.broadcasts.intents().announce(message, null);
		}
		else {
			this.broadcasts.intents().queue(message, null);
		}
	}

}
