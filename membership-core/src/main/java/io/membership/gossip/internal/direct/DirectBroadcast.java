package io.membership.gossip.internal.direct;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.membership.Internal;
import io.membership.gossip.internal.direct.DirectMessage.Copies;
import io.membership.gossip.internal.direct.DirectMessage.Data;
import io.membership.gossip.internal.direct.DirectMessage.Digest;
import io.membership.gossip.internal.direct.DirectMessage.Limits;
import io.membership.gossip.internal.direct.DirectMessage.Nack;
import io.membership.gossip.internal.direct.DirectMessage.Position;
import io.membership.gossip.internal.direct.DirectMessage.Relayed;
import io.membership.gossip.internal.direct.DirectMessage.Stream;
import io.membership.runtime.MemoryBudget;
import io.membership.runtime.NodeRuntime;
import io.membership.wire.WireDrop;
import io.membership.wire.WireException;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages to all members that support direct broadcast, using one packet per
 * member and one hop (two above 256 members). A receiver detects a gap from a later
 * message or from any member's digest, and asks the sender to retransmit. Confined to the
 * event loop.
 * <p>
 * This is NACK-based reliable delivery as in RFC 3208 (PGM), over unicast. Messages from
 * one sender arrive in order. A duplicate packet is dropped while the first copy is in
 * the {@link RetransmitBuffer}, so duplicates are rare.
 */
@Internal
public final class DirectBroadcast {

	/** Number of streams retained per sender. */
	private static final int RUNS = 2;

	private static final int SPARE_STREAMS = 16;

	private final String self;

	private final NodeRuntime runtime;

	private final DirectNetwork network;

	private final Receivers receivers = new Receivers();

	private final SendStream sendStream;

	/** Streams of other members, least recently used first. */
	private final Map<Stream, ReceiveStream> incoming = new LinkedHashMap<>(16, 0.75f, true);

	/** The packets of other members. */
	private final RetransmitBuffer retransmitBuffer;

	private final MemoryBudget.Share memory;

	public DirectBroadcast(String self, NodeRuntime runtime, DirectNetwork network, MemoryBudget memory) {
		this.self = self;
		this.runtime = runtime;
		this.network = network;
		this.memory = memory.share(MemoryBudget.Use.DIRECT);
		this.retransmitBuffer = new RetransmitBuffer(this.memory);
		this.sendStream = new SendStream(self, runtime, network, this.receivers, this.memory);
	}

	/**
	 * Adds or updates a member that supports direct broadcast.
	 */
	public void add(Receiver receiver) {
		if (!receiver.name().equals(this.self)) {
			this.receivers.put(receiver);
		}
	}

	/**
	 * Removes a member that is gone or no longer supports direct broadcast.
	 */
	public void remove(String name) {
		this.receivers.remove(name);
	}

	/**
	 * Returns whether a member is a receiver.
	 */
	public boolean reaches(String name) {
		return this.receivers.contains(name);
	}

	/**
	 * Returns the number of receivers, excluding the local member.
	 */
	public int receivers() {
		return this.receivers.size();
	}

	/**
	 * Queues a message for sending. Messages queued in the same turn of the event loop
	 * share packets.
	 * @param message the bytes; must not change
	 * @param sent called on the event loop when the message has been sent; {@code null}
	 * for no call
	 * @return whether it will be sent; {@code false} if there are no receivers, it does
	 * not fit into a packet, or the queue is full
	 */
	public boolean send(byte[] message, @Nullable Runnable sent) {
		return this.sendStream.send(message, sent);
	}

	/**
	 * Returns the size of the largest message that {@link #send} accepts. Any thread may
	 * call it.
	 * @return the number of bytes
	 */
	public int maxMessageBytes() {
		return this.sendStream.maxMessageBytes();
	}

	/**
	 * Sends one member the messages that all others already have, marked as a direct
	 * broadcast. Lost packets are not retransmitted.
	 * @param name the name of the member; nothing is sent unless it was added
	 * @param messages the messages, each of which fits into a packet
	 */
	public void sendCopies(String name, List<byte[]> messages) {
		InetSocketAddress to = this.receivers.addressOf(name);
		if (to != null) {
			this.sendStream.sendCopies(to, messages);
		}
	}

	/**
	 * Returns a digest of recently active streams, to be piggybacked on another packet.
	 * @param room bytes that are free
	 * @return the message, or {@code null} if there is nothing to report or no room
	 */
	public byte @Nullable [] digest(int room) {
		forgetQuietStreams();
		List<Position> positions = new ArrayList<>();
		long now = this.runtime.nanoTime();
		this.incoming.forEach((stream, received) -> {
			Long first = received.isReported(now) ? this.retransmitBuffer.first(stream, now) : null;
			if (first != null) {
				positions.add(new Position(stream, first, received.end()));
			}
		});
		Position own = this.sendStream.position();
		if (own != null) {
			positions.add(own);
		}
		List<Position> latest = positions;
		while (!latest.isEmpty()) {
			byte[] encoded = DirectMessage.encode(new Digest(latest));
			if (encoded.length <= room) {
				return encoded;
			}
			latest = latest.subList((latest.size() + 1) / 2, latest.size());
		}
		return null;
	}

