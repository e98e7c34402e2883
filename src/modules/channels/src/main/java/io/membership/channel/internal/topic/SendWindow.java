package io.membership.channel.internal.topic;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

import io.membership.MemberStatus;
import io.membership.channel.internal.topic.TopicPacket.Data;
import io.membership.channel.internal.topic.TopicPacket.Position;
import io.membership.channel.internal.topic.TopicPacket.Range;
import io.membership.channel.internal.topic.TopicPacket.Segment;
import io.membership.channel.internal.topic.TopicPacket.Status;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.Transfer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends one stream to one receiver, through a sliding window of fixed size. A segment
 * travels in a datagram if it fits, and otherwise on the link. When the receiver makes no
 * progress, a probe asks for its status. Except for a single datagram, what is missing is
 * retransmitted on the link, which leaves loss recovery and congestion control to TCP.
 * While the link is stuck, it is also retransmitted in datagrams, a large segment in
 * {@linkplain SegmentPart parts}. After an unanswered probe, the next ones also go
 * through a third member, as SWIM's pings do.
 * <p>
 * Only the first status that echoes a probe causes retransmissions, so a replayed status
 * causes none. Confined to the event loop.
 */
final class SendWindow {

	/** Maximum number of unacknowledged segments. */
	static final int SIZE = 32;

	/**
	 * A status is requested several times per window, so that losing one does not block
	 * the window until the next probe.
	 */
	private static final int SEGMENTS_PER_ACK = SIZE / 4;

	/** Time without progress after which a receiver no longer holds back the sender. */
	private static final long SILENT_RECEIVER_STALL_NANOS = Duration.ofSeconds(2).toNanos();

	/**
	 * The stall timeout for a receiver that responds, but whose listener is busy. It is
	 * longer than the receiver's mailbox takes to declare a listener stuck, so that the
	 * receiver can resume accepting messages before the sender stops waiting for it.
	 */
	private static final long BUSY_RECEIVER_STALL_NANOS = Duration.ofSeconds(6).toNanos();

	/**
	 * A receiver counts as stalled only after this many probes without progress. If time
	 * alone decided, a pause of the sender would make its receivers look stalled.
	 */
	private static final int PROBES_BEFORE_STALL = 4;

	/**
	 * A link is stuck if a responsive receiver lacks a segment for this long, plus the
	 * round trips of a new connection. A connection times out only after the receiver
	 * counts as stalled, and has lost segments.
	 */
	private static final long STUCK_LINK_NANOS = Duration.ofSeconds(1).toNanos();

	private static final long MAX_PROBE_TIMEOUT_NANOS = Duration.ofMillis(500).toNanos();

	/**
	 * The warning is delayed for longer than it usually takes to declare a silent member
	 * failed, so that a crash is not reported as a blocked receiver.
	 */
	private static final long NO_PROGRESS_WARNING_NANOS = Duration.ofSeconds(30).toNanos();

	private static final Logger logger = LoggerFactory.getLogger(SendWindow.class);

	final Peer peer;

	private final Peers peers;

	private final SendStream stream;

	/** The number of the first message that is meant for the receiver. */
	private final long startMessage;

	/** The first segment that the receiver can get. */
	private final Position startPosition;

	private long firstUnacknowledged;

	/** The first segment that has never been sent. */
	private long nextToSend;

	private long acknowledgedMessages;

	/** How much of the first unacknowledged segment has arrived in parts. */
	private int acknowledgedBytes;

	private long latestEchoedTimestamp;

	private long latestSentTimestamp;

	/**
	 * The segments before this one were sent before the oldest unanswered probe; 0 if
	 * there is no such probe.
	 */
	private long probedUntil;

	/** The last timestamp before that probe. */
	private long timestampBeforeProbe;

	/** The segments that wait for a link or are in transit on it. */
	private final Map<Long, SegmentTransfer> transfers = new HashMap<>(2);

	/** Whether the latest transfer has failed, so that the next must take another way. */
	private boolean avoidLink;

	private boolean linkFailedSinceProgress;

	/** The latest segment that was retransmitted in a datagram. */
	private long retriedInDatagram = -1;

	private int probesWithoutProgress;

	private int unansweredProbes;

	private long lastProgressAtNanos;

	/** When the receiver first reported a missing segment since its last progress. */
	private @Nullable Long missingSinceNanos;

	private long nextProbeAtNanos;

	private boolean stuckWarningLogged;

	SendWindow(Peers peers, SendStream stream, Peer peer, long startMessage, Position startPosition) {
		this.peers = peers;
		this.stream = stream;
		this.peer = peer;
		this.startMessage = startMessage;
		this.startPosition = startPosition;
		this.firstUnacknowledged = startPosition.segment();
		this.nextToSend = startPosition.segment();
	}

