package io.membership.channel.internal.topic;

import java.time.Duration;

import io.membership.MemberStatus;
import io.membership.channel.internal.topic.TopicPacket.Data;
import io.membership.channel.internal.topic.TopicPacket.Position;
import io.membership.channel.internal.topic.TopicPacket.Range;
import io.membership.internal.runtime.MemoryBudget;
import org.jspecify.annotations.Nullable;

/**
 * Completes a stream whose sender has crashed, so that all members get a message if any
 * did: lazy reliable broadcast (Cachin, Guerraoui and Rodrigues, section 3.3.2).
 * <p>
 * A receiver retains segments until the sender reports them as stable. If that report
 * does not come and the sender does not respond, the receiver sends the segments to all
 * members itself. A random delay makes one receiver do so first, which silences the
 * others. To save packets, only the {@linkplain Peers#watches watchers} expect the
 * report; the others become active when the sender is suspected or gone. Confined to the
 * event loop.
 */
final class StreamRelay {

	/**
	 * Silence before a watcher asks the source, and the upper bound of the random delay.
	 */
	private static final long QUIET_NANOS = Duration.ofMillis(400).toNanos();

	private static final long RETRY_NANOS = Duration.ofMillis(100).toNanos();

	private static final int ATTEMPTS = 3;

	/**
	 * Time after a healed partition in which the senders that still run have returned,
	 * too.
	 */
	static final long SETTLE_NANOS = Duration.ofSeconds(10).toNanos();

	private final Peers peers;

	private final ReceiveStream stream;

	private final MemoryBudget.Share memory;

	private final SegmentBuffer retained;

	private final Alarm alarm;

	/**
	 * The first message that was meant for the local member, and when it learned of the
	 * stream.
	 */
	private final long startMessage;

	private final long started;

	/** The member that is responsible for the retained segments. */
	private Peer source;

	private long heard;

	private long due;

	private int attempts;

	private @Nullable SendStream sending;

	StreamRelay(Peers peers, ReceiveStream stream, long startMessage) {
		this.peers = peers;
		this.stream = stream;
		this.memory = peers.memory.share(MemoryBudget.Use.TOPIC_RELAY);
		this.retained = new SegmentBuffer(this.memory);
		this.alarm = new Alarm(peers.runtime, this::check);
		this.startMessage = startMessage;
		this.started = peers.now();
		this.source = stream.sender;
		this.heard = this.started;
	}

	/** Retains a delivered segment. If memory is short, it replaces the oldest ones. */
	void retain(Position position, byte[] payload, long created, int messages) {
		if (!position.equals(this.retained.end())) {
			stop();
			this.retained.reset(position);
		}
		this.retained.add(payload, created, messages);
		while (this.memory.used() > this.memory.limit() && !this.retained.isEmpty()) {
			this.retained.removeBefore(this.retained.first().segment() + 1);
		}
		if (this.sending != null) {
			this.sending.appended();
			this.sending.schedule();
		}
		this.alarm.at(this.peers.now() + QUIET_NANOS);
	}

	void heard(Peer from, Range range) {
		this.heard = this.peers.now();
		boolean covers = range.end().segment() >= this.retained.end().segment();
		if (from == this.stream.sender && covers) {
			stop();
		}
		if (this.sending == null) {
			this.retained.removeBefore(range.stable());
		}
		if (covers) {
			this.source = from;
			delay(QUIET_NANOS);
		}
		check();
	}

	void changed(Peer peer) {
		if (peer == this.source && !this.retained.isEmpty()) {
			// after a leave, the report that everything is stable is still on its way
			delay(RETRY_NANOS);
			check();
		}
		if (this.sending != null && !peer.status.isPresent()) {
			this.sending.remove(peer);
		}
	}

	/**
	 * Sends the end of the stream to a member that was cut off while its sender went
	 * away, so that it can report its losses.
	 * @param failed when that member was declared failed
	 */
	void reportEnd(Peer peer, long failed) {
		boolean overlaps = failed - this.heard < ReceiveStream.EXPIRY_NANOS && peer.since - this.heard < 0;
		if (overlaps && !this.stream.sender.status.isPresent() && this.sending == null
				&& this.peers.now() - this.heard >= SETTLE_NANOS
				&& this.peers.watches(this.peers.self, this.stream.id)) {
			Position end = this.retained.end();
			// what a later arrival was meant to get is known only to the sender
			Range range = new Range((peer.since - this.started < 0) ? this.startMessage : end.messages(), end, 0, end);
			this.peers
				.send(new Data(this.peers.route(peer, 0), this.stream.id, false, this.peers.nextStamp(), range, null));
		}
	}

	@Nullable SendStream sending() {
		return this.sending;
	}

	void close() {
		stop();
		this.retained.reset(this.retained.end());
	}

	private void delay(long nanos) {
		this.attempts = 0;
		this.due = this.peers.now() + nanos + this.peers.runtime.random().nextLong(QUIET_NANOS);
	}

	private void check() {
		long now = this.peers.now();
		if (now - this.heard >= ReceiveStream.EXPIRY_NANOS) {
			close();
		}
		if (this.retained.isEmpty()) {
			return;
		}
		this.alarm.at(this.heard + ReceiveStream.EXPIRY_NANOS);
		boolean active = this.source.status != MemberStatus.ALIVE
				|| this.peers.watches(this.peers.self, this.stream.id);
		if (!active || this.sending != null) {
			return;
		}
		if (now - this.due >= 0 && (this.attempts == ATTEMPTS || !this.source.status.isPresent())) {
			start();
			return;
		}
		if (now - this.due >= 0) {
			this.attempts++;
			this.due = now + Math.max(RETRY_NANOS, this.source.probeTimeout());
			this.stream.acknowledge(true);
		}
		this.alarm.at(this.due);
	}

	private void start() {
		SendStream relay = new SendStream(this.peers, this.stream.id, this.retained, () -> {
		});
		this.sending = relay;
		for (Peer peer : this.peers.all()) {
			// The sender learned of a run at about the same time as this member.
			Position first = this.retained.since(peer.since);
			boolean meant = first.segment() < this.retained.end().segment();
			if (meant && peer.status.isPresent() && !peer.name.equals(this.stream.sender.name)) {
				relay.update(peer, (peer.since - this.started < 0 && first.equals(this.retained.first()))
						? this.startMessage : first.messages(), first);
			}
		}
		awaitStable(relay);
	}

	private void awaitStable(SendStream relay) {
		relay.whenStable(() -> {
			if (this.sending == relay && relay.stable() < this.retained.end().segment()) {
				awaitStable(relay);
			}
			else if (this.sending == relay) {
				close();
			}
		});
	}

	private void stop() {
		if (this.sending != null) {
			this.sending.cancel();
			this.sending = null;
		}
	}

}
