package io.membership.channel.internal.topic;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

import io.membership.MemberStatus;
import io.membership.channel.internal.topic.TopicPacket.Data;
import io.membership.channel.internal.topic.TopicPacket.Position;
import io.membership.channel.internal.topic.TopicPacket.Range;
import io.membership.channel.internal.topic.TopicPacket.Segment;
import io.membership.channel.internal.topic.TopicPacket.Status;
import io.membership.channel.internal.topic.TopicPacket.StreamId;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.WireException;
import org.jspecify.annotations.Nullable;

/**
 * Receives one stream: restores the order of its segments, delivers the messages as fast
 * as the listener takes them, acknowledges them, and reports those that the sender no
 * longer has. Segments may come from the sender or from a member that
 * {@linkplain StreamRelay relays} them. Confined to the event loop.
 */
final class ReceiveStream {

	/** Silence after which an incomplete stream releases its memory. */
	static final long EXPIRY_NANOS = Duration.ofSeconds(30).toNanos();

	/** A status has one bit for each segment. */
	private static final int MAX_SEGMENTS_AHEAD = Long.SIZE;

	private static final long MIN_DELIVERY_RETRY_NANOS = Duration.ofMillis(1).toNanos();

	private static final long MAX_DELIVERY_RETRY_NANOS = Duration.ofMillis(64).toNanos();

	final StreamId id;

	final Peer sender;

	final StreamRelay relay;

	/** A run has one stream for each topic, so later ones are presumably forged. */
	final boolean firstStreamOfTopic;

	private final Peers peers;

	private final Function<String, @Nullable LocalTopic> topicLookup;

	private final MemoryBudget.Share memory;

	private final Reassembler reassembler;

	/** The segments that have arrived but are not delivered. */
	private final Map<Long, BufferedSegment> bufferedSegments = new HashMap<>(2);

	/** The undelivered messages of the current segment. */
	private final Deque<byte[]> undeliveredMessages = new ArrayDeque<>(1);

	/** The segments that count toward {@link LocalTopic#overdraftBytes}. */
	private final List<HeldSegment> overdrawnSegments = new ArrayList<>();

	private final Alarm alarm;

	/** The segment of the undelivered messages, which keeps its memory until they go. */
	private @Nullable BufferedSegment currentSegment;

	/** The next segment in order, while its parts are arriving. */
	private @Nullable PartialSegment partialSegment;

	/** The position after the segments that were extracted or skipped. */
	private Position position;

	/** The segments before this position will not be retransmitted. */
	private Position oldestAvailable;

	private Position knownEnd;

	/**
	 * The start message according to the first packet, which may come from a relay. If
	 * the sender later names an earlier one, the messages in between are reported as
	 * lost. It is 0 once a packet from the sender has arrived.
	 */
	private long relayedStartMessage;

	/**
	 * The source of the latest packet, which gets the acknowledgments. They use that
	 * packet's forwarder and echo its timestamp.
	 */
	private Peer ackTarget;

	private long ackForwarderId;

	private long timestampToEcho;

	private long lastPacketAtNanos;

	private @Nullable Long ackDueAtNanos;

	private long deliveryRetryNanos = MIN_DELIVERY_RETRY_NANOS;

	ReceiveStream(Peers peers, Function<String, @Nullable LocalTopic> topicLookup, Peer sender, Data first,
			boolean firstStreamOfTopic) {
		this.peers = peers;
		this.topicLookup = topicLookup;
		this.sender = sender;
		this.ackTarget = sender;
		this.id = first.stream();
		this.firstStreamOfTopic = firstStreamOfTopic;
		this.memory = peers.memory.share(MemoryBudget.Use.TOPIC_REORDER);
		this.reassembler = new Reassembler(peers.memory.share(MemoryBudget.Use.TOPIC_REASSEMBLY));
		// Start before any real segment. The first delivery then skips to the oldest
		// available one, and reports the messages that were already evicted as lost.
		this.position = new Position(-1, first.range().startMessage());
		this.relayedStartMessage = first.range().startMessage();
		this.oldestAvailable = first.range().firstAvailable();
		this.knownEnd = this.oldestAvailable;
		this.alarm = new Alarm(peers.runtime, this::deliverAndAcknowledge);
		this.relay = new StreamRelay(peers, this, first.range().startMessage());
	}

