package io.membership.gossip.internal.send;

import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

import io.membership.gossip.internal.MemberlistMetrics.Direction;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.Transport.LinkTransfer;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.Transfer;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.internal.wire.PacketCodec;
import org.jspecify.annotations.Nullable;

/**
 * Sends the messages that are too large for a packet: on a link if the member accepts
 * links, and otherwise on a stream each, a few at a time, because a member refuses
 * connections beyond its limit for one address. Confined to the event loop.
 */
public final class Links {

	/** Estimated memory of an outbound stream, without its message. */
	private static final int STREAM_OVERHEAD_BYTES = 8192;

	private final Map<InetSocketAddress, StreamQueue> streamQueues = new HashMap<>();

	private final NodeContext context;

	private final MemberTable table;

	private final Transport transport;

	private final PacketCodec codec;

	private final Streams streams;

	private final long budgetBytes;

	private long bytesOnStreams;

	public Links(NodeContext context, MemberTable table, Transport transport, PacketCodec codec, Streams streams) {
		this.context = context;
		this.table = table;
		this.transport = transport;
		this.codec = codec;
		this.streams = streams;
		this.budgetBytes = Math.min(context.config().transport().inboundByteBudget(),
				context.memory().share(MemoryBudget.Use.STREAMS).limit());
	}

	/**
	 * Sends a message that the peer handles like one from a packet. Messages to one peer
	 * keep their order while its link lasts.
	 */
	public void send(String member, InetSocketAddress to, Transfer<? extends Message> transfer) {
		if (isSupportedBy(member)) {
			this.transport.sendOnLink(member, to, new EncodingTransfer(member, transfer));
			return;
		}
		this.context.runtime().execute(() -> {
			StreamQueue queue = this.streamQueues.computeIfAbsent(to, StreamQueue::new);
			queue.waiting.add(transfer);
			queue.startStreams();
		});
	}

	/** Returns whether a member accepts links, and so any message of a packet. */
	public boolean isSupportedBy(String member) {
		NodeRecord node = this.table.get(member);
		return node != null && node.supportsExtension(Message.Alive.CAPABILITY_LINKS);
	}

	/** Encodes a message when its turn on a link has come. */
	private final class EncodingTransfer implements LinkTransfer {

		private final String member;

		private final Transfer<? extends Message> transfer;

		EncodingTransfer(String member, Transfer<? extends Message> transfer) {
			this.member = member;
			this.transfer = transfer;
		}

		@Override
		public byte[] greeting(byte[] challenge) {
			return toPacket(MessageCodec.encode(Recipient.greeting(this.member, challenge)));
		}

		@Override
		public byte @Nullable [] packet() {
			Message message = this.transfer.message();
			return (message != null) ? toPacket(MessageCodec.encode(message)) : null;
		}

		private byte[] toPacket(byte[] message) {
			byte[] packet = Links.this.codec.encodeForLink(message);
			Links.this.context.metrics().addBytes(Direction.OUT, packet.length);
			return packet;
		}

		@Override
		public void acknowledged() {
			this.transfer.acknowledged();
		}

		@Override
		public void failed(Throwable cause) {
			this.transfer.failed(Streams.asIoException(cause));
		}

	}

	/** The messages for a peer without links. One at a time needs no budget. */
	private final class StreamQueue {

		private final Deque<Transfer<? extends Message>> waiting = new ArrayDeque<>();

		private final InetSocketAddress to;

		private int openStreams;

		StreamQueue(InetSocketAddress to) {
			this.to = to;
		}

		void startStreams() {
			int limit = Links.this.context.config().transport().maxInboundStreamsPerAddress() / 4;
			while (!this.waiting.isEmpty() && (this.openStreams == 0
					|| (this.openStreams < limit && Links.this.bytesOnStreams < Links.this.budgetBytes))) {
				Transfer<? extends Message> transfer = this.waiting.remove();
				Message message = transfer.message();
				if (message != null) {
					startStream(transfer, message);
				}
			}
			if (this.openStreams == 0) {
				Links.this.streamQueues.remove(this.to);
			}
		}

		private void startStream(Transfer<? extends Message> transfer, Message message) {
			int size = STREAM_OVERHEAD_BYTES + ((message instanceof ExtensionMessage extension) ? extension.length()
					: ((Message.User) message).payload().length);
			this.openStreams++;
			Links.this.bytesOnStreams += size;
			Links.this.streams.send(this.to, message, Links.this.context.config().transport().tcpTimeout(),
					() -> onStreamEnded(size, transfer::acknowledged),
					(cause) -> onStreamEnded(size, () -> transfer.failed(cause)));
		}

		private void onStreamEnded(int size, Runnable notification) {
			this.openStreams--;
			Links.this.bytesOnStreams -= size;
			notification.run();
			startStreams();
		}

	}

}
