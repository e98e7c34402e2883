package io.membership.gossip.internal.send;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

import io.membership.channel.ChannelNetwork;
import io.membership.channel.MemberChannelMetrics;
import io.membership.gossip.TransmitLimitedQueue;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.wire.Message;
import io.membership.wire.MessageCodec;
import org.jspecify.annotations.Nullable;

/** Carries the messages of channels in packets and on streams of the member. */
public final class MemberNetwork implements ChannelNetwork {

	private final NodeContext context;

	private final Streams streams;

	private final PacketSender sender;

	private final BroadcastQueues broadcasts;

	private final MemberChannelMetrics channelMetrics;

	public MemberNetwork(NodeContext context, Streams streams, PacketSender sender, BroadcastQueues broadcasts,
			MemberChannelMetrics channelMetrics) {
		this.context = context;
		this.streams = streams;
		this.sender = sender;
		this.broadcasts = broadcasts;
		this.channelMetrics = channelMetrics;
	}

	@Override
	public int maxMessageBytes() {
		return this.sender.maxMessageBytes();
	}

	@Override
	public MemberChannelMetrics channelMetrics() {
		return this.channelMetrics;
	}

	@Override
	public void send(InetSocketAddress to, byte[] message, Runnable sent, Consumer<? super IOException> failed) {
		this.streams.send(to, new Message.User(message), this.context.config().transport().tcpTimeout(), sent,
				failed::accept);
	}

	@Override
	public Lane newQueue(Predicate<String> audience, IntSupplier size) {
		TransmitLimitedQueue queue = this.broadcasts.newQueue((member) -> audience.test(member.name()), size);
		return new Lane() {
			@Override
			public boolean broadcastDirect(byte[] message, @Nullable Runnable sent) {
				return false;
			}

			@Override
			public void queue(byte[] message, @Nullable Runnable finished) {
				queue.queue(MessageCodec.encode(new Message.User(message)), null, finished);
				MemberNetwork.this.broadcasts.queued();
			}

			@Override
			public void queue(byte[] message, String name, @Nullable Runnable finished) {
				queue.queue(MessageCodec.encode(new Message.User(message)), name, finished);
				MemberNetwork.this.broadcasts.queued();
			}

			@Override
			public long transmittedBytes() {
				return queue.transmittedBytes();
			}

			@Override
			public void prune(int max) {
				queue.prune(max);
			}
		};
	}

}
