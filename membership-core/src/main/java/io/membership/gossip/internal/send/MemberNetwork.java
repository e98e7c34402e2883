package io.membership.gossip.internal.send;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

import io.membership.channel.ChannelNetwork;
import io.membership.channel.MemberChannelMetrics;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.wire.Message;

/** Carries the messages of channels in packets and on streams of the member. */
public final class MemberNetwork implements ChannelNetwork {

	private final NodeContext context;

	private final Streams streams;

	private final PacketSender sender;

	private final BroadcastRouter broadcasts;

	private final MemberChannelMetrics channelMetrics;

	public MemberNetwork(NodeContext context, Streams streams, PacketSender sender, BroadcastRouter broadcasts,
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
		return this.broadcasts.newQueue((member) -> audience.test(member.name()), size);
	}

}
