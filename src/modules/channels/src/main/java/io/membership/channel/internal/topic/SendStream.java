package io.membership.channel.internal.topic;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

import io.membership.channel.internal.topic.TopicPacket.Position;
import io.membership.channel.internal.topic.TopicPacket.Status;
import io.membership.channel.internal.topic.TopicPacket.StreamId;
import org.jspecify.annotations.Nullable;

/**
 * Sends a buffer of segments to many receivers, each through its own {@link SendWindow},
 * and tracks which segments are stable: acknowledged by all present receivers. It serves
 * the local member's topics and the relay of a crashed member's stream. Confined to the
 * event loop.
 */
final class SendStream {

	/**
	 * Packets after which the stream yields, so that the event loop can read
	 * acknowledgments.
	 */
	private static final int BURST = 256;

	private static final long YIELD_NANOS = 200_000;

	/** Idle time before the watchers are notified that everything is stable. */
	private static final long STABLE_DELAY_NANOS = Duration.ofMillis(100).toNanos();

	final StreamId id;

	final SegmentBuffer buffer;

	final Alarm alarm;

	private final Peers peers;

	private final Runnable refill;

	private final Map<Peer, SendWindow> windows = new LinkedHashMap<>();

	/** The windows of present receivers with unacknowledged segments. */
	private final Set<SendWindow> open = new LinkedHashSet<>();

	/** The open windows that may have something to send. */
	private final Set<SendWindow> ready = new LinkedHashSet<>();

	private final Deque<Waiter> waiters = new ArrayDeque<>();

	/**
	 * An open window that is furthest behind; {@code null} if it has to be determined.
	 */
	private @Nullable SendWindow slowest;

	/** The highest limit of any window. */
	private long demand;

	private long appended;

	/** The end of the stream when the watchers were last notified. */
	private long announced;

	/** The end of the stream when all receivers were last notified. */
	private long announcedToAll;

	private boolean scheduled;

	/**
	 * Creates a stream without receivers.
	 * @param refill called before each transmission, to append and remove segments
	 */
	SendStream(Peers peers, StreamId id, SegmentBuffer buffer, Runnable refill) {
		this.peers = peers;
		this.id = id;
		this.buffer = buffer;
		this.refill = refill;
		this.appended = peers.now();
		this.alarm = new Alarm(peers.runtime, () -> {
			this.ready.addAll(this.open);
			transmit();
		});
	}

	/**
	 * Adds a receiver unless it is known, and suspends or resumes it according to its
	 * status.
	 */
	void update(Peer peer, long startMessage, Position first) {
		SendWindow window = this.windows.computeIfAbsent(peer,
				(key) -> new SendWindow(this.peers, this, peer, startMessage, first));
		if (peer.status.isPresent()) {
			open(window);
		}
		else {
			close(window);
		}
		schedule();
	}

	void remove(Peer peer) {
		SendWindow window = this.windows.remove(peer);
		if (window != null) {
			close(window);
			schedule();
		}
	}

	/** Returns the first segment that a receiver has not acknowledged. */
	long acknowledgedBy(Peer peer) {
		SendWindow window = this.windows.get(peer);
		return (window != null) ? window.acknowledged() : Long.MAX_VALUE;
	}

	/**
	 * Starts sending the segments that were appended to the buffer, to the watchers
	 * first.
	 */
	void appended() {
		this.appended = this.peers.now();
		for (boolean watchers : new boolean[] { true, false }) {
			for (SendWindow window : this.windows.values()) {
				if (window.peer.status.isPresent() && this.peers.watches(window.peer.id, this.id) == watchers) {
					open(window);
				}
			}
		}
	}

	/**
	 * Returns the end of the segments that the fastest receiver can take. Messages beyond
	 * it wait and share segments.
	 */
	long demand() {
		long now = this.peers.now();
		long end = this.buffer.end().segment();
		if (this.demand <= end && this.open.stream().allMatch((window) -> window.isStalled(now))) {
			this.demand = end + SendWindow.MIN_SIZE;
		}
		return this.demand;
	}

