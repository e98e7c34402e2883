package io.membership.gossip.internal.send;

import java.time.Duration;
import java.util.function.IntSupplier;

import io.membership.Timings;
import io.membership.channel.Topic;
import io.membership.channel.Topics;
import io.membership.gossip.Broadcast;
import io.membership.gossip.MemberlistMetrics.Counter;
import io.membership.gossip.internal.direct.DirectBroadcast;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.gossip.internal.table.Origin;
import io.membership.runtime.RateLimit;
import io.membership.wire.Message;
import io.membership.wire.MessageCodec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Disseminates membership updates and the application's broadcasts, and creates the
 * queues of the upper layer. Confined to the event loop.
 */
public final class Disseminator {

	private static final Logger logger = LoggerFactory.getLogger(Disseminator.class);

	private final NodeContext context;

	private final MemberTable table;

	private final BroadcastQueues queues;

	private final IntSupplier packetRoom;

	/** Both topics are {@code null} if direct broadcast is disabled. */
	private final @Nullable Topic members;

	private final @Nullable Topic messages;

	private final BroadcastQueue membership;

	private final BroadcastQueue application;

	private final RateLimit warnings = new RateLimit(Duration.ofMinutes(1));

	private long latestJoin;

	public Disseminator(NodeContext context, MemberTable table, BroadcastQueues queues, IntSupplier packetRoom,
			Topics topics, Topic.Listener updates, Topic.Listener messages) {
		boolean direct = context.config().gossip().direct();
		this.context = context;
		this.latestJoin = context.now() - Timings.INTRODUCTION.toNanos();
		this.table = table;
		this.queues = queues;
		this.packetRoom = packetRoom;
		this.members = direct ? topics.open(DirectBroadcast.MEMBERS, Topic.Kind.STATE, updates) : null;
		this.messages = direct ? topics.open(DirectBroadcast.MESSAGES, Topic.Kind.MESSAGES, messages) : null;
		this.membership = new BroadcastQueue(context, table, this.members, queues.membership(), queues);
		this.application = new BroadcastQueue(context, table, this.messages, queues.user(), queues);
	}

	/**
	 * Disseminates an update about a node. In the gossip queue, it replaces an older one
	 * about that node.
	 */
	public void update(String node, Message message, Origin origin, @Nullable Runnable finished) {
		QueuedBroadcast update = new QueuedBroadcast(MessageCodec.encode(message), node, null, finished);
		if (!this.membership.spread(update, origin)) {
			this.membership.spread(update, Origin.GOSSIP);
		}
		else if (origin == Origin.LOCAL && this.members != null && message instanceof Message.Dead) {
			// gives a member that was declared failed the chance to refute
			this.queues.toTheDead(node, update.message);
		}
	}

	/**
	 * Disseminates a direct broadcast of the application, or of another member's.
	 * @return {@code false} if the queue is full
	 */
	public boolean broadcast(QueuedBroadcast broadcast, Origin origin) {
		if (this.messages == null || broadcast.message.length - 1 <= this.packetRoom.getAsInt()) {
			return this.application.spread(broadcast, origin);
		}
		if (origin == Origin.LOCAL && this.table.gossipOnlyCount() > 0) {
			this.context.metrics().increment(Counter.BROADCASTS_DROPPED);
			if (this.warnings.tryAcquire(this.context.now())) {
				logger.atWarn()
					.addKeyValue("bytes", broadcast.message.length - 1)
					.log("A broadcast of {} bytes does not reach the {} members without direct broadcast, because gossip carries at most {} bytes. Use sendReliable for those members",
							broadcast.message.length - 1, this.table.gossipOnlyCount(), this.packetRoom.getAsInt());
			}
		}
		return origin != Origin.LOCAL || this.messages.send(broadcast.message, broadcast.finished);
	}

	/** Records that a node has received this member's state in a join. */
	public void joinAnswered() {
		this.latestJoin = this.context.now();
	}

	/**
	 * Returns whether a node has joined through this member so recently that others may
	 * not know it.
	 */
	public boolean hasRecentJoin() {
		return this.context.now() - this.latestJoin < Timings.INTRODUCTION.toNanos();
	}

	/**
	 * Drops the queued gossip that a broadcast supersedes. Called on an application
	 * thread.
	 */
	public void invalidate(Broadcast broadcast) {
		this.application.invalidate(broadcast);
	}

	/**
	 * Creates a queue for messages of the upper layer that stay in order with the
	 * membership updates.
	 */
	public BroadcastQueue newMembershipQueue() {
		return new BroadcastQueue(this.context, this.table, this.members, this.queues.newQueue(false), this.queues);
	}

	/**
	 * Creates a queue for other messages of the upper layer.
	 * @param oldestFirst whether gossip prefers older messages
	 */
	public BroadcastQueue newMessageQueue(boolean oldestFirst) {
		return new BroadcastQueue(this.context, this.table, this.messages, this.queues.newQueue(oldestFirst),
				this.queues);
	}

	/** Returns whether no message is known to be on its way by direct broadcast. */
	public boolean isCaughtUp() {
		return this.messages == null || this.messages.isCaughtUp();
	}

	/**
	 * Returns whether gossip-only members may relay the messages of a member that also
	 * sends them to this one directly. A member that has just joined through a
	 * gossip-only one, or has just met this one, may not know yet that it can.
	 */
	public boolean arrivesBothWays(String name) {
		NodeRecord node = this.table.get(name);
		return this.table.gossipOnlyCount() > 0 && node != null && !this.context.isSelf(name)
				&& node.status().isPresent() && !node.isGossipOnly()
				&& this.context.now() - node.runChangedNanos >= Timings.INTRODUCTION.toNanos();
	}

	/**
	 * Runs a callback when all members have acknowledged the membership updates that were
	 * broadcast directly.
	 */
	public void whenUpdatesAcknowledged(Runnable callback) {
		if (this.members != null) {
			this.members.flush(callback);
		}
		else {
			callback.run();
		}
	}

}
