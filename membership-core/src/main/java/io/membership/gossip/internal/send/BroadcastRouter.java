package io.membership.gossip.internal.send;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

import io.membership.gossip.Member;
import io.membership.gossip.TransmitLimitedQueue;
import io.membership.gossip.internal.direct.DirectBroadcast;
import io.membership.gossip.internal.table.AddressRules;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.gossip.internal.table.RecentMap;
import io.membership.wire.Message;
import io.membership.wire.MessageCodec;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a message is sent: by {@link DirectBroadcast} if all members support it,
 * otherwise through the {@link BroadcastQueues} for gossip. A message received by direct
 * broadcast is <em>covered</em>: its sender reaches all members, so it does not need to
 * be relayed. Confined to the event loop.
 */
public final class BroadcastRouter {

	/** A message received by direct broadcast. */
	private static final class Covered {

		private final Message message;

		private final byte[] encoded;

		/** Whether it changed the local state. */
		private boolean applied;

		private Covered(Message message, byte[] encoded) {
			this.message = message;
			this.encoded = encoded;
		}

	}

	private final NodeContext context;

	private final BroadcastQueues queues;

	private final DirectBroadcast directBroadcast;

	private final MemberTable table;

	private final JoinRetransmitter joinRetransmitter;

	/** Whether direct broadcast is enabled. */
	private final boolean enabled;

	/** The message being handled, if it was received by direct broadcast. */
	private @Nullable Covered covered;

	/** Recent covered alive messages that may be held back for address validation. */
	private final Map<ByteBuffer, Boolean> coveredIntroductions = new RecentMap<>(256);

	public BroadcastRouter(NodeContext context, BroadcastQueues queues, DirectBroadcast directBroadcast,
			MemberTable table) {
		this.context = context;
		this.queues = queues;
		this.directBroadcast = directBroadcast;
		this.table = table;
		this.joinRetransmitter = new JoinRetransmitter(context.pauses(), (encoded) -> broadcastDirect(encoded, null));
		this.enabled = context.config().gossip().direct();
	}

	/** Records that this member has joined. */
	public void joined() {
		this.joinRetransmitter.joined();
	}

	/**
	 * Queues a message about a node. It replaces an older one about the same node, and is
	 * encoded here, once.
	 */
	public void membership(String node, Message message, @Nullable Runnable finished) {
		byte[] encoded = (this.covered != null && this.covered.message == message) ? this.covered.encoded
				: MessageCodec.encode(message);
		if (!isCovered(encoded)) {
			this.queues.membership(node, encoded, finished);
		}
		else if (finished != null) {
			finished.run();
		}
	}

	/** Queues a message about a node, even if it is covered. */
	public void gossip(String node, Message message) {
		this.queues.membership(node, MessageCodec.encode(message), null);
	}

	/**
	 * Sends an update about a node that originates here: directly if all members support
	 * that, otherwise like {@link #membership(String, Message, Runnable)}.
	 */
	public void announce(String node, Message message, @Nullable Runnable finished) {
		byte[] encoded = MessageCodec.encode(message);
		if (!broadcastDirect(encoded, finished)) {
			this.queues.membership(node, encoded, finished);
		}
		else if (message instanceof Message.Dead) {
			this.queues.toTheDead(node, encoded);
		}
		else if (this.context.isSelf(node)) {
			this.joinRetransmitter.sent(encoded);
		}
	}

	/** Sends a queue's message directly to all members, if all support that. */
	private boolean directOfQueue(byte[] encoded, @Nullable Runnable sent) {
		boolean direct = broadcastDirect(encoded, sent);
		if (direct) {
			this.joinRetransmitter.sent(encoded);
		}
		return direct;
	}

	/**
	 * Sends a message directly to all members, if all support that; otherwise does
	 * nothing.
	 * @return whether it was sent
	 */
	public boolean broadcastDirect(Message message) {
		return broadcastDirect(MessageCodec.encode(message), null);
	}