	void receive(Peer from, Data data) throws WireException {
		Segment segment = data.segment();
		SegmentPart part = (segment != null) ? SegmentPart.parse(segment.payload()) : null;
		Reassembler.Content content = (segment != null && part == null) ? Reassembler.parseSegment(segment.payload())
				: null;
		if (from != this.ackTarget && this.ackDueAtNanos != null) {
			sendAck(false);
		}
		long now = this.peers.now();
		this.timestampToEcho = (from == this.ackTarget) ? Math.max(this.timestampToEcho, data.timestampMicros())
				: data.timestampMicros();
		this.ackTarget = from;
		this.ackForwarderId = data.route().via();
		this.lastPacketAtNanos = now;
		Range range = data.range();
		this.knownEnd = laterOf(this.knownEnd, range.end());
		if (from == this.sender) {
			reportLoss(this.relayedStartMessage - range.startMessage());
			this.relayedStartMessage = 0;
		}
		// While the sender is alive, do not give up on segments that a relay lacks. The
		// sender may still have them.
		if (from == this.sender || this.sender.status != MemberStatus.ALIVE) {
			this.oldestAvailable = laterOf(this.oldestAvailable, range.firstAvailable());
		}
		if (segment != null) {
			long created = now - Math.min(segment.ageMillis(), Integer.MAX_VALUE) * 1_000_000;
			if (content != null) {
				bufferSegment(segment.number(), new BufferedSegment(segment.payload(), content, created));
			}
			else if (part != null) {
				bufferPart(segment.number(), part, created);
			}
			acknowledgeNoLaterThan(now + TopicPacket.ACK_DELAY_NANOS);
		}
		boolean large = segment != null && segment.payload().length() > this.peers.network.maxMessageBytes();
		if (data.ackRequested() && !large) {
			acknowledgeNoLaterThan(now);
		}
		deliverAndAcknowledge();
		if (data.ackRequested() && large) {
			// Answer in a later task, once for all segments that this pass reads from the
			// link.
			acknowledgeNoLaterThan(now);
			this.alarm.fireNoLaterThan(now);
		}
		this.relay.onPacket(from, range);
	}

	/** Returns the receivers of the topic: all peers, if this member does not use it. */
	Receivers receivers() {
		LocalTopic topic = this.topicLookup.apply(this.id.topic());
		return (topic != null) ? topic.receivers : this.peers.everyone;
	}

	private long nextSegmentInOrder() {
		return Math.max(this.position.segment(), this.oldestAvailable.segment());
	}

	private void bufferPart(long number, SegmentPart part, long createdAtNanos) throws WireException {
		if (number != nextSegmentInOrder() || this.bufferedSegments.containsKey(number)) {
			return;
		}
		PartialSegment partial = this.partialSegment;
		if (partial == null || partial.number != number || partial.length() != part.segmentLength()) {
			discardPartialSegment();
			partial = new PartialSegment(number, part.segmentLength());
			if (!tryReserve(number, partial)) {
				return;
			}
			this.partialSegment = partial;
		}
		partial.add(part);
		if (partial.contiguousBytes() == part.segmentLength()) {
			discardPartialSegment();
			bufferSegment(number, new BufferedSegment(partial.payload(), Reassembler.parseSegment(partial.payload()),
					createdAtNanos));
		}
	}

	private void discardPartialSegment() {
		if (this.partialSegment != null) {
			release(this.partialSegment);
			this.partialSegment = null;
		}
	}

	private void bufferSegment(long number, BufferedSegment segment) {
		if (number < this.position.segment() || number >= nextSegmentInOrder() + MAX_SEGMENTS_AHEAD
				|| this.bufferedSegments.size() >= 2 * MAX_SEGMENTS_AHEAD
				|| this.bufferedSegments.containsKey(number)) {
			return;
		}
		if (this.partialSegment != null && this.partialSegment.number == number) {
			discardPartialSegment();
		}
		if (tryReserve(number, segment)) {
			this.bufferedSegments.put(number, segment);
		}
	}

	private boolean tryReserve(long number, HeldSegment segment) {
		// The next segment in order may exceed the budget. Otherwise, other streams could
		// block this one by filling the budget with out-of-order segments.
		long excess = this.memory.used() + segment.estimatedBytes() - this.memory.limit();
		if (excess <= 0
				|| (number == nextSegmentInOrder() && (excess <= this.memory.limit() || tryOverdraw(segment)))) {
			this.memory.adjustUsed(segment.estimatedBytes());
			return true;
		}
		return false;
	}

