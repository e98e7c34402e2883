package io.membership.multicast;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.membership.Internal;
import io.membership.multicast.MulticastMessage.Copies;
import io.membership.multicast.MulticastMessage.Data;
import io.membership.multicast.MulticastMessage.Digest;
import io.membership.multicast.MulticastMessage.Limits;
import io.membership.multicast.MulticastMessage.Position;
import io.membership.multicast.MulticastMessage.Relayed;
import io.membership.multicast.MulticastMessage.Request;
import io.membership.multicast.MulticastMessage.Stream;
import io.membership.runtime.MemoryBudget;
import io.membership.runtime.NodeRuntime;
import io.membership.wire.WireDrop;
import io.membership.wire.WireException;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages to all members that understand multicast, with one packet for each
 * member and in one hop, or in two if there are more than 256 members. A receiver that
 * misses a message, because a later one or the digest of any other member mentions it,
 * asks the sender to repeat it. Confined to the event loop.
 * <p>
 * The method is that of reliable multicast with negative acknowledgements, as in RFC 3208
 * (Pragmatic General Multicast). The messages of one sender arrive in their order. A
 * packet that arrives again is dropped while the first copy is in the {@link Archive}, so
 * a message rarely arrives twice.
 */
@Internal
public final class Multicast {

	/** Streams that are remembered for each member that can send. */
	private static final int RUNS = 2;

	private static final int SPARE_STREAMS = 16;

	private final String self;

	private final NodeRuntime runtime;

	private final MulticastNetwork network;

	private final Receivers receivers = new Receivers();

	private final Transmission transmission;

	/** The streams of other members, the longest unused first. */
	private final Map<Stream, Incoming> incoming = new LinkedHashMap<>(16, 0.75f, true);

	/** The packets of other members. */
	private final Archive archive;

	private final MemoryBudget.Share memory;

	/**
	 * Creates a multicast without receivers.
	 * @param self the name of this member
	 * @param runtime the event loop
	 * @param network carries the packets
	 * @param memory limits the messages that are kept
	 */
	public Multicast(String self, NodeRuntime runtime, MulticastNetwork network, MemoryBudget memory) {
		this.self = self;
		this.runtime = runtime;
		this.network = network;
		this.memory = memory.share(MemoryBudget.Use.MULTICAST);
		this.archive = new Archive(this.memory);
		this.transmission = new Transmission(self, runtime, network, this.receivers, this.memory);
	}

	/**
	 * Adds a member that understands multicast, or changes what is known of it.
	 * @param receiver the member
	 */
	public void add(Receiver receiver) {
		if (!receiver.name().equals(this.self)) {
			this.receivers.put(receiver);
		}
	}

	/**
	 * Removes a member that is gone or does not understand multicast any more.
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
		return this.transmission.send(message, sent);
	}

	/**
	 * Returns the size of the largest message that {@link #send} accepts. Any thread may
	 * call it.
	 * @return the number of bytes
	 */
	public int maxMessageBytes() {
		return this.transmission.maxMessageBytes();
	}

	/**
	 * Sends messages to one member that all others have already, so the member treats
	 * them as multicast. A lost packet is not repeated.
	 * @param name the name of the member; nothing is sent unless it was added
	 * @param messages the messages, each of which fits into a packet
	 */
	public void sendCopies(String name, List<byte[]> messages) {
		InetSocketAddress to = this.receivers.addressOf(name);
		if (to != null) {
			this.transmission.sendCopies(to, messages);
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
			Long first = received.isReported(now) ? this.archive.first(stream, now) : null;
			if (first != null) {
				positions.add(new Position(stream, first, received.end()));
			}
		});
		Position own = this.transmission.position();
		if (own != null) {
			positions.add(own);
		}
		List<Position> latest = positions;
		while (!latest.isEmpty()) {
			byte[] encoded = MulticastMessage.encode(new Digest(latest));
			if (encoded.length <= room) {
				return encoded;
			}
			latest = latest.subList((latest.size() + 1) / 2, latest.size());
		}
		return null;
	}

	/**
	 * Returns whether a user message of memberlist belongs to multicast.
	 * @param message the message
	 * @return whether it begins like one
	 */
	public static boolean isMessage(byte[] message) {
		return MulticastMessage.isOne(message);
	}

	/**
	 * Handles a user message that belongs to multicast.
	 * @param from the address that it came from
	 * @param message the message
	 * @param trusted whether that is the address of a member. A stranger can only
	 * introduce itself: this member delivers what it sends, but neither keeps nor repeats
	 * it
	 * @throws WireException if it cannot be decoded
	 */
	public void receive(InetSocketAddress from, byte[] message, boolean trusted) throws WireException {
		MulticastMessage decoded = MulticastMessage.decode(message);
		if (decoded instanceof Relayed relayed) {
			if (!(MulticastMessage.decode(relayed.data()) instanceof Data data)) {
				throw new WireException(WireDrop.UNKNOWN_TYPE, "only messages can be passed on");
			}
			if (!trusted) {
				deliver(from, data.parts());
			}
			else if (receive(from, data, relayed.data())) {
				this.transmission.passOn(relayed);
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

	private void manage(InetSocketAddress from, MulticastMessage message) {
		if (message instanceof Request request) {
			repeat(request);
		}
		else if (message instanceof Limits limits) {
			Incoming known = this.incoming.get(limits.stream());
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
		Incoming stream = this.incoming.get(data.stream());
		if (stream == null) {
			long missed = isNew(data.stream().sender()) ? 0
					: Math.min(data.recent(), Reception.WINDOW - data.parts().size());
			stream = remember(data.stream(), Math.max(1, data.first() - missed), from);
		}
		if (stream != null) {
			if (stream.isPast(data) && this.archive.contains(data.stream(), data.first(), packet)) {
				// The numbers alone prove nothing: a forged packet may have taken them.
				return false;
			}
			// the name of the stream that is known already, not the copy in this packet
			boolean first = this.archive.keep(stream.stream(), data.first(), data.parts().size(), packet,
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

	private void repeat(Request request) {
		InetSocketAddress to = this.receivers.addressOf(request.receiver());
		if (this.transmission.isOwn(request.stream())) {
			this.transmission.repeat(request);
		}
		else if (to != null) {
			this.transmission.repeat(request, this.archive, to);
		}
	}

	private void compare(InetSocketAddress from, Position position) {
		Incoming stream = this.incoming.get(position.stream());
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

	/** Begins to receive a stream if it is of a member that understands multicast. */
	private @Nullable Incoming remember(Stream stream, long next, InetSocketAddress from) {
		if (!reaches(stream.sender())) {
			return null;
		}
		forgetQuietStreams();
		if (this.incoming.size() >= RUNS * receivers() + SPARE_STREAMS) {
			Incoming oldest = this.incoming.remove(this.incoming.keySet().iterator().next());
			if (oldest != null) {
				oldest.close();
			}
		}
		Incoming created = new Incoming(this.self, this.runtime, this.network, this.receivers, stream, next,
				this.memory, from);
		this.incoming.put(stream, created);
		return created;
	}

	/** A sender says how many messages came before, so a quiet stream needs no record. */
	private void forgetQuietStreams() {
		long now = this.runtime.nanoTime();
		this.archive.forget(now);
		this.incoming.values().removeIf((known) -> known.isComplete() && now - known.active() > Archive.KEPT.toNanos());
	}

}
