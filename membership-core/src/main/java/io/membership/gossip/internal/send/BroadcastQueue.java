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
 * A queue for the broadcasts of a {@link ProtocolLayer}. Confined to the event loop.
 *
 * @since 0.1.0
 */
public final class BroadcastQueue implements ChannelNetwork.Lane {

	private final TransmitLimitedQueue queue;

	private final Predicate<byte[]> covered;

	private final BiPredicate<byte[], @Nullable Runnable> direct;

	private final Runnable onQueued;

	/**
	 * Creates a lane.
	 * @param queue holds its broadcasts
	 * @param covered whether the sender of a received message sends it to all members
	 * @param direct sends a message to all members, if all understand that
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
	 * Returns how many broadcasts wait.
	 * @return the number
	 */
	public int size() {
		return this.queue.size();
	}

}
