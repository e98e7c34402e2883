package io.membership.channel.internal.topic;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

import io.membership.MemberStatus;
import io.membership.channel.internal.topic.TopicPacket.Position;
import io.membership.channel.internal.topic.TopicPacket.StreamId;
import io.membership.internal.spi.RateLimit;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sending side of a topic. Messages move from a bounded queue into a bounded buffer
 * as fast as the fastest receiver takes them, and stay there until the slowest one has
 * acknowledged them. A responsive receiver that is a window behind applies back pressure.
 * Segments that only stalled or failed receivers need are retained until new ones need
 * their {@linkplain TopicMemory memory}, and those receivers then report the loss.
 * Confined to the event loop.
 */
final class LocalTopic implements Topic {

	private static final Logger logger = LoggerFactory.getLogger(LocalTopic.class);

	/** How long messages are retained for a failed member. */
	private static final long FAILED_PEER_RETENTION_NANOS = Duration.ofMinutes(5).toNanos();

	/**
	 * A newly known member also gets the {@link Kind#STATE} messages of this period,
	 * because it may have joined that long before the local member learned of it.
	 */
	private static final long REPLAY_WINDOW_NANOS = Duration.ofSeconds(2).toNanos();

	final String name;

	final Kind kind;

	final TopicMemory memory;

	final Receivers receivers;

	/** {@code null} while the topic is closed. */
	@Nullable Listener listener;

	/** The memory that received segments of this topic use beyond the budget. */
	long overdraftBytes;

	private final Peers peers;

	private final SendQueue queue;

	private final SegmentBuffer buffer;

	private final RateLimit queueFullWarningRateLimit = new RateLimit(Duration.ofMinutes(1));

	private final RateLimit lossWarningRateLimit = new RateLimit(Duration.ofSeconds(10));

	/** The failed receivers for which messages are retained, and since when. */
	private final Map<Peer, Long> failedAtNanosByPeer = new LinkedHashMap<>();

	/** Created with the first message. */
	private @Nullable SendStream stream;

	/** Since when messages have been waiting for a receiver. */
	private @Nullable Long blockedSinceNanos;

	private boolean retaining;

	/** The offset in the stream up to which segments may be added to the buffer. */
	private long windowEndOffset;

	/**
	 * The offset that the responsive receivers had reached when the window last moved.
	 */
	private long acknowledgedOffset;

	LocalTopic(Peers peers, String name, Kind kind, TopicMemory memory) {
		this.peers = peers;
		this.name = name;
		this.kind = kind;
		this.memory = memory;
		this.receivers = new Receivers(peers);
		this.queue = new SendQueue(memory, peers.network.backlog());
		this.buffer = new SegmentBuffer(memory.share);
		this.windowEndOffset = memory.windowBytes;
	}

	@Override
	public boolean send(byte[] message, @Nullable Runnable sent) {
		if (message.length > MAX_MESSAGE_BYTES) {
			throw new IllegalArgumentException(
					"A message of " + message.length + " bytes exceeds the limit of " + MAX_MESSAGE_BYTES + " bytes");
		}
		if (this.queue.offer(message, sent, this.buffer.bytes(), this.peers.now())) {
			getOrCreateStream().scheduleTransmit();
			return true;
		}
		if (this.kind == Kind.STATE) {
			return false;
		}
		this.peers.metrics.add(TopicMetrics.Counter.REFUSED, 1);
		if (this.queueFullWarningRateLimit.tryAcquire(this.peers.now())) {
			logger.warn(
					"Refusing messages on topic {}: {} are waiting for slower members. Wait for earlier messages to complete before sending more",
					this.name, this.queue.size());
		}
		return false;
	}

	@Override
	public void flush(Runnable acknowledged) {
		flush(SendStream::whenAcknowledgedByAll, acknowledged);
	}

	@Override
	public void flushResponsive(Runnable acknowledged) {
		flush(SendStream::whenAcknowledgedByResponsivePeers, acknowledged);
	}

	private void flush(BiConsumer<SendStream, Runnable> addWaiter, Runnable acknowledged) {
		SendStream sending = this.stream;
		if (sending == null) {
			acknowledged.run();
		}
		else if (this.queue.isEmpty()) {
			addWaiter.accept(sending, acknowledged);
		}
		else {
			this.queue.addCallbackToLastMessage(() -> addWaiter.accept(sending, acknowledged));
		}
	}