	/**
	 * Admits a segment although the budget is exhausted, so that a blocked listener does
	 * not stop other topics. The topics of a kind share a limit, of which each takes at
	 * most as much as remains. Exempt are small segments that the listener can take, and
	 * those that continue a large message, because others may be waiting for its memory.
	 */
	private boolean tryOverdraw(HeldSegment segment) {
		LocalTopic topic = this.firstStreamOfTopic ? this.topicLookup.apply(this.id.topic()) : null;
		if (topic == null) {
			return false;
		}
		boolean exempt = segment.length() <= this.reassembler.reservedBytes()
				|| (segment.length() <= this.peers.network.maxMessageBytes()
						&& (topic.listener == null || topic.listener.isReady()));
		if (!exempt && topic.overdraftBytes > 2 * this.memory.limit() - topic.memory.overdraftBytes) {
			return false;
		}
		topic.adjustOverdraft(segment.estimatedBytes());
		this.overdrawnSegments.add(segment);
		return true;
	}

	private void release(HeldSegment segment) {
		this.memory.adjustUsed(-segment.estimatedBytes());
		if (this.overdrawnSegments.remove(segment)) {
			Objects.requireNonNull(this.topicLookup.apply(this.id.topic())).adjustOverdraft(-segment.estimatedBytes());
		}
	}

	private void releaseCurrentSegmentIfDelivered() {
		if (this.currentSegment != null && this.undeliveredMessages.isEmpty()) {
			release(this.currentSegment);
			this.currentSegment = null;
		}
	}

	/** Delivers what is possible, acknowledges if that is due, and sets the alarm. */
	void deliverAndAcknowledge() {
		long now = this.peers.now();
		boolean expired = now - this.lastPacketAtNanos >= EXPIRY_NANOS;
		if (expired && !isCaughtUp()) {
			discardIncompleteData();
		}
		long before = deliveryProgress();
		boolean blocked = !tryDeliverInOrder();
		if (deliveryProgress() != before) {
			this.deliveryRetryNanos = MIN_DELIVERY_RETRY_NANOS;
			acknowledgeNoLaterThan(now + TopicPacket.ACK_DELAY_NANOS);
		}
		if (this.ackDueAtNanos != null && now - this.ackDueAtNanos >= 0) {
			sendAck(false);
		}
		if (this.ackDueAtNanos != null) {
			this.alarm.fireNoLaterThan(this.ackDueAtNanos);
		}
		if (blocked) {
			this.alarm.fireNoLaterThan(now + this.deliveryRetryNanos);
			this.deliveryRetryNanos = Math.min(MAX_DELIVERY_RETRY_NANOS, 2 * this.deliveryRetryNanos);
		}
		else if (!expired && !isCaughtUp()) {
			this.alarm.fireNoLaterThan(this.lastPacketAtNanos + EXPIRY_NANOS);
		}
	}

	/** Returns whether everything that has arrived in order was delivered. */
	private boolean tryDeliverInOrder() {
		LocalTopic topic = this.topicLookup.apply(this.id.topic());
		while (true) {
			releaseCurrentSegmentIfDelivered();
			Topic.Listener listener = (topic != null) ? topic.listener : null;
			BufferedSegment next = this.bufferedSegments.get(this.position.segment());
			if (!this.undeliveredMessages.isEmpty()) {
				if (listener != null && !listener.isReady()) {
					return false;
				}
				byte[] message = this.undeliveredMessages.remove();
				if (listener != null) {
					listener.onMessage(new Topic.Delivery(this.sender.name, message));
				}
			}
			else if (next != null) {
				if (!this.reassembler.hasMemoryFor(next.content())) {
					return false;
				}
				extractMessages(next);
			}
			else if (this.position.segment() < this.oldestAvailable.segment()) {
				skipToOldestAvailable();
			}
			else {
				return true;
			}
		}
	}

	private void extractMessages(BufferedSegment segment) {
		this.bufferedSegments.remove(this.position.segment());
		this.currentSegment = segment;
		int begun = segment.content().startedMessageCount();
		this.relay.retainSegment(this.position, segment.payload(), segment.createdAtNanos(), begun);
		this.position = new Position(this.position.segment() + 1, this.position.messagesBefore() + begun);
		reportLoss(this.reassembler.addSegment(segment.content(), this.undeliveredMessages::add));
	}

	private void skipToOldestAvailable() {
		long count = Math.max(0, this.oldestAvailable.messagesBefore() - this.position.messagesBefore())
				+ this.reassembler.discardPartialMessage();
		this.position = this.oldestAvailable;
		discardSegmentsBefore(this.oldestAvailable.segment());
		reportLoss(count);
	}

	/**
	 * Releases the memory of a silent stream. If its sender is gone, the missing messages
	 * are lost.
	 */
	private void discardIncompleteData() {
		if (this.undeliveredMessages.isEmpty() && !this.bufferedSegments.containsKey(this.position.segment())) {
			discardSegmentsBefore(Long.MAX_VALUE);
			reportLoss(this.reassembler.discardPartialMessage());
			if (!this.sender.status.isPresent()) {
				this.oldestAvailable = laterOf(this.oldestAvailable, this.knownEnd);
			}
		}
	}

