package io.membership.gossip.internal.node;

import java.net.InetSocketAddress;
import java.util.function.Supplier;

import io.membership.Addresses;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.MemberlistMetrics.Direction;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.delegate.DelegateDispatcher;
import io.membership.gossip.internal.probe.PingResponder;
import io.membership.gossip.internal.send.AckHandlers;
import io.membership.gossip.internal.send.Recipient;
import io.membership.gossip.internal.state.AliveGate;
import io.membership.gossip.internal.state.Reachability;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.PacketCodec;
import io.membership.internal.wire.WireDrop;
import io.membership.internal.wire.WireException;

/**
 * Decodes packets and dispatches each message to its handler. Malformed packets are
 * counted, never thrown. Confined to the event loop.
 */
record InboundPackets(NodeContext context, PacketCodec codec, AckHandlers acks, PingResponder pings, AliveGate gate,
		DelegateDispatcher delegateDispatcher, Reachability reachability, Supplier<ExtensionHandler> extension) {

	void packet(InetSocketAddress from, byte[] packet) {
		this.context.metrics().packet(Direction.IN, packet.length);
		this.codec.decode(packet, new Packet(from));
	}

	private void dispatch(InetSocketAddress from, Message message) {
		this.reachability.onMessage(message);
		switch (message.type()) {
			case PING -> this.pings.ping(from, (Message.Ping) message);
			case INDIRECT_PING -> this.pings.indirectPing(from, (Message.IndirectPing) message);
			case ACK -> this.acks.acked(((Message.Ack) message).seqNo(), ((Message.Ack) message).payload());
			case NACK -> this.acks.nacked(((Message.Nack) message).seqNo());
			case ALIVE -> this.gate.alive((Message.Alive) message);
			case SUSPECT -> this.gate.suspect((Message.Suspect) message);
			case DEAD -> this.gate.dead((Message.Dead) message);
			case USER -> this.delegateDispatcher.userMessage(((Message.User) message).payload());
			case EXTENSION -> extension(from, (Message.Extension) message);
			case PUSH_PULL, ERROR, COMPOUND, COMPRESS, ENCRYPT, HAS_CRC -> drop(from, WireDrop.UNKNOWN_TYPE);
		}
	}

	private void extension(InetSocketAddress from, Message.Extension extension) {
		try {
			switch (extension.kind()) {
				case SEGMENT, STATUS -> this.extension.get().receive(extension);
				case RECIPIENT -> {
					// checked before the dispatch
				}
				case CHANNEL, WATCH -> drop(from, WireDrop.UNKNOWN_TYPE);
			}
		}
		catch (WireException ex) {
			drop(from, ex.reason());
		}
	}

	private void drop(InetSocketAddress from, DropReason reason) {
		this.context.refusals().dropped(reason, Addresses.format(from));
	}

	/** Handles the messages of one packet. */
	private final class Packet implements PacketCodec.PacketSink {

		private final InetSocketAddress from;

		/**
		 * Whether the rest of the packet is ignored: it is meant for a former holder of
		 * this member's address, or memberlist has piggybacked it on the answer to a
		 * diagnosis, which must not change the member table.
		 */
		private boolean ignored;

		Packet(InetSocketAddress from) {
			this.from = from;
		}

		@Override
		public void message(Message message) {
			InboundPackets.this.context.metrics().messageReceived(message.type());
			if (!this.ignored && Recipient.isOtherThan(InboundPackets.this.context.name(), message)) {
				this.ignored = true;
				dropped(GossipDrop.WRONG_NODE);
			}
			if (!this.ignored) {
				dispatch(this.from, message);
				this.ignored = message instanceof Message.Ack ack && InboundPackets.this.acks.isDiagnostic(ack.seqNo());
			}
		}

		@Override
		public void dropped(DropReason reason) {
			drop(this.from, reason);
		}

	}

}