	@Override
	public boolean isAcknowledged() {
		return this.stream == null
				|| (this.queue.isEmpty() && this.stream.firstUnacknowledgedSegment() == this.buffer.end().segment());
	}

	@Override
	public void setRetaining(boolean retaining) {
		this.retaining = retaining;
	}

	@Override
	public long acknowledgedPosition() {
		return (this.stream != null) ? this.stream.firstUnacknowledgedSegment() : 0;
	}

	@Override
	public void close() {
		this.listener = null;
	}

	/**
	 * Reports messages that this member has missed. Anti-entropy repairs lost changes of
	 * state.
	 */
	void reportLoss(String sender, long count) {
		if (this.listener == null) {
			return;
		}
		if (this.kind != Kind.STATE) {
			this.peers.metrics.add(TopicMetrics.Counter.LOST, count);
			if (this.lossWarningRateLimit.tryAcquire(this.peers.now())) {
				logger.warn(
						"Lost {} messages from member '{}' on topic {}: one of the two joined late, this member was unreachable or too slow, or the sender crashed",
						count, SafeText.of(sender), this.name);
			}
		}
		this.listener.onMessagesLost(sender, count);
	}

	void adjustOverdraft(long bytes) {
		this.overdraftBytes += bytes;
		this.memory.overdraftBytes += bytes;
	}

	void reportAbandonedMessages() {
		if (this.stream == null || this.kind == Kind.STATE) {
			return;
		}
		long stable = Math.max(this.stream.firstUnacknowledgedSegment(), this.buffer.first().segment());
		long count = this.queue.size() + this.buffer.end().messagesBefore()
				- this.buffer.positionOf(stable).messagesBefore();
		if (count > 0) {
			this.peers.metrics.add(TopicMetrics.Counter.ABANDONED, count);
			logger.warn(
					"Stopping before all members have acknowledged {} messages on topic {}. Leave the cluster before shutting down",
					count, this.name);
		}
	}

	/**
	 * Asks the listener whether a peer is a receiver, and applies the answer.
	 * @param statusChanged whether to update the stream even if the answer is the same
	 */
	void updatePeer(Peer peer, boolean statusChanged) {
		boolean before = this.receivers.contains(peer);
		boolean receiver = (this.listener != null && peer.status.isPresent()) ? this.listener.isReceiver(peer.name)
				: before;
		this.receivers.update(peer, receiver);
		if (receiver != before || (receiver && statusChanged)) {
			updateReceiver(peer);
		}
	}

	/** Adds, suspends or removes a receiver. */
	private void updateReceiver(Peer peer) {
		if (this.stream == null) {
			return;
		}
		boolean receiver = peer.status != MemberStatus.LEFT && this.receivers.contains(peer);
		if (receiver && peer.status == MemberStatus.FAILED && this.kind != Kind.STATE) {
			this.failedAtNanosByPeer.putIfAbsent(peer, this.peers.now());
		}
		else {
			this.failedAtNanosByPeer.remove(peer);
		}
		if (!receiver) {
			this.stream.removeReceiver(peer);
			return;
		}
		Position first = (this.kind == Kind.STATE)
				? this.buffer.firstCreatedSince(this.peers.now() - REPLAY_WINDOW_NANOS) : this.buffer.end();
		if (this.kind == Kind.EVENTS && peer.startedBeforeLocalMember) {
			first = new Position(0, 0);
		}
		this.stream.addReceiverOrUpdateStatus(peer, first.messagesBefore(), first);
	}

	@Nullable SendStream findStream(StreamId id) {
		return (this.stream != null && this.stream.id.equals(id)) ? this.stream : null;
	}

	private SendStream getOrCreateStream() {
		if (this.stream == null) {
			StreamId id = new StreamId(this.peers.localId, this.name, this.peers.runtime.random().nextLong());
			this.stream = new SendStream(this.peers, this.receivers, id, this.buffer, this::refillBuffer);
			this.peers.all().forEach(this::updateReceiver);
		}
		return Objects.requireNonNull(this.stream);
	}

