package io.membership.gossip.internal.direct;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

import io.membership.gossip.internal.direct.DirectMessage.Data;
import io.membership.gossip.internal.direct.DirectMessage.Limits;
import io.membership.gossip.internal.direct.DirectMessage.Nack;
import io.membership.gossip.internal.direct.DirectMessage.Position;
import io.membership.gossip.internal.direct.DirectMessage.Stream;
import io.membership.runtime.MemoryBudget;
import io.membership.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * Receives one stream from another member and sends NACKs for missing messages,
 * alternating between the sender and the member that reported them. Confined to the event
 * loop.
 */
final class ReceiveStream {

	/**
	 * Delays before successive NACKs for the same gap. At 20% packet loss, all twelve
	 * fail for one gap in 200,000.
	 */
	private static final List<Duration> PATIENCE = IntStream.of(5, 50, 50, 100, 100, 100, 200, 200, 200, 200, 400, 400)
		.mapToObj(Duration::ofMillis)
		.toList();

	/** How long a stream is reported to others after its last message. */
	private static final Duration REPORTED = Duration.ofSeconds(5);

	private final String self;

	private final NodeRuntime runtime;

	private final DirectNetwork network;

	private final Receivers members;

	private final Stream stream;

	private final ReorderBuffer reorderBuffer;

	/** The address of the sender; if that is gone, the source of the latest packet. */
	private InetSocketAddress from;

	/** A member that reported messages that this one lacks. */
	private @Nullable InetSocketAddress reporter;

	private long active;

	/** Until when digests mention this stream. */
	private long reportedUntil;

	private int requests;

	/** The first missing message at the latest request. */
	private long wanted;

	/** The end of the stream at the first of these requests. */
	private long wantedUntil;

	private boolean asking;

	/**
	 * Starts receiving a stream.
	 * @param self the name of this member
	 * @param runtime the event loop
	 * @param network sends requests and receives the messages
	 * @param members knows the address of the sender
	 * @param stream the stream
	 * @param next the number of the first message to receive
	 * @param memory budget of the reorder buffer
	 * @param from the address from which the stream was first seen
	 */
	ReceiveStream(String self, NodeRuntime runtime, DirectNetwork network, Receivers members, Stream stream, long next,
			MemoryBudget.Share memory, InetSocketAddress from) {
		this.self = self;
		this.runtime = runtime;
		this.network = network;
		this.members = members;
		this.stream = stream;
		this.from = from;
		this.reorderBuffer = new ReorderBuffer(next, memory, (message) -> network.deliver(this.from, message));
		this.active = runtime.nanoTime();
		this.reportedUntil = this.active;
	}

	Stream stream() {
		return this.stream;
	}

	/** Whether nothing is missing. */
	boolean isComplete() {
		return this.reorderBuffer.isComplete();
	}

	/** Delivers all buffered messages and stops sending NACKs. */
	void close() {
		lost(this.reorderBuffer.giveUp(end()));
	}

	/** Returns the time at which the latest messages arrived. */
	long active() {
		return this.active;
	}

	/** Returns whether digests mention this stream. */
	boolean isReported(long now) {
		return now - this.reportedUntil < 0;
	}

	/** Returns the number after the last message that is known. */
	long end() {
		return this.reorderBuffer.end();
	}

	/** Returns whether none of the packet's sequence numbers is still expected. */
	boolean isPast(Data data) {
		return data.first() + data.parts().size() <= this.reorderBuffer.next();
	}

	void receive(InetSocketAddress sender, Data data) {
		this.active = this.runtime.nanoTime();
		this.from = Objects.requireNonNullElse(this.members.addressOf(this.stream.sender()), sender);
		// Only new messages count. If retransmissions did, members would keep reporting
		// old messages long after the sender has dropped them.
		if (data.first() + data.parts().size() > end()) {
			this.reportedUntil = this.active + REPORTED.toNanos();
		}
		long number = data.first();
		for (byte[] part : data.parts()) {
			this.reorderBuffer.arrive(number++, part);
		}
		askIfIncomplete();
	}

	/** Compares the stream with the position that another member reports. */
	void compare(InetSocketAddress other, Position position) {
		if (position.next() > this.reorderBuffer.end()) {
			this.reporter = other;
			this.reorderBuffer.extend(position.next());
		}
		askIfIncomplete();
	}

	/** Applies the range that the sender can still retransmit. */
	void limit(Limits limits) {
		lost(this.reorderBuffer.limit(limits.first(), limits.next()));
	}

	private void askIfIncomplete() {
		if (!this.asking && !this.reorderBuffer.isComplete()) {
			this.asking = true;
			beginRequests();
			this.runtime.schedule(PATIENCE.get(0).toNanos(), this::ask);
		}
	}

	private void beginRequests() {
		this.requests = 0;
		this.wanted = this.reorderBuffer.next();
		this.wantedUntil = end();
	}

	private void ask() {
		if (this.reorderBuffer.isComplete()) {
			this.asking = false;
			return;
		}
		if (this.reorderBuffer.next() != this.wanted) {
			beginRequests();
		}
		if (this.requests == PATIENCE.size()) {
			this.asking = false;
			// a later gap has not used all its NACKs yet
			lost(this.reorderBuffer.giveUp(this.wantedUntil));
			askIfIncomplete();
			return;
		}
		InetSocketAddress to = this.members.addressOf(this.stream.sender());
		if (this.reporter != null && (to == null || this.requests % 2 == 1) && this.members.hasAddress(this.reporter)) {
			to = this.reporter;
		}
		if (to != null) {
			this.network.send(List.of(to),
					DirectMessage.encode(new Nack(this.self, this.stream, this.reorderBuffer.missing())));
		}
		this.requests++;
		this.runtime.schedule(PATIENCE.get(Math.min(this.requests, PATIENCE.size() - 1)).toNanos(), this::ask);
	}

	private void lost(long count) {
		if (count > 0) {
			this.network.lost(count);
		}
	}

}
