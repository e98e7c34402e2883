package io.membership.gossip.internal.probe;

import java.net.InetAddress;
import java.net.InetSocketAddress;

import org.jspecify.annotations.Nullable;

import io.membership.gossip.GossipDrop;
import io.membership.gossip.internal.send.PacketSender;
import io.membership.gossip.internal.send.Pinger;
import io.membership.gossip.internal.send.Recipient;
import io.membership.gossip.internal.state.AddressValidator;
import io.membership.gossip.internal.state.StateMachine;
import io.membership.gossip.internal.table.AddressRules;
import io.membership.gossip.internal.table.LocalAddress;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.wire.Message;
import io.membership.wire.MessageCodec;

/**
 * Responds to pings and performs indirect pings for other members. Confined to the event
 * loop.
 * <p>
 * The sender chooses the addresses in these messages, and without encryption any host can
 * be the sender. To prevent reflection attacks, replies never go to unknown peers (see
 * {@link AddressRules#isReplyAllowed}).
 */
public final class PingResponder {

	private final NodeContext context;

	private final LocalAddress local;

	private final AddressRules addressRules;

	private final PacketSender sender;

	private final Pinger pinger;

	private final StateMachine state;

	private final AddressValidator addressValidator;

	private byte @Nullable [] ackPayload;

	public PingResponder(NodeContext context, LocalAddress local, AddressRules addressRules, PacketSender sender,
			Pinger pinger, StateMachine state, AddressValidator addressValidator) {
		this.context = context;
		this.local = local;
		this.addressRules = addressRules;
		this.sender = sender;
		this.pinger = pinger;
		this.state = state;
		this.addressValidator = addressValidator;
	}

	/** Sets the payload of the acks to direct pings; empty for none. */
	public void ackPayload(byte[] payload) {
		this.ackPayload = (payload.length == 0) ? null : payload;
	}

	/** Answers a ping that is meant for this member. */
	public void ping(InetSocketAddress from, Message.Ping ping) {
		// if the requested reply address is not allowed, reply to the source address
		InetSocketAddress wished = replyAddress(from, ping.sourceAddr(), ping.sourcePort());
		InetSocketAddress to = (wished != null) ? wished : from;
		Message.Ack ack = new Message.Ack(ping.seqNo(), this.ackPayload);
		if (ping.node().isEmpty()) {
			// a node that does not know this member by name may be in another cluster
			this.sender.sendAlone(to, MessageCodec.encode(ack), false, null);
			return;
		}
		this.sender.reply(to, ping.sourceNode(), ack);
		if (wished != null && !ping.sourceNode().isEmpty()) {
			this.state.heardFrom(ping.sourceNode(), wished);
			this.addressValidator.heardFrom(ping.sourceNode(), wished);
		}
	}

	/** Pings a node on behalf of another one and relays the ack, or sends a nack. */
	public void indirectPing(InetSocketAddress from, Message.IndirectPing request) {
		int port = (request.port() == 0 || this.context.config().versions().gossip() < 2) ? this.local.boundPort()
				: request.port();
		InetSocketAddress target = AddressRules.ofWire(request.target(), port);
		InetSocketAddress requester = replyAddress(from, request.sourceAddr(), request.sourcePort());
		if (target == null || requester == null
				|| !this.addressRules.isReplyAllowed(target.getAddress(), from.getAddress())) {
			this.context.metrics().increment(GossipDrop.SOURCE_REFUSED);
			return;
		}
		this.pinger.awaitAck(
				(sequence) -> this.sender.send(target, this.pinger.newPing(sequence, request.node()), null),
				(payload) -> this.sender.reply(requester, request.sourceNode(), new Message.Ack(request.seqNo(), null)),
				() -> {
					if (request.nack()) {
						this.sender.reply(requester, request.sourceNode(), new Message.Nack(request.seqNo()));
					}
				});
	}

	/**
	 * Creates the answer to a ping on a stream; {@code null} if it is for another node.
	 */
	public Message.@Nullable Ack streamPing(Message.Ping ping) {
		if (Recipient.isOtherThan(this.context.name(), ping)) {
			this.context.metrics().increment(GossipDrop.WRONG_NODE);
			return null;
		}
		return new Message.Ack(ping.seqNo(), null);
	}

	/** Returns the reply address, or {@code null} if replying is not allowed. */
	private @Nullable InetSocketAddress replyAddress(InetSocketAddress from, byte @Nullable [] address, int port) {
		if (address == null || address.length == 0 || port == 0) {
			return from;
		}
		InetSocketAddress wished = AddressRules.ofWire(address, port);
		InetAddress sender = from.getAddress();
		return (wished != null && this.addressRules.isReplyAllowed(wished.getAddress(), sender)) ? wished : null;
	}

}
