package io.membership.gossip.internal.node;

import java.net.InetSocketAddress;

import io.membership.Addresses;
import io.membership.gossip.GossipDrop;
import io.membership.gossip.MemberlistMetrics.Direction;
import io.membership.gossip.internal.direct.DirectBroadcast;
import io.membership.gossip.internal.probe.PingResponder;
import io.membership.gossip.internal.send.AckHandlers;
import io.membership.gossip.internal.send.Recipient;
import io.membership.gossip.internal.state.AddressValidator;
import io.membership.gossip.internal.state.AliveGate;
import io.membership.gossip.internal.table.AddressRules;
import io.membership.gossip.internal.table.DelegateDispatcher;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.gossip.internal.table.Origin;
import io.membership.runtime.DropReason;
import io.membership.wire.Message;
import io.membership.wire.MessageHandler;
import io.membership.wire.PacketCodec;
import io.membership.wire.WireDrop;
import io.membership.wire.WireException;

/**
 * Decodes packets and dispatches each message to its handler. Malformed packets are
 * counted, never thrown. Confined to the event loop.
 */
final class InboundPackets {

	private final NodeContext context;

	private final PacketCodec codec;

	private final AckHandlers acks;

	private final PingResponder pings;

	private final AddressRules addressRules;

	private final AliveGate gate;

	private final AddressValidator addressValidator;

	private final DelegateDispatcher delegateDispatcher;

	private final DirectBroadcast directBroadcast;

	InboundPackets(NodeContext context, PacketCodec codec, AckHandlers acks, PingResponder pings,
			AddressRules addressRules, AliveGate gate, AddressValidator addressValidator,
			DelegateDispatcher delegateDispatcher, DirectBroadcast directBroadcast) {
		this.context = context;
		this.codec = codec;
		this.acks = acks;
		this.pings = pings;
		this.addressRules = addressRules;
		this.gate = gate;
		this.addressValidator = addressValidator;
		this.delegateDispatcher = delegateDispatcher;
		this.directBroadcast = directBroadcast;

	}

	/** Handles all messages of a packet. */
	void packet(InetSocketAddress from, byte[] packet) {
		this.context.metrics().packet(Direction.IN, packet.length);
		this.codec.decode(packet, new Packet(from));
	}

	/** Handles the messages of one packet. */
	private final class Packet implements PacketCodec.PacketSink, MessageHandler {

		private final InetSocketAddress from;

		/** Whether the packet is meant for a former owner of this member's address. */
		private boolean misdirected;

		Packet(InetSocketAddress from) {
			this.from = from;
		}

		@Override
		public void message(Message message) {
			InboundPackets.this.context.metrics().messageReceived(message.type());
			if (!this.misdirected && Recipient.isOtherThan(InboundPackets.this.context.name(), message)) {
				this.misdirected = true;
				dropped(GossipDrop.WRONG_NODE);
			}
			if (!this.misdirected) {
				message.accept(this);
			}
		}

		@Override
		public void dropped(DropReason reason) {
			InboundPackets.this.context.refusals().dropped(reason, Addresses.format(this.from));
		}

		@Override
		public void ping(Message.Ping ping) {
			InboundPackets.this.pings.ping(this.from, ping);
		}

		@Override
		public void indirectPing(Message.IndirectPing request) {
			InboundPackets.this.pings.indirectPing(this.from, request);
		}

		@Override
		public void ack(Message.Ack ack) {
			InboundPackets.this.acks.acked(ack.seqNo(), ack.payload());
		}

		@Override
		public void nack(Message.Nack nack) {
			InboundPackets.this.acks.nacked(nack.seqNo());
		}

		@Override
		public void alive(Message.Alive alive) {
			InboundPackets.this.addressValidator.alive(this.from, alive, Origin.GOSSIP);
		}

		@Override
		public void suspect(Message.Suspect suspect) {
			InboundPackets.this.gate.suspect(suspect);

		}

		@Override
		public void dead(Message.Dead dead) {
			InboundPackets.this.addressValidator.dead(dead, Origin.GOSSIP);
		}

		@Override
		public void user(Message.User user) {
			InboundPackets.this.delegateDispatcher.userMessage(user.payload());
		}

		@Override
		public void extension(Message.Extension extension) {
			try {
				switch (extension.kind()) {
					case SEGMENT, STATUS -> InboundPackets.this.directBroadcast.receive(this.from, extension);
					case CHANNEL, WATCH, REQUEST -> dropped(WireDrop.UNKNOWN_TYPE);
					case RECIPIENT -> {
						// already checked in message()
					}
				}
			}
			catch (WireException ex) {
				dropped(ex.reason());
			}
		}

		@Override
		public void pushPull(Message.PushPull state) {
			dropped(WireDrop.UNKNOWN_TYPE);
		}

		@Override
		public void errorReply(Message.ErrorReply error) {
			dropped(WireDrop.UNKNOWN_TYPE);
		}

	}

}
