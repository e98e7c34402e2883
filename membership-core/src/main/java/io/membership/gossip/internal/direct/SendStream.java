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
 * Sends paced packets to other members: batches of local messages, relayed packets and
 * retransmissions. Confined to the event loop.
 */
final class SendStream {

	/** Maximum total size of queued messages. */
	private static final int MAX_WAITING_BYTES = 4 * 1024 * 1024;

	/** Maximum number of packets queued for relaying. */
	private static final int MAX_RELAYED = 4096;

	/** Packets per second; a message takes one packet per receiver. */
	private static final int RATE = 50_000;

	/** Retransmitted packets per second, limited because NACKs can be forged. */
	private static final int REPEAT_RATE = 5000;

	/** Maximum number of packets retransmitted for one NACK. */
	private static final int MAX_REPEATED = 64;

	/**
	 * Packet overhead in bytes, including the relay header but not the sender's name.
	 */
	private static final int HEADER_BYTES = 56;

	/** Bytes of the length before each message. */
	private static final int PART_BYTES = 3;

	/** Estimated overhead of a queued message, in bytes. */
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

	/** Sequence number of the first queued message. */
	private long next = 1;

	private boolean planned;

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
	 * Queues a message for all receivers.
	 * @param sent called on the event loop when it has been sent; {@code null} for no
	 * call
	 * @return whether it will be sent; {@code false} if there are no receivers, it is too
	 * large, or the queue is full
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

	/** Sends messages to one member immediately, in as many packets as they need. */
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

	/** Returns the range of recent messages, or {@code null} if there are none. */
	@Nullable Position position() {
		Long first = (this.stream != null) ? this.retransmitBuffer.first(this.stream, this.runtime.nanoTime()) : null;
		return (first != null) ? new Position(stream(), first, this.next) : null;
	}

	/** Whether a stream is the local member's. */
	boolean isOwn(Stream other) {
		return other.equals(this.stream);
	}

	/**
	 * Relays another member's packet. If the queue is full, receivers must request it.
	 */
	void passOn(Relayed packet) {
		if (this.relayed.size() < MAX_RELAYED && this.memory.take(packet.data().length)) {
			this.relayed.add(packet);
			plan();
		}
	}

	/** Retransmits local messages in response to a NACK. */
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

	/** Retransmits packets from a buffer, subject to the rate limit. */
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
