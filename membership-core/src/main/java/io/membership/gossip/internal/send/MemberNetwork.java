package io.membership.gossip.internal.send;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.membership.channel.ChannelNetwork;
import io.membership.channel.MemberChannelMetrics;
import io.membership.channel.Topics;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.wire.Message;

/** Carries the changes of channels on topics, and their exchanges on streams. */
public final class MemberNetwork implements ChannelNetwork {

	private final NodeContext context;

	private final MemberTable table;

	private final Streams streams;

	private final Topics topics;

	private final MemberChannelMetrics channelMetrics;

	private Consumer<byte[]> handler = (message) -> {
	};

	private final Supplier<FirstJoin> firstJoin;

	public MemberNetwork(NodeContext context, MemberTable table, Streams streams, Topics topics,
			MemberChannelMetrics channelMetrics, Supplier<FirstJoin> firstJoin) {
		this.firstJoin = firstJoin;
		this.context = context;
		this.table = table;
		this.streams = streams;
		this.topics = topics;
		this.channelMetrics = channelMetrics;
	}

	@Override
	public Topics topics() {
		return this.topics;
	}

	@Override
	public MemberChannelMetrics channelMetrics() {
		return this.channelMetrics;
	}

	@Override
	public void send(InetSocketAddress to, byte[] message, Runnable sent, Consumer<? super IOException> failed) {
		this.streams.send(to, new Message.Extension(Message.Extension.Kind.CHANNEL, message),
				this.context.config().transport().tcpTimeout(), sent, failed::accept);
	}

	@Override
	public boolean supportsExchanges(String member) {
		NodeRecord node = this.table.get(member);
		return node != null && node.understands(Message.Alive.TOPICS);
	}

	@Override
	public FirstJoin firstJoin() {
		return this.firstJoin.get();
	}

	@Override
	public void receiveWith(Consumer<byte[]> receiver) {
		this.handler = receiver;
	}

	/** Handles a message of an exchange that has arrived on a stream. */
	public void receive(byte[] message) {
		this.handler.accept(message);
	}

}