	long firstUnacknowledged() {
		return this.firstUnacknowledged;
	}

	/** Returns the first segment that does not fit into the window. */
	long segmentLimit() {
		return this.firstUnacknowledged + SIZE;
	}

	boolean isStalled(long now) {
		long limit = (this.unansweredProbes < PROBES_BEFORE_STALL) ? BUSY_RECEIVER_STALL_NANOS
				: SILENT_RECEIVER_STALL_NANOS;
		return this.probesWithoutProgress >= PROBES_BEFORE_STALL && now - this.lastProgressAtNanos >= limit;
	}

	/** Restarts the timeouts, after progress or an idle time. */
	void resetTimeouts(long now) {
		this.probesWithoutProgress = 0;
		this.stuckWarningLogged = false;
		this.linkFailedSinceProgress = false;
		this.missingSinceNanos = null;
		this.lastProgressAtNanos = now;
		this.nextProbeAtNanos = now + this.peer.probeTimeoutNanos();
	}

	void receive(Status status, long now) {
		boolean fresh = status.echoedTimestamp() > this.latestEchoedTimestamp
				&& status.echoedTimestamp() <= this.latestSentTimestamp;
		if (fresh) {
			this.latestEchoedTimestamp = status.echoedTimestamp();
			this.peer.responseTimeNanos = now - this.peers.toNanoTime(this.latestEchoedTimestamp);
			if (this.peer.recordForwarder(status.route().via(), this.unansweredProbes > 0, now)) {
				// Test the direct path. Under steady traffic, acknowledgments keep
				// renewing the forwarder and no probe is sent, so the stream would
				// otherwise stay on the detour indefinitely, at half the throughput.
				this.peers.send(packet(null, true, 0));
			}
			this.unansweredProbes = 0;
		}
		// If this member only relays the stream, the receiver may have more of it. Do not
		// let the window move past the end of the local buffer.
		long position = Math.min(status.nextSegment(), this.stream.buffer.end().segment());
		if (position > this.firstUnacknowledged || status.deliveredMessages() > this.acknowledgedMessages) {
			resetTimeouts(now);
			this.acknowledgedBytes = 0;
			this.acknowledgedMessages = Math.max(this.acknowledgedMessages, status.deliveredMessages());
			this.firstUnacknowledged = Math.max(this.firstUnacknowledged, position);
			this.nextToSend = Math.max(this.nextToSend, position);
			this.transfers.keySet().removeIf((segment) -> segment < position);
		}
		if (status.nextSegment() == this.firstUnacknowledged && status.partialBytes() > this.acknowledgedBytes) {
			resetTimeouts(now);
			this.acknowledgedBytes = status.partialBytes();
		}
		if (fresh && status.echoedTimestamp() > this.timestampBeforeProbe) {
			if (status.nextSegment() == this.firstUnacknowledged && isAvailable(this.firstUnacknowledged)) {
				retransmitMissing(status, now);
			}
			this.probedUntil = 0;
		}
		if (status.heartbeatRequested()) {
			sendHeartbeat(status.route().via());
		}
	}

	/**
	 * Sends everything that is due, and sets the alarm of the stream.
	 * @return the number of packets
	 */
	int transmit(long now) {
		int packets = 0;
		// If the receiver still needs segments that were evicted, send only probes. They
		// announce the oldest available segment, and sending resumes once the receiver
		// has acknowledged the gap.
		if (isAvailable(this.firstUnacknowledged)) {
			long until = Math.min(segmentLimit(), this.stream.buffer.end().segment());
			for (; this.nextToSend < until; this.nextToSend++) {
				boolean ackDue = (this.nextToSend + 1) % SEGMENTS_PER_ACK == 0
						&& this.nextToSend - this.firstUnacknowledged >= SEGMENTS_PER_ACK - 1;
				sendSegment(this.nextToSend, !fitsDatagram(this.nextToSend), ackDue || this.stream.hasWaiters(),
						this.peer.currentForwarder(now));
				this.peers.metrics.add(TopicMetrics.Counter.SEGMENTS, 1);
				packets++;
			}
		}
		if (now - this.nextProbeAtNanos >= 0) {
			sendProbe(now);
			packets++;
		}
		this.stream.alarm.fireNoLaterThan(this.nextProbeAtNanos);
		return packets;
	}

