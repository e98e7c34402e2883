package io.membership.gossip.internal.send;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.runtime.MemoryBudget;
import io.membership.internal.wire.CodecSettings;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;

/** Sends the messages that are too large for a packet. Confined to the event loop. */
public final class Links {

	/**
	 * A message that waits for its turn. Its methods are called on the event loop, never
	 * from within {@link Links#send}. Unless it is withdrawn or the member stops, exactly
	 * one of {@link #acknowledged} and {@link #failed} is called.
	 */
	public interface Transfer {

		/**
		 * Called at most once, when its turn has come.
		 * @return the message, or {@code null} to withdraw it
		 */
		@Nullable Message message();

		/** The peer has read the message. */
		default void acknowledged() {
		}

		/**
		 * The connection broke, was silent or was refused, possibly before the turn of
		 * the message. If its turn had come, it may still have arrived.
		 */
		default void failed(IOException cause) {
		}

	}

	private final Map<InetSocketAddress, Peer> peers = new HashMap<>();

	private final NodeContext context;

	private final MemberTable table;

	private final Streams streams;

	public Links(NodeContext context, MemberTable table, Streams streams) {
		this.context = context;
		this.table = table;
		this.streams = streams;
	}

	/**
	 * Sends a message that the peer handles like one from a packet. Messages to one peer
	 * keep their order while its link lasts.
	 */
	public void send(String member, InetSocketAddress to, Transfer transfer) {
		Peer peer = this.peers.computeIfAbsent(to, (address) -> new Peer());
		peer.waiting.add(transfer);
		this.context.runtime().execute(() -> pull(to, peer));
	}

	/** Returns whether a member accepts links, and so any message of a packet. */
	public boolean isSupportedBy(String member) {
		NodeRecord node = this.table.get(member);
		return node != null && node.supportsExtension(Message.Alive.CAPABILITY_LINKS);
	}

	/** Returns the size of the largest payload or body that this member would accept. */
	public int maxMessageBytes() {
		return (int) Math.min(CodecSettings.DEFAULT_MAX_STREAM_DECOMPRESSED_BYTES,
				this.context.memory().share(MemoryBudget.Use.STREAMS).limit());
	}

	private void pull(InetSocketAddress to, Peer peer) {
		int limit = Math.max(1, this.context.config().transport().maxInboundStreamsPerAddress() / 4);
		while (peer.streams < limit && !peer.waiting.isEmpty()) {
			Transfer transfer = peer.waiting.remove();
			Message message = transfer.message();
			if (message != null) {
				peer.streams++;
				this.streams.send(to, message, this.context.config().transport().tcpTimeout(), () -> {
					peer.streams--;
					transfer.acknowledged();
					pull(to, peer);
				}, (cause) -> {
					peer.streams--;
					transfer.failed(cause);
					pull(to, peer);
				});
			}
		}
		if (peer.streams == 0) {
			this.peers.remove(to, peer);
		}
	}

	private static final class Peer {

		private final Deque<Transfer> waiting = new ArrayDeque<>();

		private int streams;

	}

}
