package io.membership.gossip.internal.node;

import java.net.InetSocketAddress;
import java.util.Arrays;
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
import io.membership.internal.spi.ExtensionHandler;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.internal.wire.PacketCodec;
import io.membership.internal.wire.WireDrop;
import org.jspecify.annotations.Nullable;

/**
 * Decodes packets and dispatches each message to its handler. Malformed packets are
 * counted, never thrown. Confined to the event loop.
 */
record InboundPackets(NodeContext context, PacketCodec codec, AckHandlers acks, PingResponder pingResponder,
		AliveGate aliveGate, DelegateDispatcher delegateDispatcher, Reachability reachability,
		Supplier<ExtensionHandler> extension) {

	void onPacket(InetSocketAddress from, byte[] packet) {
		this.context.metrics().addBytes(Direction.IN, packet.length);
		this.codec.decode(packet, new PacketHandler(from));
	}

	/** Returns whether the first packet of a link is for this member and this link. */
	boolean onLinkGreeting(InetSocketAddress from, byte[] packet, byte[] challenge) {
		byte[] greeting = MessageCodec.encode(Recipient.greeting(this.context.name(), challenge));
		return new LinkPacketHandler(from, greeting).handle(packet);
	}

	/** Handles a packet from a link, and returns whether it was accepted. */
	boolean onLinkPacket(InetSocketAddress from, byte[] packet) {
		return new LinkPacketHandler(from, null).handle(packet);
	}

	private void dispatchMessage(InetSocketAddress from, Message message) {
		this.reachability.onMessage(message);
		switch (message.type()) {
			case PING -> this.pingResponder.onPing(from, (Message.Ping) message);
			case INDIRECT_PING -> this.pingResponder.onIndirectPing(from, (Message.IndirectPing) message);
			case ACK -> this.acks.onAck(((Message.Ack) message).seqNo(), ((Message.Ack) message).payload());
			case NACK -> this.acks.onNack(((Message.Nack) message).seqNo());
			case ALIVE -> this.aliveGate.onAlive((Message.Alive) message);
			case SUSPECT -> this.aliveGate.onSuspect((Message.Suspect) message);
			case DEAD -> this.aliveGate.onDead((Message.Dead) message);
			case USER -> this.delegateDispatcher.deliverUserMessage(((Message.User) message).payload());
			case EXTENSION -> onExtensionMessage(from, (ExtensionMessage) message);
			case PUSH_PULL, ERROR, COMPOUND, COMPRESS, ENCRYPT, HAS_CRC -> recordDrop(from, WireDrop.UNKNOWN_TYPE);
		}
	}

	private void onExtensionMessage(InetSocketAddress from, ExtensionMessage extension) {
		try {
			switch (extension.kind()) {
				case SEGMENT, STATUS -> this.extension.get().receive(extension);
				case RECIPIENT -> {
					// PacketHandler has already checked the recipient.
				}
				case CHANNEL, WATCH -> recordDrop(from, WireDrop.UNKNOWN_TYPE);
			}
		}
		catch (WireException ex) {
			recordDrop(from, ex.reason());
		}
	}

	private void recordDrop(InetSocketAddress from, DropReason reason) {
		this.context.refusals().recordDrop(reason, Addresses.format(from));
	}

	/** Handles a packet from a link, which carries no probes and no gossip. */
	private final class LinkPacketHandler implements PacketCodec.PacketSink {

		private final InetSocketAddress from;

		private final byte @Nullable [] expectedGreeting;

		private boolean hasMessage;

		private boolean refused;

		LinkPacketHandler(InetSocketAddress from, byte @Nullable [] expectedGreeting) {
			this.from = from;
			this.expectedGreeting = expectedGreeting;
		}

		boolean handle(byte[] packet) {
			InboundPackets.this.context.metrics().addBytes(Direction.IN, packet.length);
			InboundPackets.this.codec.decode(packet, this);
			return this.hasMessage && !this.refused;
		}

		@Override
		public void onMessage(Message message) {
			InboundPackets.this.context.metrics().countReceivedMessage(message.type());
			this.hasMessage = true;
			try {
				if (this.expectedGreeting != null) {
					if (!(message instanceof ExtensionMessage)
							|| !Arrays.equals(MessageCodec.encode(message), this.expectedGreeting)) {
						onDropped(GossipDrop.WRONG_NODE);
					}
				}
				else if (message instanceof Message.User user) {
					InboundPackets.this.delegateDispatcher.deliverUserMessage(user.payload());
				}
				else if (message instanceof ExtensionMessage extension
						&& extension.kind() != ExtensionMessage.Kind.WATCH
						&& extension.kind() != ExtensionMessage.Kind.RECIPIENT) {
					InboundPackets.this.extension.get().receive(extension);
				}
				else {
					onDropped(WireDrop.UNKNOWN_TYPE);
				}
			}
			catch (WireException ex) {
				onDropped(ex.reason());
			}
			catch (RuntimeException | Error ex) {
				InboundPackets.this.context.runtime().fail(ex);
			}
		}

		@Override
		public void onDropped(DropReason reason) {
			this.refused = true;
			// Identify the peer by its host, because each connection has another source
			// port.
			InboundPackets.this.context.refusals().recordDrop(reason, this.from.getAddress().getHostAddress());
		}

	}

	/** Handles the messages of one packet. */
	private final class PacketHandler implements PacketCodec.PacketSink {

		private final InetSocketAddress from;

		/**
		 * Whether the rest of the packet is ignored. That happens if the packet is meant
		 * for a former holder of this member's address. It also happens after the ack to
		 * a diagnostic ping: Go members piggyback gossip on it, and a diagnosis must not
		 * change the member table.
		 */
		private boolean ignoreRemainingMessages;

		PacketHandler(InetSocketAddress from) {
			this.from = from;
		}

		@Override
		public void onMessage(Message message) {
			InboundPackets.this.context.metrics().countReceivedMessage(message.type());
			if (!this.ignoreRemainingMessages && Recipient.isOtherThan(InboundPackets.this.context.name(), message)) {
				this.ignoreRemainingMessages = true;
				onDropped(GossipDrop.WRONG_NODE);
			}
			if (!this.ignoreRemainingMessages) {
				try {
					dispatchMessage(this.from, message);
				}
				catch (RuntimeException | Error ex) {
					// Stop the member, because its state may be inconsistent. If the
					// exception reached the transport, it would be treated as a decoding
					// error.
					InboundPackets.this.context.runtime().fail(ex);
				}
				this.ignoreRemainingMessages = message instanceof Message.Ack ack
						&& InboundPackets.this.acks.isDiagnostic(ack.seqNo());
			}
		}

		@Override
		public void onDropped(DropReason reason) {
			recordDrop(this.from, reason);
		}

	}

}
