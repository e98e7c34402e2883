package io.membership.gossip.internal.send;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

import io.membership.gossip.Member;
import io.membership.gossip.internal.DefaultMember;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.MemberlistMetrics.Direction;
import io.membership.gossip.internal.table.MemberView;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.internal.wire.PacketCodec;
import org.jspecify.annotations.Nullable;

/**
 * Sends packets and piggybacks broadcasts in their free space. Confined to the event
 * loop.
 */
public final class PacketSender {

	/** Type byte and count of a compound packet. */
	private static final int COMPOUND_HEADER_BYTES = 2;

	/** Length prefix of each part of a compound packet. */
	private static final int PART_OVERHEAD_BYTES = 2;

	/** Space that every packet reserves for its header and its {@link Recipient}. */
	private static final int RESERVED_HEADER_BYTES = COMPOUND_HEADER_BYTES + PART_OVERHEAD_BYTES
			+ Recipient.ENCODED_BYTES;

	private static final int CRC_BYTES = 5;

	private static final int MESSAGE_TYPE_BYTES = 1;

	private static final int MIN_CRC_PROTOCOL_VERSION = 5;

	private final Transport transport;

	private final PacketCodec codec;

	private final BroadcastQueues broadcasts;

	private final MemberView memberView;

	private final MemberlistMetrics metrics;

	private final int maxPacketBytes;

	public PacketSender(Transport transport, PacketCodec codec, BroadcastQueues broadcasts, MemberView memberView,
			MemberlistMetrics metrics, int maxPacketBytes) {
		this.transport = transport;
		this.codec = codec;
		this.broadcasts = broadcasts;

		this.memberView = memberView;
		this.metrics = metrics;
		this.maxPacketBytes = maxPacketBytes;
	}

	/** Sends one message to a known node, with as many broadcasts as fit beside it. */
	public void send(NodeRecord to, Message message, Transport.@Nullable FailureCallback onFailure) {
		Member target = this.memberView.get(to.name);
		List<byte[]> parts = encodeWithBroadcasts(message);
		// A ping already contains the name of its recipient.
		sendEncoded(to.address(), (message instanceof Message.Ping) ? parts : prependRecipient(target, parts), false,
				onFailure);
	}

	/** Sends one message to an address, with as many broadcasts as fit beside it. */
	public void send(InetSocketAddress to, Message message, Transport.@Nullable FailureCallback onFailure) {
		sendEncoded(to, encodeWithBroadcasts(message), false, onFailure);
	}

	/** Sends a response to the named node, with as many broadcasts as fit beside it. */
	public void reply(InetSocketAddress to, String name, Message message) {
		List<byte[]> parts = encodeWithBroadcasts(message);
		sendEncoded(to, (parts.size() > 1) ? prependRecipient(this.memberView.get(name), parts) : parts, false, null);
	}

	private List<byte[]> encodeWithBroadcasts(Message message) {
		byte[] encoded = MessageCodec.encode(message);
		int free = this.maxPacketBytes - encoded.length - RESERVED_HEADER_BYTES - PART_OVERHEAD_BYTES
				- this.codec.overhead();
		List<byte[]> parts = new ArrayList<>();
		parts.add(encoded);
		parts.addAll(this.broadcasts.take(PART_OVERHEAD_BYTES, free));
		return parts;
	}

	/** Prepends the {@link Recipient} if the target supports it. */
	private static List<byte[]> prependRecipient(@Nullable Member target, List<byte[]> parts) {
		if (target == null
				|| (((DefaultMember) target).state().extensions() & Message.Alive.CAPABILITY_RECIPIENT_CHECK) == 0) {
			return parts;
		}
		List<byte[]> all = new ArrayList<>(parts);
		all.add(0, Recipient.encode(target.name()));
		return all;
	}

	public void sendWithoutBroadcasts(NodeRecord to, List<byte[]> parts,
			Transport.@Nullable FailureCallback onFailure) {
		sendEncoded(to.address(), prependRecipient(this.memberView.get(to.name), parts), supportsCrc(to), onFailure);
	}

	public void sendWithoutBroadcasts(InetSocketAddress to, byte[] encoded, boolean crc,
			Transport.@Nullable FailureCallback onFailure) {
		sendEncoded(to, List.of(encoded), crc, onFailure);
	}

	/**
	 * Sends an encoded user message. A member gets it uncompressed if it fits into a
	 * packet, because the attempt would cost more than sending it.
	 */
	public void sendUserMessage(InetSocketAddress to, byte[] encoded, boolean crc,
			Transport.FailureCallback onFailure) {
		if (crc && encoded.length <= MESSAGE_TYPE_BYTES + maxMessageBytes()) {
			sendPacket(to, this.codec.encodeUncompressed(encoded), onFailure);
		}
		else {
			sendEncoded(to, List.of(encoded), crc, onFailure);
		}
	}

	/**
	 * Sends an extension message. It is not compressed: the attempt would cost more than
	 * sending it.
	 */
	public void sendExtension(InetSocketAddress to, ExtensionMessage message) {
		sendPacket(to, this.codec.encodeUncompressed(MessageCodec.encode(message)), null);
	}

	/**
	 * Sends one packet of broadcasts to a node.
	 * @param counts whether this counts toward the transmit limit
	 * @return whether there was anything to send
	 */
	boolean sendGossip(NodeRecord to, boolean counts) {
		boolean crc = supportsCrc(to);
		int free = this.maxPacketBytes - RESERVED_HEADER_BYTES - this.codec.overhead() - (crc ? CRC_BYTES : 0);
		List<byte[]> parts = this.broadcasts.take(PART_OVERHEAD_BYTES, free, counts);
		if (parts.isEmpty()) {
			return false;
		}
		sendEncoded(to.address(), prependRecipient(this.memberView.get(to.name), parts), crc, null);
		return true;
	}

	List<byte[]> takeDirectCopies() {
		return this.broadcasts.takeDirectCopies(PART_OVERHEAD_BYTES,
				this.maxPacketBytes - RESERVED_HEADER_BYTES - this.codec.overhead() - CRC_BYTES);
	}

	/** Returns the size of the largest user message that fits into a packet. */
	public int maxMessageBytes() {
		return this.maxPacketBytes - RESERVED_HEADER_BYTES - PART_OVERHEAD_BYTES - this.codec.overhead() - CRC_BYTES
				- MESSAGE_TYPE_BYTES;
	}

	public static boolean supportsCrc(NodeRecord node) {
		return node.versions().protocolMax() >= MIN_CRC_PROTOCOL_VERSION;
	}

	private void sendEncoded(InetSocketAddress to, List<byte[]> parts, boolean crc,
			Transport.@Nullable FailureCallback onFailure) {
		List<byte[]> packets = List.of();
		try {
			packets = this.codec.encode(parts, crc);
		}
		catch (IllegalArgumentException ex) {
			// A message can repeat a field that a peer has sent, and so be too long to
			// encode. Drop the packet, because an exception would let that peer stop this
			// member.
			this.metrics.increment(TransportDrop.TOO_LARGE);
		}
		for (byte[] packet : packets) {
			sendPacket(to, packet, onFailure);
		}
	}

	private void sendPacket(InetSocketAddress to, byte[] packet, Transport.@Nullable FailureCallback onFailure) {
		this.metrics.addBytes(Direction.OUT, packet.length);
		this.transport.sendPacket(to, packet, onFailure);
	}

}
