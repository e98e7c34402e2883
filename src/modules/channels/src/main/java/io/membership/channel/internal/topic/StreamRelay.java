package io.membership.channel.internal.topic;

import java.time.Duration;

import io.membership.MemberStatus;
import io.membership.channel.internal.topic.TopicPacket.Data;
import io.membership.channel.internal.topic.TopicPacket.Position;
import io.membership.channel.internal.topic.TopicPacket.Range;
import io.membership.internal.spi.MemoryBudget;
import org.jspecify.annotations.Nullable;

/**
 * Completes a stream whose sender has crashed, so that all members get a message if any
 * did: lazy reliable broadcast (Cachin, Guerraoui and Rodrigues, section 3.3.2).
 * <p>
 * A receiver retains segments until the sender reports them as stable. If that report
 * does not come and the sender does not respond, the receiver sends the segments to all
 * members itself. A random delay makes one receiver do so first, which silences the
 * others. To save packets, only the {@linkplain Receivers#isWatcher watchers} expect the
 * report; the others become active when the sender is suspected or gone. Confined to the
 * event loop.
 */
final class StreamRelay {

	/**
	 * How long the source may be silent before it is asked for a heartbeat. Also the
	 * upper bound of the random delay that is added.
	 */
	private static final long SILENCE_TIMEOUT_NANOS = Duration.ofMillis(400).toNanos();

	private static final long RETRY_NANOS = Duration.ofMillis(100).toNanos();

	private static final int MAX_HEARTBEAT_REQUESTS = 3;

	/**
	 * How long to wait after a failed member has returned. By then, the other members
	 * behind the same partition have returned too, so a sender that is still absent is
	 * presumed gone.
	 */
	static final long SETTLE_AFTER_PARTITION_NANOS = Duration.ofSeconds(10).toNanos();

	private final Peers peers;

	private final ReceiveStream stream;

	private final MemoryBudget.Share memory;

	private final SegmentBuffer retainedSegments;

	private final Alarm alarm;

	/** The number of the first message that was meant for the local member. */
	private final long startMessage;

	private final long startedAtNanos;

	/** The sender, or the relay that has taken over sending the retained segments. */
	private Peer source;

	private long lastPacketAtNanos;

	private long nextAttemptAtNanos;

	private int heartbeatRequests;

	private @Nullable SendStream outgoingStream;

	StreamRelay(Peers peers, ReceiveStream stream, long startMessage) {
		this.peers = peers;
		this.stream = stream;
		this.memory = peers.memory.share(MemoryBudget.Use.TOPIC_RELAY);
		this.retainedSegments = new SegmentBuffer(this.memory);
		this.alarm = new Alarm(peers.runtime, this::relayIfSourceIsSilent);
		this.startMessage = startMessage;
		this.startedAtNanos = peers.now();
		this.source = stream.sender;
		this.lastPacketAtNanos = this.startedAtNanos;
	}

	/**
	 * Retains a delivered segment. If memory is short, it replaces the oldest ones. The
	 * last third is left to streams that retain little, so that a flood spares them.
	 */
	void retainSegment(Position position, Payload payload, long created, int messages) {
		if (!position.equals(this.retainedSegments.end())) {
			stopRelaying();
			this.retainedSegments.reset(position);
		}
		this.retainedSegments.add(payload, created, messages);
		while (!this.retainedSegments.isEmpty() && this.memory.used() > this.memory.limit()
				* ((this.retainedSegments.bytes() > TopicMemory.RESERVE_BYTES) ? 2 : 3) / 3) {
			this.retainedSegments.removeBefore(this.retainedSegments.first().segment() + 1);
		}
		if (this.outgoingStream != null) {
			this.outgoingStream.onSegmentsAppended();
			this.outgoingStream.scheduleTransmit();
		}
		this.alarm.fireNoLaterThan(this.peers.now() + SILENCE_TIMEOUT_NANOS);
	}

	void onPacket(Peer from, Range range) {
		this.lastPacketAtNanos = this.peers.now();
		boolean covers = range.end().segment() >= this.retainedSegments.end().segment();
		if (from == this.stream.sender && covers) {
			stopRelaying();
		}
		if (this.outgoingStream == null) {
			this.retainedSegments.removeBefore(range.firstUnacknowledgedSegment());
		}
		if (covers) {
			this.source = from;
			postponeRelay(SILENCE_TIMEOUT_NANOS);
		}
		relayIfSourceIsSilent();
	}