	/**
	 * Returns whether a memberlist user message starts like a direct broadcast message.
	 */
	public static boolean isMessage(byte[] message) {
		return DirectMessage.isOne(message);
	}

	/**
	 * Handles a user message that belongs to direct broadcast.
	 * @param from the address that it came from
	 * @param message the message
	 * @param trusted whether that is the address of a member. An unknown peer can only
	 * introduce itself: its messages are delivered, but not buffered or retransmitted
	 * @throws WireException if it cannot be decoded
	 */
	public void receive(InetSocketAddress from, byte[] message, boolean trusted) throws WireException {
		DirectMessage decoded = DirectMessage.decode(message);
		if (decoded instanceof Relayed relayed) {
			if (!(DirectMessage.decode(relayed.data()) instanceof Data data)) {
				throw new WireException(WireDrop.UNKNOWN_TYPE, "only messages can be passed on");
			}
			if (!trusted) {
				deliver(from, data.parts());
			}
			else if (receive(from, data, relayed.data())) {
				this.sendStream.passOn(relayed);
			}
		}
		else if (decoded instanceof Data data) {
			if (trusted) {
				receive(from, data, message);
			}
			else {
				deliver(from, data.parts());
			}
		}
		else if (decoded instanceof Copies copies) {
			deliver(from, copies.parts());
		}
		else if (trusted) {
			manage(from, decoded);
		}
	}

	private void manage(InetSocketAddress from, DirectMessage message) {
		if (message instanceof Nack nack) {
			repeat(nack);
		}
		else if (message instanceof Limits limits) {
			ReceiveStream known = this.incoming.get(limits.stream());
			if (known != null) {
				known.limit(limits);
			}
		}
		else if (message instanceof Digest digest) {
			digest.positions().forEach((position) -> compare(from, position));
		}
	}

	/**
	 * Returns whether this packet has not been seen before.
	 */
	private boolean receive(InetSocketAddress from, Data data, byte[] packet) {
		ReceiveStream stream = this.incoming.get(data.stream());
		if (stream == null) {
			long missed = isNew(data.stream().sender()) ? 0
					: Math.min(data.recent(), ReorderBuffer.WINDOW - data.parts().size());
			stream = remember(data.stream(), Math.max(1, data.first() - missed), from);
		}
		if (stream != null) {
			if (stream.isPast(data) && this.retransmitBuffer.contains(data.stream(), data.first(), packet)) {
				// Sequence numbers alone prove nothing, because a forged packet may have
				// used them.
				return false;
			}
			// the name of the stream that is known already, not the copy in this packet
			boolean first = this.retransmitBuffer.keep(stream.stream(), data.first(), data.parts().size(), packet,
					this.runtime.nanoTime());
			stream.receive(from, data);
			return first;
		}
		deliver(from, data.parts());
		return true;
	}

	private void deliver(InetSocketAddress from, List<byte[]> parts) {
		parts.forEach((part) -> this.network.deliver(from, part));
	}

	private void repeat(Nack nack) {
		InetSocketAddress to = this.receivers.addressOf(nack.receiver());
		if (this.sendStream.isOwn(nack.stream())) {
			this.sendStream.repeat(nack);
		}
		else if (to != null) {
			this.sendStream.repeat(nack, this.retransmitBuffer, to);
		}
	}

	private void compare(InetSocketAddress from, Position position) {
		ReceiveStream stream = this.incoming.get(position.stream());
		if (stream == null) {
			long next = isNew(position.stream().sender()) ? position.next() : position.first();
			stream = remember(position.stream(), next, from);
		}
		if (stream != null) {
			stream.compare(from, position);
		}
	}

	/** A new member's earlier messages may not have been addressed to this member. */
	private boolean isNew(String sender) {
		return this.receivers.isNew(sender, this.runtime.nanoTime());
	}

	/**
	 * Starts receiving a stream if its sender supports direct broadcast.
	 */
	private @Nullable ReceiveStream remember(Stream stream, long next, InetSocketAddress from) {
		if (!reaches(stream.sender())) {
			return null;
		}
		forgetQuietStreams();
		if (this.incoming.size() >= RUNS * receivers() + SPARE_STREAMS) {
			ReceiveStream oldest = this.incoming.remove(this.incoming.keySet().iterator().next());
			if (oldest != null) {
				oldest.close();
			}
		}
		ReceiveStream created = new ReceiveStream(this.self, this.runtime, this.network, this.receivers, stream, next,
				this.memory, from);
		this.incoming.put(stream, created);
		return created;
	}

	/** Senders report how many messages came before, so idle streams need no state. */
	private void forgetQuietStreams() {
		long now = this.runtime.nanoTime();
		this.retransmitBuffer.forget(now);
		this.incoming.values()
			.removeIf((known) -> known.isComplete() && now - known.active() > RetransmitBuffer.KEPT.toNanos());
	}

}