	private void retransmitMissing(Status status, long now) {
		long receivedBits = status.selectiveAckBits();
		// A receiver that holds the first segment waits for its listener, and has dropped
		// later ones for lack of memory. It would drop them again.
		if ((receivedBits & 1) != 0 || this.probedUntil <= this.firstUnacknowledged) {
			return;
		}
		if (this.missingSinceNanos == null) {
			this.missingSinceNanos = now;
		}
		long missingNanos = now - this.missingSinceNanos;
		if (this.peer.hasLinks && missingNanos >= STUCK_LINK_NANOS + 4 * this.peer.responseTimeNanos) {
			this.peer.linkStuckAtNanos = now;
		}
		long forwarder = this.peer.currentForwarder(now);
		long via = this.avoidLink ? this.peers.randomForwarder(this.peer) : forwarder;
		this.avoidLink = false;
		int count = (this.probesWithoutProgress > PROBES_BEFORE_STALL) ? 1 : SIZE;
		for (int i = 0; i < count && this.firstUnacknowledged + i < this.probedUntil; i++) {
			long number = this.firstUnacknowledged + i;
			SegmentTransfer transfer = this.transfers.get(number);
			boolean inTransit = transfer != null && transfer.forwarderWhenQueued == forwarder;
			if (i == 0 && fitsDatagram(number) && (inTransit || this.retriedInDatagram != number)) {
				// A single loss is not worth a connection, nor the second that a lost SYN
				// costs.
				this.retriedInDatagram = number;
				retransmit(number, false, forwarder);
			}
			else if ((receivedBits >>> i & 1) == 0) {
				if (!inTransit && this.peer.hasLinks) {
					retransmit(number, true, via);
				}
				if (this.peer.needsDatagrams(now) && fitsDatagram(number)) {
					retransmit(number, false, forwarder);
				}
				else if (this.peer.needsDatagrams(now) && i == 0) {
					retransmitInParts(status.partialBytes(), forwarder);
				}
			}
		}
	}

	/**
	 * Sends the rest of the first unacknowledged segment, which is the only one that the
	 * receiver reassembles. Starting at its first gap ensures progress on a path that
	 * drops the end of each burst.
	 */
	private void retransmitInParts(int from, long via) {
		this.peers.metrics.add(TopicMetrics.Counter.RETRANSMITS, 1);
		Segment whole = segment(this.firstUnacknowledged);
		for (Payload part : SegmentPart.split(whole.payload(), from, this.peers.datagramRoom(this.stream.id.topic()))) {
			this.peers.send(packet(new Segment(whole.number(), whole.ageMillis(), part), false, via));
		}
	}

	private void retransmit(long number, boolean preferLink, long via) {
		this.peers.metrics.add(TopicMetrics.Counter.RETRANSMITS, 1);
		sendSegment(number, preferLink, true, via);
	}

	private void warnIfStuck(long now) {
		if (!this.stuckWarningLogged && this.peer.status == MemberStatus.ALIVE
				&& now - this.lastProgressAtNanos >= NO_PROGRESS_WARNING_NANOS
				&& !this.peers.network.isLocalMemberUnreachable()) {
			this.stuckWarningLogged = true;
			logger.warn("Member {} is alive, but has accepted no message on topic {} for {} s. {}",
					SafeText.of(this.peer.name), SafeText.of(this.stream.id.topic()),
					Duration.ofNanos(NO_PROGRESS_WARNING_NANOS).toSeconds(), describeObstacle());
		}
	}

	private String describeObstacle() {
		if (this.unansweredProbes >= PROBES_BEFORE_STALL) {
			return "It does not respond over UDP. Allow UDP to membership.bind-port in both directions";
		}
		if (this.linkFailedSinceProgress || !this.transfers.isEmpty()) {
			return "It responds, but cannot be reached over TCP. Allow TCP to membership.bind-port in both directions";
		}
		return "Its listener is blocked" + (this.peer.hasLinks ? ""
				: ", or the network drops large UDP packets. In that case, lower membership.gossip.udp-buffer-size");
	}

	private void sendProbe(long now) {
		warnIfStuck(now);
		// A receiver drops the packets of a run that it does not know, so announce this
		// run directly rather than wait for gossip.
		if (!this.peer.knowsLocalRun) {
			this.peers.network.sendAliveTo(this.peer.name);
		}
		if (this.probedUntil == 0) {
			this.probedUntil = this.nextToSend;
			this.timestampBeforeProbe = this.latestSentTimestamp;
		}
		long via = (this.unansweredProbes > 0 || this.peer.currentForwarder(now) != 0)
				? this.peers.randomForwarder(this.peer) : 0;
		if (via != 0) {
			this.peers.send(packet(null, true, via));
		}
		// Send the direct probe last. It then has the later timestamp, so the direct path
		// wins if both paths work.
		this.peers.send(packet(null, true, 0));
		// A receiver that responds while its segment waits for the link needs few probes.
		boolean waiting = this.probesWithoutProgress > 0 && this.unansweredProbes == 0
				&& this.transfers.containsKey(this.firstUnacknowledged) && isAvailable(this.firstUnacknowledged)
				&& !fitsDatagram(this.firstUnacknowledged);
		long timeout = this.peer.probeTimeoutNanos() << (waiting ? 10 : Math.min(this.probesWithoutProgress / 2, 10));
		this.nextProbeAtNanos = now
				+ Math.min(timeout, Math.max(MAX_PROBE_TIMEOUT_NANOS, this.peer.probeTimeoutNanos()));
		this.probesWithoutProgress++;
		this.unansweredProbes++;
	}

