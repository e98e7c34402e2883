package io.membership.gossip.internal.send;

import java.util.function.BiPredicate;
import java.util.function.Predicate;

import io.membership.channel.ChannelNetwork;
import io.membership.gossip.TransmitLimitedQueue;
import io.membership.gossip.internal.node.ProtocolLayer;
import io.membership.wire.Message;
import io.membership.wire.MessageCodec;
import org.jspecify.annotations.Nullable;

/**
 * A queue for the broadcasts of the upper layer or a channel. Confined to the event loop.
 */
public final class BroadcastQueue implements ChannelNetwork.Lane {

	private final TransmitLimitedQueue queue;

	private final Predicate<byte[]> covered;

	private final BiPredicate<byte[], @Nullable Runnable> direct;

	private final Runnable onQueued;

	/**
	 * Creates a queue.
	 * @param queue holds its broadcasts
	 * @param covered whether a received message arrived by direct broadcast
	 * @param direct sends a message to all members, if all support direct broadcast
	 * @param onQueued called when something was queued
	 */
	BroadcastQueue(TransmitLimitedQueue queue, Predicate<byte[]> covered,
			BiPredicate<byte[], @Nullable Runnable> direct, Runnable onQueued) {
		this.queue = queue;
		this.covered = covered;
		this.direct = direct;
		this.onQueued = onQueued;
	}

	@Override
	public boolean broadcastDirect(byte[] message, @Nullable Runnable sent) {
		return this.direct.test(MessageCodec.encode(new Message.User(message)), sent);
	}

	@Override
	public void queue(byte[] message, @Nullable Runnable finished) {
		byte[] encoded = MessageCodec.encode(new Message.User(message));
		if (!this.covered.test(encoded)) {
			this.queue.queue(encoded, null, finished);
			this.onQueued.run();
		}
		else if (finished != null) {
			finished.run();
		}
	}

	@Override
	public void queue(byte[] message, String name, @Nullable Runnable finished) {
		this.queue.queue(MessageCodec.encode(new Message.User(message)), name, finished);
		this.onQueued.run();
	}

	@Override
	public long transmittedBytes() {
		return this.queue.transmittedBytes();
	}

	@Override
	public void prune(int max) {
		this.queue.prune(max);
	}

	/**
	 * Returns the number of queued broadcasts.
	 */
	public int size() {
		return this.queue.size();
	}

}
