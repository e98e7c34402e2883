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
import java.util.function.LongSupplier;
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
	private static final int MAX_BURST_PACKETS = 256;

	private static final long PAUSE_BETWEEN_BURSTS_NANOS = 200_000;

	/** Idle time before the watchers are notified that everything is stable. */
	private static final long ALL_ACKED_ANNOUNCEMENT_DELAY_NANOS = Duration.ofMillis(100).toNanos();

	final StreamId id;

	final SegmentBuffer buffer;

	final Alarm alarm;

	private final Peers peers;

	private final Receivers receivers;

	private final Runnable refillBuffer;

	private final Map<Peer, SendWindow> windows = new LinkedHashMap<>();

	/** The windows of present receivers with unacknowledged segments. */
	private final Set<SendWindow> activeWindows = new LinkedHashSet<>();

	/** The active windows that may have something to send. */
	private final Set<SendWindow> readyWindows = new LinkedHashSet<>();

	private final Deque<Waiter> ackWaiters = new ArrayDeque<>();

	private final Deque<Waiter> responsiveAckWaiters = new ArrayDeque<>();

	/** The active window that is furthest behind; {@code null} if not yet determined. */
	private @Nullable SendWindow slowestWindow;

	/** The highest segment limit so far; see {@link #sendableSegmentLimit()}. */
	private long highestWindowLimit;

	private long lastAppendAtNanos;

	/** The end of the stream when the watchers were last notified. */
	private long endAnnouncedToWatchers;

	/** The end of the stream when all receivers were last notified. */
	private long endAnnouncedToAll;

	private boolean transmitScheduled;

	/**
	 * Creates a stream without receivers.
	 * @param refillBuffer called before each transmission, to append and remove segments
	 */
	SendStream(Peers peers, Receivers receivers, StreamId id, SegmentBuffer buffer, Runnable refillBuffer) {
		this.peers = peers;
		this.receivers = receivers;
		this.id = id;
		this.buffer = buffer;
		this.refillBuffer = refillBuffer;
		this.lastAppendAtNanos = peers.now();
		this.alarm = new Alarm(peers.runtime, () -> {
			this.readyWindows.addAll(this.activeWindows);
			transmitReadyWindows();
		});
	}

	/**
	 * Adds a receiver unless it is known, and suspends or resumes it according to its
	 * status.
	 */
	void addReceiverOrUpdateStatus(Peer peer, long startMessage, Position first) {
		SendWindow window = this.windows.computeIfAbsent(peer,
				(key) -> new SendWindow(this.peers, this, peer, startMessage, first));
		if (peer.status.isPresent()) {
			activateWindow(window);
		}
		else {
			deactivateWindow(window);
		}
		scheduleTransmit();
	}

	void removeReceiver(Peer peer) {
		SendWindow window = this.windows.remove(peer);
		if (window != null) {
			deactivateWindow(window);
			scheduleTransmit();
		}
	}

	/** Returns the first segment that a receiver has not acknowledged. */
	long firstUnacknowledgedBy(Peer peer) {
		SendWindow window = this.windows.get(peer);
		return (window != null) ? window.firstUnacknowledged() : Long.MAX_VALUE;
	}

	/**
	 * Starts sending the segments that were appended to the buffer, to the watchers
	 * first.
	 */
	void onSegmentsAppended() {
		this.lastAppendAtNanos = this.peers.now();
		for (boolean watchers : new boolean[] { true, false }) {
			for (SendWindow window : this.windows.values()) {
				if (window.peer.status.isPresent() && this.receivers.isWatcher(window.peer.id, this.id) == watchers) {
					activateWindow(window);
				}
			}
		}
	}

	/**
	 * Returns the number of the first segment that even the fastest receiver cannot take
	 * yet. Later messages stay in the queue, where they can still be combined into fewer
	 * segments. If no responsive receiver has anything outstanding, the limit advances
	 * without an acknowledgment.
	 */
	long sendableSegmentLimit() {
		long now = this.peers.now();
		long end = this.buffer.end().segment();
		if (this.highestWindowLimit <= end && this.activeWindows.stream().allMatch((window) -> window.isStalled(now))) {
			this.highestWindowLimit = end + SendWindow.SIZE;
		}
		return this.highestWindowLimit;
	}

	/**
	 * Returns whether to wait for more messages before cutting a segment that is not
	 * full, and if so, sets the alarm. As in Nagle's algorithm, small segments must not
	 * use up the window of a slow or distant receiver. They are spaced out rather than
	 * held back, so that the other receivers are hardly delayed.
	 */
	boolean deferSmallSegment(long now) {
		long outstanding = this.buffer.end().segment() - firstUnacknowledgedSegment();
		if (this.slowestWindow == null || outstanding < SendWindow.SIZE / 4) {
			return false;
		}
		long due = this.lastAppendAtNanos + this.slowestWindow.peer.probeTimeoutNanos() / (SendWindow.SIZE / 2);
		if (now - due < 0) {
			this.alarm.fireNoLaterThan(due);
		}
		return now - due < 0;
	}

	/** Returns the first segment that a present receiver has not acknowledged. */
	long firstUnacknowledgedSegment() {
		if (this.slowestWindow == null) {
			for (SendWindow window : this.activeWindows) {
				if (this.slowestWindow == null
						|| window.firstUnacknowledged() <= this.slowestWindow.firstUnacknowledged()) {
					this.slowestWindow = window;
				}
			}
		}
		return (this.slowestWindow != null) ? this.slowestWindow.firstUnacknowledged() : this.buffer.end().segment();
	}

	/** Like {@link #firstUnacknowledgedSegment()}, but ignores stalled receivers. */
	long firstSegmentNeededByResponsivePeers() {
		long now = this.peers.now();
		return this.activeWindows.stream()
			.filter((window) -> !window.isStalled(now))
			.mapToLong(SendWindow::firstUnacknowledged)
			.min()
			.orElse(this.buffer.end().segment());
	}

	/**
	 * Runs a callback when the current segments are stable. If the whole stream is stable
	 * by then, also notifies all present receivers.
	 */
	void whenAcknowledgedByAll(Runnable callback) {
		this.ackWaiters.add(new Waiter(this.buffer.end().segment(), callback));
		scheduleTransmit();
	}

	/** Like {@link #whenAcknowledgedByAll}, but ignores stalled receivers. */
	void whenAcknowledgedByResponsivePeers(Runnable callback) {
		this.responsiveAckWaiters.add(new Waiter(this.buffer.end().segment(), callback));
		scheduleTransmit();
	}

	boolean hasWaiters() {
		return !this.ackWaiters.isEmpty() || !this.responsiveAckWaiters.isEmpty();
	}

	void receive(Peer from, Status status) {
		SendWindow window = this.windows.get(from);
		if (window == null) {
			return;
		}
		window.receive(status, this.peers.now());
		this.highestWindowLimit = Math.max(this.highestWindowLimit, window.segmentLimit());
		if (window == this.slowestWindow) {
			this.slowestWindow = null;
		}
		if (window.firstUnacknowledged() == this.buffer.end().segment()) {
			deactivateWindow(window);
		}
		else if (this.activeWindows.contains(window)) {
			this.readyWindows.add(window);
		}
		scheduleTransmit();
	}

	/**
	 * Transmits after the other tasks of this turn, so that their messages share packets.
	 */
	void scheduleTransmit() {
		if (!this.transmitScheduled) {
			this.transmitScheduled = true;
			this.peers.runtime.execute(this::runScheduledTransmit);
		}
	}

	/** Stops sending. */
	void cancel() {
		List.copyOf(this.windows.keySet()).forEach(this::removeReceiver);
	}

	private void activateWindow(SendWindow window) {
		if (window.firstUnacknowledged() < this.buffer.end().segment()) {
			if (this.activeWindows.add(window)) {
				window.resetTimeouts(this.peers.now());
				this.slowestWindow = null;
			}
			this.readyWindows.add(window);
		}
	}

	private void deactivateWindow(SendWindow window) {
		window.suspend();
		this.activeWindows.remove(window);
		this.readyWindows.remove(window);
		if (window == this.slowestWindow) {
			this.slowestWindow = null;
		}
	}

	private void runScheduledTransmit() {
		this.transmitScheduled = false;
		transmitReadyWindows();
	}

	private void transmitReadyWindows() {
		this.refillBuffer.run();
		int packets = 0;
		for (Iterator<SendWindow> next = this.readyWindows.iterator(); next.hasNext() && packets < MAX_BURST_PACKETS;) {
			packets += next.next().transmit(this.peers.now());
			next.remove();
		}
		if (!this.readyWindows.isEmpty() && !this.transmitScheduled) {
			this.transmitScheduled = true;
			this.peers.runtime.schedule(PAUSE_BETWEEN_BURSTS_NANOS, this::runScheduledTransmit);
		}
		notifyPeersAndWaitersIfAcked();
	}

	/** Notifies receivers that they need not relay the segments that they hold. */
	private void notifyPeersAndWaitersIfAcked() {
		long end = this.buffer.end().segment();
		long due = this.lastAppendAtNanos + ALL_ACKED_ANNOUNCEMENT_DELAY_NANOS;
		boolean idle = this.activeWindows.isEmpty();
		if (idle && hasWaiters() && this.endAnnouncedToAll < end) {
			this.endAnnouncedToAll = end;
			sendHeartbeats((peer) -> true);
		}
		else if (idle && this.endAnnouncedToWatchers < end && this.peers.now() - due >= 0) {
			sendHeartbeats((peer) -> this.receivers.isWatcher(peer.id, this.id));
		}
		else if (idle && this.endAnnouncedToWatchers < end) {
			this.alarm.fireNoLaterThan(due);
		}
		notifyWaiters(this.ackWaiters, this::firstUnacknowledgedSegment);
		notifyWaiters(this.responsiveAckWaiters, this::firstSegmentNeededByResponsivePeers);
	}

	private static void notifyWaiters(Deque<Waiter> waiters, LongSupplier firstNeededSegment) {
		while (!waiters.isEmpty() && waiters.getFirst().segment() <= firstNeededSegment.getAsLong()) {
			waiters.remove().callback().run();
		}
	}

	private void sendHeartbeats(Predicate<Peer> audience) {
		this.endAnnouncedToWatchers = this.buffer.end().segment();
		for (SendWindow window : this.windows.values()) {
			if (window.peer.status.isPresent() && audience.test(window.peer)) {
				window.sendHeartbeat(window.peer.currentForwarder(this.peers.now()));
			}
		}
	}

	private record Waiter(long segment, Runnable callback) {
	}

}
