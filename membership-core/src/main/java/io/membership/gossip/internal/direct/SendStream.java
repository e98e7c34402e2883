package io.membership.gossip.internal.direct;

import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

import io.membership.gossip.internal.direct.DirectMessage.Copies;
import io.membership.gossip.internal.direct.DirectMessage.Data;
import io.membership.gossip.internal.direct.DirectMessage.Limits;
import io.membership.gossip.internal.direct.DirectMessage.Nack;
import io.membership.gossip.internal.direct.DirectMessage.Position;
import io.membership.gossip.internal.direct.DirectMessage.Relayed;
import io.membership.gossip.internal.direct.DirectMessage.Stream;
import io.membership.runtime.MemoryBudget;
import io.membership.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * Sends packets to other members: the messages of this one, as many in a packet as fit,
 * and packets that others miss. Sends no faster than a rate of packets. Confined to the
 * event loop.
 */
final class SendStream {

	/** Most bytes of messages that wait. */
	private static final int MAX_WAITING_BYTES = 4 * 1024 * 1024;

	/** Most packets of other members that wait. */
	private static final int MAX_RELAYED = 4096;

	/** Packets a second, one for each receiver of a message. */
	private static final int RATE = 50_000;

	/** Packets a second that are sent again: a request can be forged. */
	private static final int REPEAT_RATE = 5000;

	/** Most packets that one request brings. */
	private static final int MAX_REPEATED = 64;

	/**
	 * Bytes of a packet of messages beside its messages and the name of the sender, also
	 * if another member passes it on.
	 */
	private static final int HEADER_BYTES = 56;

	/** Bytes of the length before each message. */
	private static final int PART_BYTES = 3;

	/** Estimated memory of a waiting message beside its content. */
	private static final int MESSAGE_BYTES = 100;

	private record Message(byte[] bytes, @Nullable Runnable sent) {
	}

	private final String self;

	private final NodeRuntime runtime;

	private final DirectNetwork network;

	private final Receivers receivers;

	private final MemoryBudget.Share memory;

	private final BroadcastTree tree;

	private final RetransmitBuffer retransmitBuffer;

	private final Pacer pacer;

	private final Pacer repeats;

	private final Deque<Message> waiting = new ArrayDeque<>();

	/** Packets of other members to pass on. They go first. */
	private final Deque<Relayed> relayed = new ArrayDeque<>();

	private long waitingBytes;

	/** Set with the first message, because a constructor may run off the event loop. */
	private @Nullable Stream stream;

	/** Number of the first message that waits. */
	private long next = 1;

	private boolean planned;

	/**
	 * Creates a stream of no messages.
	 * @param self the name of this member
	 * @param runtime the event loop
	 * @param network sends the packets
	 * @param receivers the members that get the messages
	 * @param memory for messages that wait or can be repeated
	 */
	SendStream(String self, NodeRuntime runtime, DirectNetwork network, Receivers receivers,
			MemoryBudget.Share memory) {
		this.self = self;
		this.runtime = runtime;
		this.network = network;
		this.receivers = receivers;
		this.memory = memory;
		this.tree = new BroadcastTree(self, network, receivers);
		this.retransmitBuffer = new RetransmitBuffer(memory);
		this.pacer = new Pacer(RATE, runtime.nanoTime());
		this.repeats = new Pacer(REPEAT_RATE, runtime.nanoTime());
	}

	/**
	 * Sends a message to all receivers soon.
	 * @param sent called on the event loop when it has been sent; {@code null} for no
	 * call
	 * @return whether it will be sent; not if there is no receiver, it is too large for a
	 * packet, or too many wait
	 */
	boolean send(byte[] message, @Nullable Runnable sent) {
		if (this.receivers.size() == 0 || message.length > maxMessageBytes()
				|| this.waitingBytes + message.length > MAX_WAITING_BYTES
				|| !this.memory.take(MESSAGE_BYTES + message.length)) {
			return false;
		}
		this.waiting.add(new Message(message, sent));
		this.waitingBytes += message.length;
		plan();
		return true;
	}

	/** Returns the size of the largest message. Any thread. */
	int maxMessageBytes() {
		return room() - PART_BYTES;
	}

	/** Sends messages to one member at once, in as many packets as they need. */
	void sendCopies(InetSocketAddress to, List<byte[]> messages) {
		int from = 0;
		while (from < messages.size()) {
			int until = from + 1;
			int free = room() - PART_BYTES - messages.get(from).length;
			while (until < messages.size() && PART_BYTES + messages.get(until).length <= free
					&& until - from < DirectMessage.MAX_ENTRIES) {
				free -= PART_BYTES + messages.get(until++).length;
			}
			this.network.send(List.of(to), DirectMessage.encode(new Copies(messages.subList(from, until))));
			from = until;
		}
	}

