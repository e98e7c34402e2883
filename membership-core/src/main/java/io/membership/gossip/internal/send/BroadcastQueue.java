package io.membership.gossip.internal.send;

import java.util.concurrent.atomic.AtomicInteger;

import io.membership.channel.Topic;
import io.membership.gossip.Broadcast;
import io.membership.gossip.TransmitLimitedQueue;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.gossip.internal.table.Origin;
import io.membership.wire.Message;
import io.membership.wire.MessageCodec;
import org.jspecify.annotations.Nullable;

/**
 * Disseminates one class of messages according to their {@link Origin}: on a topic to the
 * members that support direct broadcast, and by gossip to each member that does not.
 * Confined to the event loop, except for {@link #invalidate}.
 */
public final class BroadcastQueue {

	/**
	 * Average number of receivers that gossip a direct broadcast, for each gossip-only
	 * member.
	 */
	private static final int RELAYS = 3;

	private final NodeContext context;

	private final MemberTable table;

	private final @Nullable Topic topic;

	private final TransmitLimitedQueue toAll;

	private final TransmitLimitedQueue toGossipOnly;

	private final BroadcastQueues queues;

	BroadcastQueue(NodeContext context, MemberTable table, @Nullable Topic topic, TransmitLimitedQueue toAll,
			BroadcastQueues queues) {
		this.context = context;
		this.table = table;
		this.topic = topic;
		this.toAll = toAll;
		this.toGossipOnly = queues.newGossipOnlyQueue();
		this.queues = queues;
	}

	/**
	 * Disseminates a user message.
	 * @param finished as in {@link #spread(QueuedBroadcast, Origin)}
	 */
	public boolean spread(byte[] payload, Origin origin, @Nullable Runnable finished) {
		return spread(new QueuedBroadcast(MessageCodec.encode(new Message.User(payload)), null, null, finished),
				origin);
	}

	/**
	 * Disseminates an encoded message. Its callback runs when it is in the send buffer of
	 * the topic, and its gossip has ended.
	 * @return {@code false} if the topic's queue is full; nothing is sent then
	 */
	public boolean spread(QueuedBroadcast broadcast, Origin origin) {
		if (this.topic == null || origin == Origin.GOSSIP) {
			gossip(this.toAll, broadcast);
			return true;
		}
		int gossipOnly = this.table.gossipOnlyCount();
		int others = this.table.othersCount();
		boolean gossip = gossipOnly > 0
				&& (origin == Origin.LOCAL || this.context.runtime().random().nextInt(others) < RELAYS * gossipOnly);
		Runnable finished = (gossip && origin == Origin.LOCAL) ? onThirdCall(broadcast.finished) : broadcast.finished;
		if (origin == Origin.LOCAL && !this.topic.send(broadcast.message, finished)) {
			return false;
		}
		if (gossip && origin == Origin.LOCAL) {
			this.queues.toEach().queue(broadcast.message, null, finished);
		}
		if (gossip) {
			gossip(this.toGossipOnly,
					new QueuedBroadcast(broadcast.message, broadcast.name, broadcast.custom, finished));
		}
		else if (origin == Origin.DIRECT && finished != null) {
			finished.run();
		}
		return true;
	}

	private void gossip(TransmitLimitedQueue queue, QueuedBroadcast broadcast) {
		queue.add(broadcast);
		this.queues.queued();
	}

	private static @Nullable Runnable onThirdCall(@Nullable Runnable callback) {
		AtomicInteger calls = new AtomicInteger();
		return (callback == null) ? null : () -> {
			if (calls.incrementAndGet() == 3) {
				callback.run();
			}
		};
	}

	/**
	 * Drops the queued gossip that a broadcast supersedes. Runs application code, so it
	 * must be called off the event loop.
	 */
	public void invalidate(Broadcast broadcast) {
		this.toAll.invalidate(broadcast);
		this.toGossipOnly.invalidate(broadcast);
	}

	/** Drops the most transmitted messages that exceed a limit. */
	public void prune(int max) {
		this.toAll.prune(max);
		this.toGossipOnly.prune(max);
	}

	/** Returns the number of messages that wait to be gossiped. */
	public int size() {
		return this.toAll.size() + this.toGossipOnly.size();
	}

}
