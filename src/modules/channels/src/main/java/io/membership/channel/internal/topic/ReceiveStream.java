package io.membership.channel.internal.topic;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

import io.membership.MemberStatus;
import io.membership.channel.internal.topic.TopicPacket.Data;
import io.membership.channel.internal.topic.TopicPacket.Position;
import io.membership.channel.internal.topic.TopicPacket.Range;
import io.membership.channel.internal.topic.TopicPacket.Segment;
import io.membership.channel.internal.topic.TopicPacket.Status;
import io.membership.channel.internal.topic.TopicPacket.StreamId;
import io.membership.internal.runtime.MemoryBudget;
import io.membership.internal.wire.WireException;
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

	private static final long MIN_POLL_NANOS = Duration.ofMillis(1).toNanos();

	private static final long MAX_POLL_NANOS = Duration.ofMillis(64).toNanos();

	final StreamId id;

	final Peer sender;

	final StreamRelay relay;

	private final Peers peers;

	private final Function<String, @Nullable LocalTopic> topics;

	private final MemoryBudget.Share memory;

	private final Reassembler reassembler;

	private final boolean firstOfTopic;

	/** The segments that have arrived but are not delivered. */
	private final Map<Long, Held> held = new HashMap<>(2);

	/** The undelivered messages of the current segment. */
	private final Deque<byte[]> messages = new ArrayDeque<>(1);

	private final Alarm alarm;

	/** The position after the segments that were extracted or skipped. */
	private Position position;

	/** The segments before this position will not be retransmitted. */
	private Position floor;

	private Position end;

	/**
	 * The message at which a relay has started this stream, until the sender reports
	 * which message it meant to be the first; otherwise 0.
	 */
	private long relayedStart;

	/**
	 * The member that gets the acknowledgments, and the forwarder and stamp of its latest
	 * packet.
	 */
	private Peer source;

	private long via;

	private long echo;

	private long heard;

	private @Nullable Long acknowledgeAt;

	private long pollNanos = MIN_POLL_NANOS;

	ReceiveStream(Peers peers, Function<String, @Nullable LocalTopic> topics, Peer sender, Data first,
			boolean firstOfTopic) {
		this.peers = peers;
		this.topics = topics;
		this.sender = sender;
		this.source = sender;
		this.id = first.stream();
		this.firstOfTopic = firstOfTopic;
		this.memory = peers.memory.share(MemoryBudget.Use.TOPIC_REORDER);
		this.reassembler = new Reassembler(peers.memory.share(MemoryBudget.Use.TOPIC_REASSEMBLY));
		// starting before the floor makes the first delivery count the evicted messages
		this.position = new Position(-1, first.range().start());
		this.relayedStart = first.range().start();
		this.floor = first.range().first();
		this.end = this.floor;
		this.alarm = new Alarm(peers.runtime, this::advance);
		this.relay = new StreamRelay(peers, this, first.range().start());
	}

	void receive(Peer from, Data data) throws WireException {
		Segment segment = data.segment();
		Reassembler.Content content = (segment != null) ? Reassembler.parse(segment.payload()) : null;
		if (from != this.source && this.acknowledgeAt != null) {
			acknowledge(false);
		}
		long now = this.peers.now();
		this.echo = (from == this.source) ? Math.max(this.echo, data.stamp()) : data.stamp();
		this.source = from;
		this.via = data.route().via();
		this.heard = now;
		Range range = data.range();
		this.end = later(this.end, range.end());
		if (from == this.sender) {
			lost(this.relayedStart - range.start());
			this.relayedStart = 0;
		}
		// a live sender may still have what a relay lacks
		if (from == this.sender || this.sender.status != MemberStatus.ALIVE) {
			this.floor = later(this.floor, range.first());
		}
		boolean gap = segment != null && segment.number() > this.position.segment() + this.held.size()
				&& this.position.segment() >= 0;
		if (segment != null && content != null) {
			long created = now - Math.min(segment.ageMillis(), Integer.MAX_VALUE) * 1_000_000;
			hold(segment.number(), new Held(segment.payload(), content, created));
			acknowledgeBy(now + TopicPacket.ACK_DELAY_NANOS);
		}
		if (data.reply() || gap) {
			acknowledgeBy(now);
		}
		advance();
		this.relay.heard(from, range);
	}

	/**
	 * Returns whether this is the sender's first stream on a topic that the local member
	 * uses. A run has only one, so forged streams must not displace it.
	 */
	boolean isEstablished() {
		return this.firstOfTopic && this.topics.apply(this.id.topic()) != null;
	}

	private void hold(long number, Held segment) {
		long first = Math.max(this.position.segment(), this.floor.segment());
		boolean inWindow = number >= this.position.segment() && number < first + SendWindow.MAX_SIZE;
		// the next segment may exceed the budget, or other streams could block this one
		long excess = this.memory.used() + segment.bytes() - this.memory.limit();
		boolean fits = excess <= 0 || (number == first && (excess <= this.memory.limit() || isEstablished()));
		if (inWindow && fits && this.held.size() < 2 * SendWindow.MAX_SIZE
				&& this.held.putIfAbsent(number, segment) == null) {
			this.memory.add(segment.bytes());
		}
	}

	/** Delivers what is possible, acknowledges if that is due, and sets the alarm. */
	void advance() {
		long now = this.peers.now();
		boolean expired = now - this.heard >= EXPIRY_NANOS;
		if (expired && !isCaughtUp()) {
			expire();
		}
		long before = progress();
		boolean blocked = !deliver();
		if (progress() != before) {
			this.pollNanos = MIN_POLL_NANOS;
			acknowledgeBy(now + TopicPacket.ACK_DELAY_NANOS);
		}
		if (this.acknowledgeAt != null && now - this.acknowledgeAt >= 0) {
			acknowledge(false);
		}
		if (this.acknowledgeAt != null) {
			this.alarm.at(this.acknowledgeAt);
		}
		if (blocked) {
			this.alarm.at(now + this.pollNanos);
			this.pollNanos = Math.min(MAX_POLL_NANOS, 2 * this.pollNanos);
		}
		else if (!expired && !isCaughtUp()) {
			this.alarm.at(this.heard + EXPIRY_NANOS);
		}
	}

	/** Returns whether everything that has arrived in order was delivered. */
	private boolean deliver() {
		LocalTopic topic = this.topics.apply(this.id.topic());
		while (true) {
			Topic.Listener listener = (topic != null) ? topic.listener : null;
			Held next = this.held.get(this.position.segment());
			if (!this.messages.isEmpty()) {
				if (listener != null && !listener.isReady()) {
					return false;
				}
				byte[] message = this.messages.remove();
				if (listener != null) {
					listener.message(new Topic.Delivery(this.sender.name, message));
				}
			}
			else if (next != null) {
				if (!this.reassembler.accepts(next.content())) {
					return false;
				}
				extract(next);
			}
			else if (this.position.segment() < this.floor.segment()) {
				skipToFloor();
			}
			else {
				return true;
			}
		}
	}

	private void extract(Held segment) {
		this.held.remove(this.position.segment());
		this.memory.add(-segment.bytes());
		int begun = segment.content().begun();
		this.relay.retain(this.position, segment.payload(), segment.created(), begun);
		this.position = new Position(this.position.segment() + 1, this.position.messages() + begun);
		lost(this.reassembler.add(segment.content(), this.messages::add));
	}

	private void skipToFloor() {
		long count = Math.max(0, this.floor.messages() - this.position.messages()) + this.reassembler.discard();
		this.position = this.floor;
		releaseBefore(this.floor.segment());
		lost(count);
	}

	/**
	 * Releases the memory of a silent stream. If its sender is gone, the missing messages
	 * are lost.
	 */
	private void expire() {
		if (this.messages.isEmpty() && !this.held.containsKey(this.position.segment())) {
			releaseBefore(Long.MAX_VALUE);
			lost(this.reassembler.discard());
			if (!this.sender.status.isPresent()) {
				this.floor = later(this.floor, this.end);
			}
		}
	}

	/** Ends the stream, and reports its undelivered messages as lost. */
	void close() {
		long count = this.messages.size();
		this.messages.clear();
		this.floor = later(this.floor, this.end);
		releaseBefore(Long.MAX_VALUE);
		lost(count);
		skipToFloor();
		this.relay.close();
	}

	private void releaseBefore(long number) {
		this.held.entrySet().removeIf((entry) -> {
			boolean old = entry.getKey() < number;
			this.memory.add(old ? -entry.getValue().bytes() : 0);
			return old;
		});
	}

	private void lost(long count) {
		LocalTopic topic = this.topics.apply(this.id.topic());
		if (count > 0 && topic != null) {
			topic.lost(this.sender.name, count);
		}
	}

	private boolean isCaughtUp() {
		return this.position.segment() >= this.end.segment() && this.messages.isEmpty() && this.held.isEmpty()
				&& this.reassembler.isIdle();
	}

	/** Returns a number that grows with each delivered message and segment. */
	private long progress() {
		return this.position.segment() + this.position.messages() - this.messages.size();
	}

	private void acknowledgeBy(long nanos) {
		if (this.acknowledgeAt == null || nanos - this.acknowledgeAt < 0) {
			this.acknowledgeAt = nanos;
		}
	}

	/**
	 * Sends the status to the source of the latest packet.
	 * @param reply whether to ask for a heartbeat
	 */
	void acknowledge(boolean reply) {
		this.acknowledgeAt = null;
		long next = this.position.segment() - (this.messages.isEmpty() ? 0 : 1);
		long received = this.messages.isEmpty() ? 0 : 1;
		for (long number : this.held.keySet()) {
			received |= (number - next < Long.SIZE) ? 1L << (number - next) : 0;
		}
		long delivered = Math.max(0, this.position.messages() - this.messages.size());
		this.peers.send(new Status(this.peers.route(this.source, this.via), this.id, reply, this.echo, next, received,
				delivered));
	}

	private static Position later(Position one, Position other) {
		return (other.segment() > one.segment()) ? other : one;
	}

	private record Held(byte[] payload, Reassembler.Content content, long created) {

		int bytes() {
			return SegmentBuffer.ENTRY_BYTES + 2 * this.payload.length + 24 * this.content.begun();
		}

	}

}