	/**
	 * Sends a message directly to all members, unless this member has left: peers would
	 * no longer request retransmissions.
	 * @return whether it was sent; if not, the message needs gossip
	 */
	private boolean broadcastDirect(byte[] encoded, @Nullable Runnable sent) {
		return this.table.isSelfPresent() && reachesAll() && this.directBroadcast.send(encoded, sent);
	}

	/** Returns whether there are other members, and all support direct broadcast. */
	public boolean reachesAll() {
		return reachesAny() && !missesAny();
	}

	/** Returns whether a direct broadcast of this member reaches any other. */
	boolean reachesAny() {
		return receivers() > 0;
	}

	/**
	 * Returns whether any other member can be reached only by gossip.
	 */
	boolean missesAny() {
		return receivers() < this.table.othersCount();
	}

	/** Returns whether a direct broadcast of this member reaches another one. */
	boolean reaches(String name) {
		return this.enabled && this.directBroadcast.reaches(name);
	}

	private int receivers() {
		return this.enabled ? this.directBroadcast.receivers() : 0;
	}

	/**
	 * Handles a covered message, which needs no gossip.
	 * @param trusted whether the sender is a member; an unknown peer must not be able to
	 * cancel gossip
	 */
	public void handleCovered(Message message, byte[] encoded, boolean trusted, Runnable handling) {
		Covered atHand = new Covered(message, encoded);
		this.covered = atHand;
		try {
			handling.run();
		}
		finally {
			this.covered = null;
		}
		if (!atHand.applied && message instanceof Message.Alive alive) {
			if (!isKnown(alive)) {
				this.coveredIntroductions.put(ByteBuffer.wrap(encoded), Boolean.TRUE);
			}
			if (trusted && this.directBroadcast.receivers() == this.table.othersCount()) {
				// this member may be gossiping the same
				withdraw(alive.node(), encoded);
			}
		}
	}

	/** Returns whether a message is already known, as opposed to held back. */
	private boolean isKnown(Message.Alive alive) {
		NodeRecord node = this.table.get(alive.node());
		return node != null && node.status().isPresent() && alive.incarnation() == node.incarnation()
				&& node.isAt(AddressRules.ofWire(alive.addr(), alive.port()));
	}

	/**
	 * Stops the gossip of a message about a node.
	 * @return whether it was still queued
	 */
	public boolean withdraw(String node, byte[] encoded) {
		return this.queues.withdraw(node, encoded);
	}

	private boolean isCovered(byte[] encoded) {
		if (this.covered != null) {
			boolean same = Arrays.equals(this.covered.encoded, encoded);
			this.covered.applied |= same;
			return same && reachesAll();
		}
		return !this.coveredIntroductions.isEmpty()
				&& this.coveredIntroductions.remove(ByteBuffer.wrap(encoded)) != null && reachesAll();
	}

	/** Creates a queue that is drained before the application's broadcasts. */
	public BroadcastQueue newQueue() {
		return laneOf(this.queues.newQueue(null, this.table::clusterSize));
	}

	/** Like {@link #newQueue()}, but sends the oldest broadcasts first. */
	public BroadcastQueue newOrderedQueue() {
		return laneOf(this.queues.newOrderedQueue());
	}

	/** Like {@link #newQueue()}, but for broadcasts that go only to some members. */
	BroadcastQueue newQueue(Predicate<Member> audience, IntSupplier size) {
		return laneOf(this.queues.newQueue(audience, size));
	}

	/** Like {@link #newQueue()}, but transmits each broadcast only once. */
	public BroadcastQueue newSendOnceQueue() {
		return laneOf(this.queues.newSendOnceQueue());
	}

	private BroadcastQueue laneOf(TransmitLimitedQueue queue) {
		return new BroadcastQueue(queue, this::isCovered, this::directOfQueue, this.queues::queued);
	}

}
