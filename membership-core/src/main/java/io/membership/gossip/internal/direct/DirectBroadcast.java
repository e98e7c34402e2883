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
 * Sends messages to all members that understand direct broadcast, with one packet for
 * each member and in one hop, or in two if there are more than 256 members. A receiver
 * that misses a message, because a later one or the digest of any other member mentions
 * it, asks the sender to repeat it. Confined to the event loop.
 * <p>
 * The method is that of reliable direct broadcast with negative acknowledgements, as in
 * RFC 3208 (Pragmatic General Direct broadcast). The messages of one sender arrive in
 * their order. A packet that arrives again is dropped while the first copy is in the
 * {@link RetransmitBuffer}, so a message rarely arrives twice.
 */
@Internal
public final class DirectBroadcast {

	/** Streams that are remembered for each member that can send. */
	private static final int RUNS = 2;

	private static final int SPARE_STREAMS = 16;

	private final String self;

	private final NodeRuntime runtime;

	private final DirectNetwork network;

	private final Receivers receivers = new Receivers();

	private final SendStream sendStream;

	/** The streams of other members, the longest unused first. */
	private final Map<Stream, ReceiveStream> incoming = new LinkedHashMap<>(16, 0.75f, true);

	/** The packets of other members. */
	private final RetransmitBuffer retransmitBuffer;

	private final MemoryBudget.Share memory;

	/**
	 * Creates a direct broadcast without receivers.
	 * @param self the name of this member
	 * @param runtime the event loop
	 * @param network carries the packets
	 * @param memory limits the messages that are kept
	 */
	public DirectBroadcast(String self, NodeRuntime runtime, DirectNetwork network, MemoryBudget memory) {
		this.self = self;
		this.runtime = runtime;
		this.network = network;
		this.memory = memory.share(MemoryBudget.Use.DIRECT);
		this.retransmitBuffer = new RetransmitBuffer(this.memory);
		this.sendStream = new SendStream(self, runtime, network, this.receivers, this.memory);
	}

	/**
	 * Adds a member that understands direct broadcast, or changes what is known of it.
	 * @param receiver the member
	 */
	public void add(Receiver receiver) {
		if (!receiver.name().equals(this.self)) {
			this.receivers.put(receiver);
		}
	}

	/**
	 * Removes a member that is gone or does not understand direct broadcast any more.
	 * @param name its name
	 */
	public void remove(String name) {
		this.receivers.remove(name);
	}

	/**
	 * Returns whether a member gets the messages.
	 * @param name its name
	 * @return whether it was added
	 */
	public boolean reaches(String name) {
		return this.receivers.contains(name);
	}

	/**
	 * Returns how many members get the messages.
	 * @return the number, without this member
	 */
	public int receivers() {
		return this.receivers.size();
	}

	/**
	 * Sends a message soon. Messages that are sent in the same turn of the event loop
	 * share packets.
	 * @param message the bytes; must not change
	 * @param sent called on the event loop when the message has been sent; {@code null}
	 * for no call
	 * @return whether it will be sent; not if there is no receiver, it does not fit into
	 * a packet, or too many messages wait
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
	 * Sends messages to one member that all others have already, so the member treats
	 * them as direct broadcast. A lost packet is not repeated.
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
	 * Returns a message with the streams that were active recently, to be sent with any
	 * other packet.
	 * @param room bytes that are free
	 * @return the message, or {@code null} if there is nothing to tell or no room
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
	 * Returns whether a user message of memberlist belongs to direct broadcast.
	 * @param message the message
	 * @return whether it begins like one
	 */
	public static boolean isMessage(byte[] message) {
		return DirectMessage.isOne(message);
	}

	/**
	 * Handles a user message that belongs to direct broadcast.
	 * @param from the address that it came from
	 * @param message the message
	 * @param trusted whether that is the address of a member. A stranger can only
	 * introduce itself: this member delivers what it sends, but neither keeps nor repeats
	 * it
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
	 * Returns whether this is the first time that a packet arrives, as far as is known.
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
				// The numbers alone prove nothing: a forged packet may have taken them.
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

	/** The earlier messages of a new member may not have been meant for this one. */
	private boolean isNew(String sender) {
		return this.receivers.isNew(sender, this.runtime.nanoTime());
	}

	/**
	 * Begins to receive a stream if it is of a member that understands direct broadcast.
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

	/** A sender says how many messages came before, so a quiet stream needs no record. */
	private void forgetQuietStreams() {
		long now = this.runtime.nanoTime();
		this.retransmitBuffer.forget(now);
		this.incoming.values()
			.removeIf((known) -> known.isComplete() && now - known.active() > RetransmitBuffer.KEPT.toNanos());
	}

}
