package io.membership.gossip.internal.direct;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.membership.gossip.internal.direct.DirectMessage.Range;
import io.membership.gossip.internal.direct.DirectMessage.Stream;
import io.membership.runtime.MemoryBudget;
import org.jspecify.annotations.Nullable;

/**
 * Retains recent packets for retransmission. Confined to the event loop.
 */
final class RetransmitBuffer {

	/** How long a packet is retained. */
	static final Duration KEPT = Duration.ofSeconds(10);

	/** Maximum total size of the packets, if the memory budget allows. */
	private static final int MAX_BYTES = 4 * 1024 * 1024;

	/** Estimated overhead of a packet, in bytes. */
	private static final int PACKET_BYTES = 200;

	private record Packet(Stream stream, long first, int count, byte[] bytes, long since) {

		private int cost() {
			return PACKET_BYTES + this.bytes.length;
		}

	}

	/** All packets, the oldest first. */
	private final Deque<Packet> packets = new ArrayDeque<>();

	/** The packets of each stream by the number of their first message. */
	private final Map<Stream, TreeMap<Long, Packet>> streams = new HashMap<>();

	private final MemoryBudget.Share memory;

	private final long maxBytes;

	private long bytes;

	RetransmitBuffer(MemoryBudget.Share memory) {
		this.memory = memory;
		// A member has two of these buffers, which must leave room for the send queue.
		this.maxBytes = Math.min(MAX_BYTES, memory.limit() / 3);
	}

	/**
	 * Keeps a packet.
	 * @param stream its stream
	 * @param first the number of its first message
	 * @param count the number of its messages
	 * @param encoded its bytes
	 * @param now the time
	 * @return whether the packet is new
	 */
	boolean keep(Stream stream, long first, int count, byte[] encoded, long now) {
		TreeMap<Long, Packet> known = this.streams.get(stream);
		if (known != null && known.containsKey(first)) {
			return false;
		}
		Packet packet = new Packet(stream, first, count, encoded, now);
		forget(now);
		while (!this.memory.take(packet.cost())) {
			if (this.packets.isEmpty()) {
				return true;
			}
			forgetOldest();
		}
		this.bytes += packet.cost();
		this.packets.add(packet);
		this.streams.computeIfAbsent(stream, (key) -> new TreeMap<>()).put(first, packet);
		return true;
	}

	/** Returns whether a packet with exactly these bytes is retained. */
	boolean contains(Stream stream, long first, byte[] encoded) {
		TreeMap<Long, Packet> known = this.streams.get(stream);
		Packet packet = (known != null) ? known.get(first) : null;
		return packet != null && Arrays.equals(packet.bytes(), encoded);
	}

	/** Returns the number of the first message that is kept of a stream, or null. */
	@Nullable Long first(Stream stream, long now) {
		forget(now);
		TreeMap<Long, Packet> known = this.streams.get(stream);
		return (known != null) ? known.firstKey() : null;
	}

	/**
	 * Returns the packets still retained for the given ranges.
	 * @param max the maximum number of packets to return
	 */
	List<byte[]> find(Stream stream, List<Range> ranges, int max) {
		TreeMap<Long, Packet> known = this.streams.get(stream);
		List<byte[]> found = new ArrayList<>();
		if (known == null) {
			return found;
		}
		long sent = Long.MIN_VALUE;
		for (Range range : ranges) {
			Long from = known.floorKey(range.first());
			for (Packet packet : known.tailMap((from != null) ? from : range.first()).values()) {
				if (packet.first() - range.first() >= range.count() || found.size() == max) {
					break;
				}
				if (packet.first() > sent && packet.first() + packet.count() > range.first()) {
					found.add(packet.bytes());
					sent = packet.first();
				}
			}
		}
		return found;
	}

	/** Evicts packets by age and total size. */
	void forget(long now) {
		while (!this.packets.isEmpty()
				&& (now - this.packets.element().since() > KEPT.toNanos() || this.bytes > this.maxBytes)) {
			forgetOldest();
		}
	}

	private void forgetOldest() {
		Packet oldest = this.packets.remove();
		this.bytes -= oldest.cost();
		this.memory.add(-oldest.cost());
		TreeMap<Long, Packet> known = this.streams.get(oldest.stream());
		if (known != null) {
			known.remove(oldest.first(), oldest);
			if (known.isEmpty()) {
				this.streams.remove(oldest.stream());
			}
		}
	}

}