	void onPeerStatusChanged(Peer peer) {
		if (peer == this.source && !this.retainedSegments.isEmpty()) {
			// Wait briefly before relaying. If the source has left gracefully, its report
			// that all segments are stable may still be in flight.
			postponeRelay(RETRY_NANOS);
			relayIfSourceIsSilent();
		}
		if (this.outgoingStream != null && !peer.status.isPresent()) {
			this.outgoingStream.removeReceiver(peer);
		}
	}

	/**
	 * Sends the end of the stream to a member that was cut off while its sender went
	 * away, so that it can report its losses.
	 * @param failed when that member was declared failed
	 */
	void sendStreamEnd(Peer peer, long failed) {
		boolean overlaps = failed - this.lastPacketAtNanos < ReceiveStream.EXPIRY_NANOS
				&& peer.knownSinceNanos - this.lastPacketAtNanos < 0;
		if (overlaps && this.stream.receivers().contains(peer) && !this.stream.sender.status.isPresent()
				&& this.outgoingStream == null
				&& this.peers.now() - this.lastPacketAtNanos >= SETTLE_AFTER_PARTITION_NANOS
				&& this.stream.receivers().isWatcher(this.peers.localId, this.stream.id)) {
			Position end = this.retainedSegments.end();
			// If the peer appeared after the stream began, only the sender knew which
			// messages were meant for it. Start it at the end, to report no false loss.
			Range range = new Range(
					(peer.knownSinceNanos - this.startedAtNanos < 0) ? this.startMessage : end.messagesBefore(), end, 0,
					end);
			this.peers.send(new Data(this.peers.routeTo(peer, 0), this.stream.id, false,
					this.peers.nextTimestampMicros(), range, null));
		}
	}

	@Nullable SendStream outgoingStream() {
		return this.outgoingStream;
	}

	void close() {
		stopRelaying();
		this.retainedSegments.reset(this.retainedSegments.end());
	}

	private void postponeRelay(long nanos) {
		this.heartbeatRequests = 0;
		this.nextAttemptAtNanos = this.peers.now() + nanos
				+ this.peers.runtime.random().nextLong(SILENCE_TIMEOUT_NANOS);
	}

	private void relayIfSourceIsSilent() {
		long now = this.peers.now();
		if (now - this.lastPacketAtNanos >= ReceiveStream.EXPIRY_NANOS) {
			close();
		}
		if (this.retainedSegments.isEmpty()) {
			return;
		}
		this.alarm.fireNoLaterThan(this.lastPacketAtNanos + ReceiveStream.EXPIRY_NANOS);
		boolean active = this.source.status != MemberStatus.ALIVE
				|| this.stream.receivers().isWatcher(this.peers.localId, this.stream.id);
		if (!active || this.outgoingStream != null) {
			return;
		}
		if (now - this.nextAttemptAtNanos >= 0
				&& (this.heartbeatRequests == MAX_HEARTBEAT_REQUESTS || !this.source.status.isPresent())) {
			startRelaying();
			return;
		}
		if (now - this.nextAttemptAtNanos >= 0) {
			this.heartbeatRequests++;
			this.nextAttemptAtNanos = now + Math.max(RETRY_NANOS, this.source.probeTimeoutNanos());
			this.stream.sendAck(true);
		}
		this.alarm.fireNoLaterThan(this.nextAttemptAtNanos);
	}

	private void startRelaying() {
		SendStream relay = new SendStream(this.peers, this.stream.receivers(), this.stream.id, this.retainedSegments,
				() -> {
				});
		this.outgoingStream = relay;
		for (Peer peer : this.peers.all()) {
			// Skip the segments from before this member learned of the peer. The sender
			// learned of it at about the same time, so they were not meant for it.
			Position first = this.retainedSegments.firstCreatedSince(peer.knownSinceNanos);
			boolean meant = first.segment() < this.retainedSegments.end().segment();
			if (meant && this.stream.receivers().contains(peer) && peer.status.isPresent()
					&& !peer.name.equals(this.stream.sender.name)) {
				relay.addReceiverOrUpdateStatus(peer,
						(peer.knownSinceNanos - this.startedAtNanos < 0 && first.equals(this.retainedSegments.first()))
								? this.startMessage : first.messagesBefore(),
						first);
			}
		}
		closeWhenAcknowledged(relay);
	}

	private void closeWhenAcknowledged(SendStream relay) {
		relay.whenAcknowledgedByAll(() -> {
			if (this.outgoingStream == relay
					&& relay.firstUnacknowledgedSegment() < this.retainedSegments.end().segment()) {
				closeWhenAcknowledged(relay);
			}
			else if (this.outgoingStream == relay) {
				close();
			}
		});
	}

	private void stopRelaying() {
		if (this.outgoingStream != null) {
			this.outgoingStream.cancel();
			this.outgoingStream = null;
		}
	}

}
