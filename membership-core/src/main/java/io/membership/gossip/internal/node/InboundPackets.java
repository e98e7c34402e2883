package io.membership.gossip.internal.node;

import java.net.InetSocketAddress;

import org.jspecify.annotations.Nullable;

import io.membership.Addresses;
import io.membership.gossip.GossipDrop;
import io.membership.gossip.MemberlistMetrics.Direction;
import io.membership.gossip.internal.direct.DirectBroadcast;
import io.membership.gossip.internal.probe.PingResponder;
import io.membership.gossip.internal.send.AckHandlers;
import io.membership.gossip.internal.send.BroadcastRouter;
import io.membership.gossip.internal.send.Recipient;
import io.membership.gossip.internal.send.UserBroadcasts;
import io.membership.gossip.internal.state.AddressValidator;
import io.membership.gossip.internal.state.AliveGate;
import io.membership.gossip.internal.table.AddressRules;
import io.membership.gossip.internal.table.DelegateDispatcher;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.runtime.DropReason;
import io.membership.wire.Message;
import io.membership.wire.MessageCodec;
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

	private final BroadcastRouter broadcasts;

	/**
	 * Records user messages received by direct broadcast; {@code null} with an upper
	 * layer.
	 */
	private final @Nullable UserBroadcasts relays;

	InboundPackets(NodeContext context, PacketCodec codec, AckHandlers acks, PingResponder pings,
			AddressRules addressRules, AliveGate gate, AddressValidator addressValidator,
			DelegateDispatcher delegateDispatcher, DirectBroadcast directBroadcast, BroadcastRouter broadcasts,
			@Nullable UserBroadcasts relays) {
		this.context = context;
		this.codec = codec;
		this.acks = acks;
		this.pings = pings;
		this.addressRules = addressRules;
		this.gate = gate;
		this.addressValidator = addressValidator;
		this.delegateDispatcher = delegateDispatcher;
		this.directBroadcast = directBroadcast;
		this.broadcasts = broadcasts;
		this.relays = relays;

	}

	/** Handles all messages of a packet. */
	void packet(InetSocketAddress from, byte[] packet) {
		this.context.metrics().packet(Direction.IN, packet.length);
		this.codec.decode(packet, new Packet(from));
	}

	/**
	 * Handles a message received by direct broadcast, which carries only new updates.
	 */
	void covered(InetSocketAddress from, byte[] message) {
		Packet packet = new Packet(from);
		try {
			Message decoded = MessageCodec.decode(message, 0, message.length);
			boolean news = decoded instanceof Message.Alive || decoded instanceof Message.Dead
					|| (decoded instanceof Message.User user && !DirectBroadcast.isMessage(user.payload()));
			if (news) {
				boolean trusted = this.addressRules.isVouchedBy(from);
				if (trusted && this.relays != null && decoded instanceof Message.User) {
					this.relays.arrived(message);
				}
				this.broadcasts.handleCovered(decoded, message, trusted, () -> packet.message(decoded));
			}
			else {
				packet.dropped(WireDrop.NESTING);
			}
		}
		catch (WireException ex) {
			packet.dropped(ex.reason());
		}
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
			InboundPackets.this.addressValidator.alive(this.from, alive);
		}

		@Override
		public void suspect(Message.Suspect suspect) {
			InboundPackets.this.gate.suspect(suspect);

		}

		@Override
		public void dead(Message.Dead dead) {
			InboundPackets.this.addressValidator.dead(dead);
		}

		@Override
		public void user(Message.User user) {
			if (!DirectBroadcast.isMessage(user.payload())) {
				InboundPackets.this.delegateDispatcher.userMessage(user.payload());
				return;
			}
			try {
				InboundPackets.this.directBroadcast.receive(this.from, user.payload(),
						InboundPackets.this.addressRules.isVouchedBy(this.from));
			}
			catch (WireException ex) {
				if (InboundPackets.this.directBroadcast.receivers() == 0) {
					// a Go member's application message may start with the same bytes
					InboundPackets.this.delegateDispatcher.userMessage(user.payload());
				}
				else {
					dropped(ex.reason());
				}
			}
		}

		@Override
		public void extension(Message.Extension extension) {
			if (extension.kind() != Message.Extension.Kind.RECIPIENT) {
				dropped(WireDrop.UNKNOWN_TYPE);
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