	/** Returns the first segment that a present receiver has not acknowledged. */
	long stable() {
		if (this.slowest == null) {
			for (SendWindow window : this.open) {
				if (this.slowest == null || window.acknowledged() <= this.slowest.acknowledged()) {
					this.slowest = window;
				}
			}
		}
		return (this.slowest != null) ? this.slowest.acknowledged() : this.buffer.end().segment();
	}

	/** Like {@link #stable()}, but ignores stalled receivers. */
	long needed() {
		long now = this.peers.now();
		return this.open.stream()
			.filter((window) -> !window.isStalled(now))
			.mapToLong(SendWindow::acknowledged)
			.min()
			.orElse(this.buffer.end().segment());
	}

	/**
	 * Runs a callback when the current segments are stable, and notifies all receivers of
	 * that.
	 */
	void whenStable(Runnable callback) {
		this.waiters.add(new Waiter(this.buffer.end().segment(), callback));
		schedule();
	}

	boolean isAwaited() {
		return !this.waiters.isEmpty();
	}

	void receive(Peer from, Status status) {
		SendWindow window = this.windows.get(from);
		if (window == null) {
			return;
		}
		window.receive(status, this.peers.now());
		this.demand = Math.max(this.demand, window.limit());
		if (window == this.slowest) {
			this.slowest = null;
		}
		if (window.acknowledged() == this.buffer.end().segment()) {
			close(window);
		}
		else if (this.open.contains(window)) {
			this.ready.add(window);
		}
		schedule();
	}

	/**
	 * Transmits after the other tasks of this turn, so that their messages share packets.
	 */
	void schedule() {
		if (!this.scheduled) {
			this.scheduled = true;
			this.peers.runtime.execute(this::scheduledTransmit);
		}
	}

	/** Stops sending. */
	void cancel() {
		List.copyOf(this.windows.keySet()).forEach(this::remove);
	}

	private void open(SendWindow window) {
		if (window.acknowledged() < this.buffer.end().segment()) {
			if (this.open.add(window)) {
				window.restart(this.peers.now());
				this.slowest = null;
			}
			this.ready.add(window);
		}
	}

	private void close(SendWindow window) {
		this.open.remove(window);
		this.ready.remove(window);
		if (window == this.slowest) {
			this.slowest = null;
		}
	}

	private void scheduledTransmit() {
		this.scheduled = false;
		transmit();
	}

	private void transmit() {
		this.refill.run();
		int packets = 0;
		for (Iterator<SendWindow> next = this.ready.iterator(); next.hasNext() && packets < BURST;) {
			packets += next.next().transmit(this.peers.now());
			next.remove();
		}
		if (!this.ready.isEmpty() && !this.scheduled) {
			this.scheduled = true;
			this.peers.runtime.schedule(YIELD_NANOS, this::scheduledTransmit);
		}
		announceStable();
	}

	/** Notifies receivers that they need not relay the segments that they hold. */
	private void announceStable() {
		long end = this.buffer.end().segment();
		long due = this.appended + STABLE_DELAY_NANOS;
		boolean idle = this.open.isEmpty();
		if (idle && isAwaited() && this.announcedToAll < end) {
			this.announcedToAll = end;
			announce((peer) -> true);
		}
		else if (idle && this.announced < end && this.peers.now() - due >= 0) {
			announce((peer) -> this.peers.watches(peer.id, this.id));
		}
		else if (idle && this.announced < end) {
			this.alarm.at(due);
		}
		while (isAwaited() && this.waiters.getFirst().segment() <= stable()) {
			this.waiters.remove().callback().run();
		}
	}

	private void announce(Predicate<Peer> audience) {
		this.announced = this.buffer.end().segment();
		for (SendWindow window : this.windows.values()) {
			if (window.peer.status.isPresent() && audience.test(window.peer)) {
				window.heartbeat(window.peer.via(this.peers.now()));
			}
		}
	}

	private record Waiter(long segment, Runnable callback) {
	}

}