	private boolean isAvailable(long number) {
		return number >= Math.max(this.stream.buffer.first().segment(), this.startPosition.segment());
	}

	private boolean fitsDatagram(long number) {
		return this.stream.buffer.get(number).payload().length() <= this.peers.datagramRoom(this.stream.id.topic());
	}

	/** Sends a whole segment, unless it needs a link and the route has none. */
	private void sendSegment(long number, boolean preferLink, boolean ackRequested, long via) {
		Peer next = this.peers.nextHop(this.peers.routeTo(this.peer, via));
		if (preferLink && next != null && next.hasLinks && this.peer.hasLinks) {
			SegmentTransfer transfer = new SegmentTransfer(number, via);
			this.transfers.put(number, transfer);
			this.peers.network.sendOnLink(next.name, next.address, transfer);
		}
		else if (fitsDatagram(number)) {
			// A forwarder passes a segment that requests a status to its link.
			boolean datagramOnly = via != 0 && this.peer.needsDatagrams(this.peers.now());
			this.peers.send(packet(segment(number), ackRequested && !datagramOnly, via));
		}
	}

	/** Sends the state of the stream, which needs no acknowledgment. */
	void sendHeartbeat(long via) {
		this.peers.send(packet(null, false, via));
	}

	/** Withdraws the segments that wait for a link. */
	void suspend() {
		this.transfers.clear();
	}

	private Segment segment(long number) {
		SegmentBuffer.Entry entry = this.stream.buffer.get(number);
		long ageMillis = Math.max(0, this.peers.now() - entry.createdAtNanos()) / 1_000_000;
		return new Segment(number, ageMillis, entry.payload());
	}

	private Data packet(@Nullable Segment segment, boolean ackRequested, long via) {
		// Omit what the receiver has acknowledged. If it has evicted the stream, it would
		// otherwise wait for those segments.
		Position oldest = this.stream.buffer
			.positionOf(Math.max(this.stream.buffer.first().segment(), this.firstUnacknowledged));
		Range range = new Range(this.startMessage,
				(oldest.segment() > this.startPosition.segment()) ? oldest : this.startPosition,
				this.stream.firstUnacknowledgedSegment(), this.stream.buffer.end());
		this.latestSentTimestamp = this.peers.nextTimestampMicros();
		return new Data(this.peers.routeTo(this.peer, via), this.stream.id, ackRequested, this.latestSentTimestamp,
				range, segment);
	}

	/**
	 * A segment for a link. It is encoded only when its turn comes, so that the receivers
	 * share the copy in the buffer while they wait.
	 */
	private final class SegmentTransfer implements Transfer<ExtensionMessage> {

		/** If the route has changed since, the transfer is presumed stuck. */
		final long forwarderWhenQueued = SendWindow.this.peer.currentForwarder(SendWindow.this.peers.now());

		private final long number;

		private final long via;

		SegmentTransfer(long number, long via) {
			this.number = number;
			this.via = via;
		}

		@Override
		public @Nullable ExtensionMessage message() {
			if (SendWindow.this.transfers.get(this.number) == this && isAvailable(this.number)) {
				return packet(segment(this.number), true, this.via).encode();
			}
			SendWindow.this.transfers.remove(this.number, this);
			return null;
		}

		@Override
		public void acknowledged() {
			if (this.via == 0) {
				SendWindow.this.peer.linkStuckAtNanos = null;
			}
			if (SendWindow.this.transfers.remove(this.number, this) && this.number < SendWindow.this.probedUntil) {
				// The probe may have overtaken the segment, so its answer proves no loss.
				SendWindow.this.probedUntil = 0;
			}
		}

		@Override
		public void failed(IOException cause) {
			if (SendWindow.this.transfers.remove(this.number, this)) {
				SendWindow.this.linkFailedSinceProgress = true;
				SendWindow.this.avoidLink = this.via == 0;
			}
		}

	}

}
