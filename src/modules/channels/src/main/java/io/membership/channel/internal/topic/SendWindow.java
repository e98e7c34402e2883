package io.membership.channel.internal.topic;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

import io.membership.MemberStatus;
import io.membership.channel.internal.topic.TopicPacket.Data;
import io.membership.channel.internal.topic.TopicPacket.Position;
import io.membership.channel.internal.topic.TopicPacket.Range;
import io.membership.channel.internal.topic.TopicPacket.Segment;
import io.membership.channel.internal.topic.TopicPacket.Status;
import io.membership.internal.SafeText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends one stream to one receiver: a sliding window with selective acknowledgments. A
 * segment is retransmitted when a later one has overtaken it, and a probe detects the
 * loss of the tail (RACK-TLP, RFC 8985). After an unanswered probe, the next ones also go
 * through a third member, as SWIM's pings do.
 * <p>
 * Only a status that echoes a later stamp than all before reveals losses, so a replayed
 * status causes no retransmission. Confined to the event loop.
 */
final class SendWindow {

	/** Maximum number of unacknowledged segments; a status has one bit for each. */
	static final int MAX_SIZE = Long.SIZE;

	static final int MIN_SIZE = 8;

	/** Time without progress after which a receiver no longer holds back the sender. */
	private static final long STALL_NANOS = Duration.ofSeconds(2).toNanos();

	/**
	 * The same for a receiver that responds, but whose listener is busy. Longer than its
	 * mailbox waits for a stuck listener.
	 */
	private static final long BUSY_NANOS = Duration.ofSeconds(6).toNanos();

	/**
	 * A stall also takes this many probes, so that a pause of the sender does not cause
	 * one.
	 */
	private static final int STALL_PROBES = 4;

	private static final long MAX_TIMEOUT_NANOS = Duration.ofMillis(500).toNanos();

	/** Longer than it takes to declare a silent member failed. */
	private static final long WARN_NANOS = Duration.ofSeconds(30).toNanos();

	private static final Logger logger = LoggerFactory.getLogger(SendWindow.class);

	final Peer peer;

	private final Peers peers;

	private final SendStream stream;

	/** The number of the first message that is meant for the receiver. */
	private final long startMessage;

	/** The first segment that it can get. */
	private final Position first;

	private long acknowledged;

	/** The first segment that has never been sent. */
	private long next;

	private long received;

	private long messages;

	private long echo;

	/** The stamp of the latest transmission of each unacknowledged segment. */
	private final Map<Long, Long> stamps = new HashMap<>(2);

	private long latestStamp;

	private int size = MIN_SIZE;

	/**
	 * Losses of segments that were sent before this stamp do not shrink the window again.
	 */
	private long recoveryStamp;

	private int probes;

	private int unanswered;

	private long progressed;

	private long probeAt;

	private boolean warned;

	SendWindow(Peers peers, SendStream stream, Peer peer, long startMessage, Position first) {
		this.peers = peers;
		this.stream = stream;
		this.peer = peer;
		this.startMessage = startMessage;
		this.first = first;
		this.acknowledged = first.segment();
		this.next = first.segment();
	}

	long acknowledged() {
		return this.acknowledged;
	}

	/** Returns the first segment that does not fit into the window. */
	long limit() {
		return this.acknowledged + this.size;
	}

	boolean isStalled(long now) {
		long limit = (this.unanswered < STALL_PROBES) ? BUSY_NANOS : STALL_NANOS;
		return this.probes >= STALL_PROBES && now - this.progressed >= limit;
	}

	/** Restarts the timeouts, after progress or an idle time. */
	void restart(long now) {
		this.probes = 0;
		this.warned = false;
		this.progressed = now;
		this.probeAt = now + this.peer.probeTimeout();
	}

	void receive(Status status, long now) {
		if (status.echo() > this.echo && status.echo() <= this.latestStamp) {
			this.echo = status.echo();
			this.unanswered = 0;
			this.peer.measured(Math.max(0, now - this.peers.timeOf(this.echo)));
			this.peer.reachedVia(status.route().via(), now);
		}
		// a receiver can be ahead of a member that relays the stream
		long position = Math.min(status.next(), this.stream.buffer.end().segment());
		if (position > this.acknowledged || status.messages() > this.messages) {
			restart(now);
			this.messages = Math.max(this.messages, status.messages());
		}
		if (position > this.acknowledged || (position == this.acknowledged && status.echo() >= this.echo)) {
			this.size = (int) Math.min(MAX_SIZE, this.size + (position - this.acknowledged + 3) / 4);
			this.acknowledged = position;
			this.next = Math.max(this.next, position);
			this.received = status.received();
			this.stamps.keySet().removeIf((segment) -> segment < position);
		}
		if (status.reply()) {
			heartbeat(status.route().via());
		}
	}