	private void plan() {
		if (!this.planned) {
			this.planned = true;
			// after everything else of this turn, so that its messages share packets
			this.runtime.execute(this::flush);
		}
	}

	/** Returns which recent messages there are; {@code null} for none. */
	@Nullable Position position() {
		Long first = (this.stream != null) ? this.retransmitBuffer.first(this.stream, this.runtime.nanoTime()) : null;
		return (first != null) ? new Position(stream(), first, this.next) : null;
	}

	/** Whether a stream is the one of this member. */
	boolean isOwn(Stream other) {
		return other.equals(this.stream);
	}

	/**
	 * Passes a packet of another member on. If too many wait, the other members have to
	 * ask for it.
	 */
	void passOn(Relayed packet) {
		if (this.relayed.size() < MAX_RELAYED && this.memory.take(packet.data().length)) {
			this.relayed.add(packet);
			plan();
		}
	}

	/** Repeats messages of this member for another one that misses them. */
	void repeat(Nack nack) {
		InetSocketAddress to = this.receivers.addressOf(nack.receiver());
		if (to == null || !this.repeats.allows(this.runtime.nanoTime())) {
			return;
		}
		Long kept = this.retransmitBuffer.first(nack.stream(), this.runtime.nanoTime());
		repeat(nack, this.retransmitBuffer, to);
		long first = (kept != null) ? kept : this.next;
		boolean all = nack.missing()
			.stream()
			.allMatch((range) -> range.first() >= first && range.first() + range.count() <= this.next);
		if (!all) {
			this.network.send(List.of(to), DirectMessage.encode(new Limits(nack.stream(), first, this.next)));
		}
	}

	/** Repeats packets from an archive, as far as the rate allows. */
	void repeat(Nack nack, RetransmitBuffer from, InetSocketAddress to) {
		long now = this.runtime.nanoTime();
		if (this.repeats.allows(now)) {
			List<byte[]> packets = from.find(nack.stream(), nack.missing(), MAX_REPEATED);
			packets.forEach((packet) -> this.network.send(List.of(to), packet));
			this.repeats.sent(packets.size(), now);
		}
	}

	private void flush() {
		this.planned = false;
		List<Runnable> sent = new ArrayList<>();
		while (hasMore() && this.pacer.allows(this.runtime.nanoTime())) {
			Relayed packet = this.relayed.poll();
			if (packet != null) {
				this.memory.add(-packet.data().length);
				long now = this.runtime.nanoTime();
				this.pacer.sent(this.tree.passOn(packet.data(), packet.arc(), now), now);
			}
			else {
				flushPacket(sent);
			}
		}
		if (hasMore()) {
			this.planned = true;
			this.runtime.schedule(this.pacer.delay(this.runtime.nanoTime()), this::flush);
		}
		sent.forEach(Runnable::run);
	}

	private boolean hasMore() {
		return !this.relayed.isEmpty() || !this.waiting.isEmpty();
	}

	private void flushPacket(List<Runnable> sent) {
		long now = this.runtime.nanoTime();
		List<byte[]> parts = new ArrayList<>();
		int free = room();
		Message message = this.waiting.peek();
		while (message != null && message.bytes().length + PART_BYTES <= free
				&& parts.size() < DirectMessage.MAX_ENTRIES) {
			this.waiting.remove();
			this.waitingBytes -= message.bytes().length;
			this.memory.add(-MESSAGE_BYTES - message.bytes().length);
			free -= message.bytes().length + PART_BYTES;
			parts.add(message.bytes());
			if (message.sent() != null) {
				sent.add(message.sent());
			}
			message = this.waiting.peek();
		}
		Long kept = this.retransmitBuffer.first(stream(), now);
		int recent = (kept != null) ? (int) (this.next - kept) : 0;
		byte[] packet = DirectMessage.encode(new Data(stream(), this.next, recent, parts));
		this.retransmitBuffer.keep(stream(), this.next, parts.size(), packet, now);
		this.next += parts.size();
		this.pacer.sent(this.tree.send(packet, now), now);
	}

	private Stream stream() {
		if (this.stream == null) {
			this.stream = new Stream(this.self, this.runtime.random().nextLong(1L << 32));
		}
		return this.stream;
	}

	private int room() {
		return this.network.maxMessageBytes() - HEADER_BYTES - this.self.length() * 3;
	}

}
