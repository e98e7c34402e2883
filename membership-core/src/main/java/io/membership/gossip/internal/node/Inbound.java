package io.membership.gossip.internal.node;

import java.net.InetSocketAddress;

import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.sync.ArrivalListener;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.FrameScanner;
import io.membership.internal.runtime.TransportHandler;
import io.membership.internal.wire.StreamCodec;
import org.jspecify.annotations.Nullable;

/** Entry point for all inbound packets and streams. Confined to the event loop. */
public record Inbound(NodeContext context, ArrivalListener arrival, StreamCodec streamCodec, InboundPackets packets,
		InboundRequests requests) implements TransportHandler {

	@Override
	public void onPacket(InetSocketAddress from, byte[] packet) {
		this.packets.onPacket(from, packet);
	}

	@Override
	public boolean isAuthentic(byte[] packet) {
		return this.packets.codec().containsMessage(packet);
	}

	@Override
	public boolean onLinkGreeting(InetSocketAddress from, byte[] packet, byte[] challenge) {
		return this.packets.onLinkGreeting(from, packet, challenge);
	}

	@Override
	public boolean onLinkPacket(InetSocketAddress from, byte[] packet) {
		return this.packets.onLinkPacket(from, packet);
	}

	@Override
	public void onFrame(InetSocketAddress from, byte[] frame, FrameReply reply) {
		this.requests.onFrame(from, frame, reply);
	}

	@Override
	public void onDropped(DropReason reason, @Nullable InetSocketAddress from) {
		// Identify the peer by its host, because each connection has another source port.
		this.context.refusals().recordDrop(reason, (from != null) ? from.getAddress().getHostAddress() : null);
	}

	@Override
	public boolean isEstablished() {
		return this.arrival.isEstablished();
	}

	@Override
	public int application() {
		return this.context.application();
	}

	@Override
	public FrameScanner requestScanner() {
		return this.streamCodec.requestScanner();
	}

	@Override
	public FrameScanner replyScanner() {
		return this.streamCodec.replyScanner();
	}

}