	/** Ends the stream, and reports its undelivered messages as lost. */
	void close() {
		long count = this.undeliveredMessages.size();
		this.undeliveredMessages.clear();
		releaseCurrentSegmentIfDelivered();
		this.oldestAvailable = laterOf(this.oldestAvailable, this.knownEnd);
		discardSegmentsBefore(Long.MAX_VALUE);
		reportLoss(count);
		skipToOldestAvailable();
		this.relay.close();
	}

	private void discardSegmentsBefore(long number) {
		if (this.partialSegment != null && this.partialSegment.number < number) {
			discardPartialSegment();
		}
		this.bufferedSegments.entrySet().removeIf((entry) -> {
			boolean old = entry.getKey() < number;
			if (old) {
				release(entry.getValue());
			}
			return old;
		});
	}

	private void reportLoss(long count) {
		LocalTopic topic = this.topicLookup.apply(this.id.topic());
		if (count > 0 && topic != null) {
			topic.reportLoss(this.sender.name, count);
		}
	}

	private boolean isCaughtUp() {
		return this.position.segment() >= this.knownEnd.segment() && this.undeliveredMessages.isEmpty()
				&& this.bufferedSegments.isEmpty() && this.partialSegment == null && this.reassembler.isIdle();
	}

	/** Returns a number that grows with each delivered message and segment. */
	private long deliveryProgress() {
		return this.position.segment() + this.position.messagesBefore() - this.undeliveredMessages.size();
	}

	private void acknowledgeNoLaterThan(long nanos) {
		if (this.ackDueAtNanos == null || nanos - this.ackDueAtNanos < 0) {
			this.ackDueAtNanos = nanos;
		}
	}

	/**
	 * Sends the status to the source of the latest packet.
	 * @param heartbeatRequested whether to ask for a heartbeat
	 */
	void sendAck(boolean heartbeatRequested) {
		this.ackDueAtNanos = null;
		long next = this.position.segment() - (this.undeliveredMessages.isEmpty() ? 0 : 1);
		long received = this.undeliveredMessages.isEmpty() ? 0 : 1;
		for (long number : this.bufferedSegments.keySet()) {
			received |= (number - next < Long.SIZE) ? 1L << (number - next) : 0;
		}
		long delivered = Math.max(0, this.position.messagesBefore() - this.undeliveredMessages.size());
		int partialBytes = (this.partialSegment != null && this.partialSegment.number == next)
				? this.partialSegment.contiguousBytes() : 0;
		this.peers.send(new Status(this.peers.routeTo(this.ackTarget, this.ackForwarderId), this.id, heartbeatRequested,
				this.timestampToEcho, next, received, delivered, partialBytes));
	}

	private static Position laterOf(Position one, Position other) {
		return (other.segment() > one.segment()) ? other : one;
	}

	/** A segment that counts against the memory budget. */
	private interface HeldSegment {

		int length();

		int estimatedBytes();

	}

	/** A segment whose parts may arrive in any order, and more than once. */
	private static final class PartialSegment implements HeldSegment {

		final long number;

		private final int length;

		private final BitSet arrivedBytes = new BitSet();

		/** Allocated with the first part, so that a refused segment costs nothing. */
		private byte[] content = new byte[0];

		PartialSegment(long number, int length) {
			this.number = number;
			this.length = length;
		}

		void add(SegmentPart part) {
			if (this.content.length == 0) {
				this.content = new byte[this.length];
			}
			Payload bytes = part.bytes();
			System.arraycopy(bytes.array(), bytes.offset(), this.content, part.offset(), bytes.length());
			this.arrivedBytes.set(part.offset(), part.offset() + bytes.length());
		}

		int contiguousBytes() {
			return this.arrivedBytes.nextClearBit(0);
		}

		Payload payload() {
			return new Payload(this.content, 0);
		}

		@Override
		public int length() {
			return this.length;
		}

		/** Includes the memory that the segment will need once it is parsed. */
		@Override
		public int estimatedBytes() {
			return SegmentBuffer.ENTRY_OVERHEAD_BYTES + 2 * this.length;
		}

	}

	private record BufferedSegment(Payload payload, Reassembler.Content content,
			long createdAtNanos) implements HeldSegment {

		@Override
		public int length() {
			return this.payload.length();
		}

		@Override
		public int estimatedBytes() {
			return SegmentBuffer.ENTRY_OVERHEAD_BYTES + this.payload.array().length + this.payload.length()
					+ 24 * this.content.startedMessageCount();
		}

	}

}