	private void refillBuffer() {
		SendStream sending = getOrCreateStream();
		long now = this.peers.now();
		trimBuffer(sending, now);
		List<Runnable> callbacks = new ArrayList<>();
		long end = this.buffer.end().segment();
		long demand = this.queue.isEmpty() ? end : sending.sendableSegmentLimit();
		int room = (end < demand) ? segmentRoom() : 0;
		boolean deferred = end < demand && !this.queue.fills(room) && sending.deferSmallSegment(now);
		while (!deferred && !this.queue.isEmpty() && this.buffer.end().segment() < demand
				&& tryFreeBufferSpace(sending, end)) {
			this.queue.moveSegment(this.buffer, room, !hasBufferSpace(), callbacks);
		}
		if (this.buffer.end().segment() > end) {
			sending.onSegmentsAppended();
			// Schedule the next refill. If no receiver responds, no acknowledgment would
			// trigger it.
			sending.scheduleTransmit();
		}
		if (this.blockedSinceNanos != null) {
			this.peers.metrics.add(TopicMetrics.Counter.BACK_PRESSURE_NANOS, now - this.blockedSinceNanos);
		}
		this.blockedSinceNanos = (this.queue.isEmpty() || deferred) ? null : now;
		callbacks.forEach(Runnable::run);
	}

	/**
	 * Returns the maximum size of the next segments. All receivers get the same segments,
	 * so they must fit into a datagram while one that is known, or has yet to be found,
	 * may lack a working link.
	 */
	private int segmentRoom() {
		boolean links = !this.retaining && !this.peers.all().isEmpty();
		for (Peer peer : this.peers.all()) {
			links &= !peer.needsDatagrams(this.peers.now()) || !this.receivers.contains(peer)
					|| !(peer.status.isPresent() || this.failedAtNanosByPeer.containsKey(peer));
		}
		return Math.max(links ? TopicPacket.MAX_SEGMENT_BYTES : 0, this.peers.datagramRoom(this.name));
	}

	/**
	 * Moves the window, and evicts segments that no responsive receiver needs, if the
	 * buffer is full.
	 */
	private boolean tryFreeBufferSpace(SendStream sending, long unsent) {
		if (isBufferFull() || !hasBufferSpace()) {
			long needed = Math.min(unsent, sending.firstSegmentNeededByResponsivePeers());
			// A receiver that returns far behind must not stop the sender until it has
			// caught up. The window follows it at half its pace instead.
			long offset = this.buffer.offsetOf(needed);
			long followed = this.windowEndOffset + Math.max(0, offset - this.acknowledgedOffset) / 2;
			this.windowEndOffset = Math.clamp(followed, offset + this.memory.windowBytes,
					this.buffer.offsetOf(Long.MAX_VALUE) + this.memory.windowBytes);
			this.acknowledgedOffset = offset;
			while (isBufferFull() && this.buffer.first().segment() < needed) {
				this.buffer.removeBefore(this.buffer.first().segment() + 1);
			}
		}
		// A started message is always completed. Receivers reserve memory for it, so
		// senders that stop halfway could deadlock.
		return hasBufferSpace() || this.queue.hasPartlyMovedMessage();
	}

	/** Only the window blocks events, so that each acknowledgment admits new ones. */
	private boolean hasBufferSpace() {
		return (this.kind == Kind.EVENTS) ? this.buffer.offsetOf(Long.MAX_VALUE) < this.windowEndOffset
				: !isBufferFull();
	}

	private boolean isBufferFull() {
		return this.buffer.bytes() >= this.memory.bufferLimit(this.buffer.bytes());
	}

	/** Removes the segments that no present, failed or future receiver needs. */
	private void trimBuffer(SendStream sending, long now) {
		long keep = this.retaining ? this.buffer.first().segment() : sending.firstUnacknowledgedSegment();
		this.failedAtNanosByPeer.values().removeIf((since) -> now - since >= FAILED_PEER_RETENTION_NANOS);
		for (Peer peer : this.failedAtNanosByPeer.keySet()) {
			keep = Math.min(keep, sending.firstUnacknowledgedBy(peer));
		}
		if (this.kind == Kind.STATE) {
			keep = Math.min(keep, this.buffer.firstCreatedSince(now - REPLAY_WINDOW_NANOS).segment());
		}
		this.buffer.removeBefore(keep);
		if (!this.buffer.isEmpty()) {
			sending.alarm.fireNoLaterThan(now + 2 * REPLAY_WINDOW_NANOS);
		}
	}

}
