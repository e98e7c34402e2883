package io.membership.gossip.internal.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import io.membership.Addresses;
import io.membership.ClusterMember;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.send.Links;
import io.membership.gossip.internal.sync.Arrival;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.spi.ChannelSupport;
import io.membership.internal.spi.LoopCalls;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.ProtocolExtension;
import io.membership.internal.wire.Message;

/**
 * The parts of one run of a member that its {@link ProtocolExtension} may use. Confined
 * to the event loop, except for {@link #nodeContext}, {@link #loopCalls} and
 * {@link #channelSupport}.
 */
public final class ExtensionHost {

	/** Estimated memory of an outbound stream, without its message. */
	private static final int STREAM_OVERHEAD_BYTES = 8192;

	private final Map<InetSocketAddress, Integer> streamsByRecipient = new HashMap<>();

	private final GossipParts parts;

	private final LoopCalls loopCalls;

	private long unsentBytes;

	ExtensionHost(GossipParts parts, LoopCalls loopCalls) {
		this.parts = parts;
		this.loopCalls = loopCalls;
	}

	/** Returns the name, run id, runtime and memory budget of the member. */
	public NodeContext nodeContext() {
		return this.parts.context;
	}

	/**
	 * Returns the helper that runs calls on the event loop and completes their futures on
	 * another thread.
	 */
	public LoopCalls loopCalls() {
		return this.loopCalls;
	}

	/** Returns how this member announces that it has channels. */
	public ChannelSupport channelSupport() {
		return this.parts.channelSupport;
	}

	/** Returns the known members, as the application sees them. */
	public List<ClusterMember> members() {
		return this.parts.members.get();
	}

	/** Returns whether a member has announced the extension. */
	public boolean isSupportedBy(String member) {
		NodeRecord node = this.parts.table.get(member);
		return node != null && node.supportsExtension(Message.Alive.CAPABILITY_CHANNELS);
	}

	/** Returns the owner of the question whether this member has found its cluster. */
	public Arrival arrival() {
		return this.parts.arrival;
	}

	/** Returns the sender of messages that are too large for a packet. */
	public Links links() {
		return this.parts.links;
	}

	/** Returns the size of the largest message that fits into a packet. */
	public int maxMessageBytes() {
		return this.parts.sender.maxMessageBytes();
	}

	/** Sends a message in a packet. */
	public void sendPacket(InetSocketAddress to, Message.Extension message) {
		// A peer may still be listed at the address that this member has taken over. This
		// member would receive a packet for that peer itself, and forward it forever.
		if (!to.equals(this.parts.localAddress.advertised())) {
			this.parts.sender.sendExtension(to, message);
		}
	}

	/**
	 * Sends a message on a stream, and calls one of the callbacks. If it would exceed the
	 * memory budget for streams, it sends only one at a time to each member and fails the
	 * others, because an outsider can replay a request that has a large response.
	 */
	public void sendOnStream(InetSocketAddress to, Message.Extension message, Runnable sent,
			Consumer<IOException> failed) {
		NodeContext context = nodeContext();
		int size = message.body().length + STREAM_OVERHEAD_BYTES;
		if (this.streamsByRecipient.containsKey(to)
				&& this.unsentBytes + size > context.memory().share(MemoryBudget.Use.STREAMS).limit()) {
			context.refusals().recordDrop(TransportDrop.BYTE_BUDGET, Addresses.format(to));
			context.runtime().execute(() -> failed.accept(new IOException("too many messages are waiting to be sent")));
			return;
		}
		this.unsentBytes += size;
		this.streamsByRecipient.merge(to, 1, Integer::sum);
		this.parts.streams.send(to, message, context.config().transport().tcpTimeout(), () -> {
			onStreamEnded(to, size);
			sent.run();
		}, (cause) -> {
			onStreamEnded(to, size);
			failed.accept(cause);
		});
	}

	private void onStreamEnded(InetSocketAddress to, int size) {
		this.unsentBytes -= size;
		this.streamsByRecipient.computeIfPresent(to, (address, count) -> (count == 1) ? null : count - 1);
	}

	/** Asks a peer for its capabilities, if a Go member may have stripped them. */
	public void requestCapabilitiesIfUnknown(String member) {
		this.parts.capabilityRepair.requestIfUnknown(member);
	}

	/** Sends the alive message of this member to a peer that may not know its run. */
	public void sendLocalAliveTo(String member) {
		this.parts.stateRepair.sendLocalAliveTo(member);
	}

}