	/**
	 * Sends everything that is due, and sets the alarm of the stream.
	 * @return the number of packets
	 */
	int transmit(long now) {
		int packets = 0;
		// a receiver must first acknowledge the loss of evicted segments
		if (this.acknowledged >= this.stream.buffer.first().segment()) {
			packets += retransmitOvertaken(now);
			long until = Math.min(limit(), this.stream.buffer.end().segment());
			// several acknowledgments per window, so that losing one causes no stall
			int interval = Math.max(MIN_SIZE / 2, Integer.highestOneBit(this.size) / 4);
			for (; this.next < until; this.next++) {
				boolean reply = (this.next + 1) % interval == 0 && this.next - this.acknowledged >= interval - 1;
				send(this.next, reply || this.stream.isAwaited(), this.peer.via(now));
				this.peers.metrics.add(TopicMetrics.Counter.SEGMENTS, 1);
				packets++;
			}
		}
		if (now - this.probeAt >= 0) {
			probe(now);
			packets++;
		}
		this.stream.alarm.at(this.probeAt);
		return packets;
	}

	private int retransmitOvertaken(long now) {
		int packets = 0;
		for (long segment = this.acknowledged; segment < this.next; segment++) {
			long stamp = this.stamps.getOrDefault(segment, 0L);
			if (stamp >= this.echo || isReceived(segment)) {
				continue;
			}
			long lostAt = this.peers.timeOf(stamp) + this.peer.lossDelay();
			if (now - lostAt < 0) {
				this.stream.alarm.at(lostAt);
				continue;
			}
			if (stamp > this.recoveryStamp) {
				this.size = Math.max(MIN_SIZE, this.size / 2);
				this.recoveryStamp = this.latestStamp;
			}
			retransmit(segment, this.peer.via(now));
			this.probeAt = now + this.peer.probeTimeout();
			packets++;
		}
		return packets;
	}

	private void warnIfStuck(long now) {
		if (!this.warned && this.peer.status == MemberStatus.ALIVE && now - this.progressed >= WARN_NANOS
				&& !this.peers.network.isUnreachable()) {
			this.warned = true;
			logger.warn(
					"Member {} is alive, but has accepted no message on topic {} for {} s. Either its listener is blocked, or the network drops UDP packets to it. If only large packets are dropped, lower membership.gossip.udp-buffer-size",
					SafeText.of(this.peer.name), SafeText.of(this.stream.id.topic()),
					Duration.ofNanos(WARN_NANOS).toSeconds());
		}
	}

	private void probe(long now) {
		warnIfStuck(now);
		if (!this.peer.knowsUs) {
			this.peers.network.introduce(this.peer.name);
		}
		long via = (this.unanswered > 0 || this.peer.via(now) != 0) ? this.peers.randomForwarder(this.peer) : 0;
		if (via != 0) {
			probeVia(via);
		}
		// has the later stamp, so the direct path wins if both work
		probeVia(0);
		long timeout = this.peer.probeTimeout() << Math.min(this.probes / 2, 10);
		this.probeAt = now + Math.min(timeout, Math.max(MAX_TIMEOUT_NANOS, this.peer.probeTimeout()));
		this.probes++;
		this.unanswered++;
	}

	private void probeVia(long via) {
		boolean available = this.acknowledged >= this.stream.buffer.first().segment();
		if (available && !isReceived(this.acknowledged)) {
			retransmit(this.acknowledged, via);
		}
		else {
			send(null, true, via);
		}
	}

	private boolean isReceived(long segment) {
		return (this.received >>> (segment - this.acknowledged) & 1) != 0;
	}

	private void retransmit(long segment, long via) {
		this.peers.metrics.add(TopicMetrics.Counter.RETRANSMITS, 1);
		send(segment, true, via);
	}

	private void send(long number, boolean reply, long via) {
		SegmentBuffer.Entry entry = this.stream.buffer.get(number);
		long ageMillis = Math.max(0, this.peers.now() - entry.created()) / 1_000_000;
		send(new Segment(number, ageMillis, entry.payload()), reply, via);
		this.stamps.put(number, this.latestStamp);
	}

	/** Sends the state of the stream, which needs no acknowledgment. */
	void heartbeat(long via) {
		send(null, false, via);
	}

	private void send(@Nullable Segment segment, boolean reply, long via) {
		Position oldest = this.stream.buffer.first();
		Range range = new Range(this.startMessage, (oldest.segment() > this.first.segment()) ? oldest : this.first,
				this.stream.stable(), this.stream.buffer.end());
		this.latestStamp = this.peers.nextStamp();
		this.peers
			.send(new Data(this.peers.route(this.peer, via), this.stream.id, reply, this.latestStamp, range, segment));
	}

}
