package io.membership.gossip;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Stream;

import io.membership.Internal;
import io.membership.runtime.DropReason;
import io.membership.runtime.MailboxMetrics;
import io.membership.runtime.MemoryBudget;
import io.membership.runtime.TransportDrop;
import io.membership.wire.MessageType;
import io.membership.wire.WireDrop;

/**
 * The counters and gauges of one member. Counters are monotonic; gauges are at most a
 * fraction of a second old. Every method is lock-free, takes constant time and may be
 * called from any thread. Written by the event loop only.
 *
 * @since 0.1.0
 */
public final class MemberlistMetrics {

	/** The direction of traffic. */
	public enum Direction {

		/** Received. */
		IN,
		/** Sent. */
		OUT

	}

	/** The outcome of a probe. */
	public enum ProbeOutcome {

		/** Direct ack in time. */
		DIRECT,
		/** Ack after the direct timeout, or through an indirect probe. */
		INDIRECT,
		/** Answered over TCP only, which means that UDP does not work between the two. */
		TCP,
		/** No answer: the member is suspected. */
		FAILED,
		/**
		 * No answer, but the local member was paused meanwhile, so the probe is ignored.
		 */
		VOID

	}

	/** The start or outcome of a suspicion. */
	public enum SuspicionOutcome {

		/** A suspicion has started. */
		STARTED,
		/** The suspected member refuted. */
		REFUTED,
		/**
		 * No refutation arrived in time, so the local member declared the suspect failed.
		 */
		EXPIRED,
		/** Another member declared the failure first, or the suspect left. */
		OVERTAKEN

	}

	/** Counters without a dimension. */
	public enum Counter {

		/** Broadcasts transmitted, each copy counted. */
		TRANSMITS,
		/** User broadcasts dropped because the queue was full. */
		BROADCASTS_DROPPED,
		/** Suspicions about the local member that it refuted. */
		REFUTATIONS,
		/** Pauses of the event loop. */
		STALLS,
		/** Suspicions suppressed because the local member was unhealthy. */
		ACCUSATIONS_SUPPRESSED,
		/**
		 * Times that the local member stopped suspecting peers because too many were
		 * unresponsive.
		 */
		ACCUSATION_BRAKES,
		/** Push/pull exchanges started by this member that succeeded. */
		PUSH_PULLS,
		/** Push/pull exchanges started by this member that failed. */
		PUSH_PULLS_FAILED,
		/** Attempts to reach seeds and lost members in the background. */
		REJOIN_ATTEMPTS,
		/** Claims of a known member's name by another address. */
		NAME_CONFLICTS,
		/**
		 * Direct broadcasts that were not received despite retransmission requests.
		 */
		DIRECT_BROADCASTS_LOST

	}

	private final AtomicLongArray counters = new AtomicLongArray(Counter.values().length);

	private final AtomicLongArray probes = new AtomicLongArray(ProbeOutcome.values().length);

	private final AtomicLongArray suspicions = new AtomicLongArray(SuspicionOutcome.values().length);

	private final Map<String, AtomicLong> drops = new ConcurrentHashMap<>();

	private final AtomicLongArray messagesIn = new AtomicLongArray(MessageType.values().length);

	private final AtomicLongArray packets = new AtomicLongArray(2);

	private final AtomicLongArray packetBytes = new AtomicLongArray(2);

	private final AtomicLongArray streams = new AtomicLongArray(2);

	private final AtomicLongArray streamBytes = new AtomicLongArray(2);

	private final MailboxMetrics listeners;

	private volatile int healthScore;

	private volatile int queueDepth;

	private volatile long queueBytes;

	private volatile int userQueueDepth;

	private volatile long maxStallNanos;

	private volatile long lastStallNanos;

	private final AtomicLong totalStallNanos = new AtomicLong();

	private volatile long heartbeatNanoTime;

	private volatile long lastPushPullNanoTime;

	private volatile boolean stalled;

	private volatile MemoryBudget memory = new MemoryBudget(0);

	@Internal
	public MemberlistMetrics(long nanoTime, MailboxMetrics listeners) {
		this.listeners = listeners;
		begin(nanoTime);
	}

	/**
	 * Returns the value of a counter without a dimension.
	 * @param counter the counter
	 * @return its value
	 */
	public long count(Counter counter) {
		return this.counters.get(counter.ordinal());
	}

	/**
	 * Returns how many probes ended with an outcome.
	 * @param outcome the outcome
	 * @return how many
	 */
	public long probes(ProbeOutcome outcome) {
		return this.probes.get(outcome.ordinal());
	}

	/**
	 * Returns how many suspicions had an outcome.
	 * @param outcome the outcome
	 * @return how many
	 */
	public long suspicions(SuspicionOutcome outcome) {
		return this.suspicions.get(outcome.ordinal());
	}

	/**
	 * Returns how much inbound traffic was dropped for a reason.
	 * @param reason the reason
	 * @return how many packets, messages or streams
	 */
	public long drops(DropReason reason) {
		AtomicLong count = this.drops.get(reason.name());
		long counted = (count != null) ? count.get() : 0;
		return (reason == GossipDrop.APPLICATION_QUEUE_FULL) ? counted + this.listeners.dropped() : counted;
	}

	/**
	 * Returns the reasons of all layers, each name once.
	 * @return the reasons
	 */
	public static List<DropReason> dropReasons() {
		Map<String, DropReason> reasons = new LinkedHashMap<>();
		Stream.<DropReason[]>of(WireDrop.values(), TransportDrop.values(), GossipDrop.values())
			.flatMap(Arrays::stream)
			.forEach((reason) -> reasons.putIfAbsent(reason.name(), reason));
		return List.copyOf(reasons.values());
	}

	/**
	 * Returns how many messages were received, in packets and on streams.
	 * @param type their type
	 * @return how many
	 */
	public long messagesReceived(MessageType type) {
		return this.messagesIn.get(type.ordinal());
	}

	/**
	 * Returns the number of packets (UDP).
	 * @param direction received or sent
	 * @return how many
	 */
	public long packets(Direction direction) {
		return this.packets.get(direction.ordinal());
	}

	/**
	 * Returns the number of bytes in packets (UDP), without IP and UDP headers.
	 * @param direction received or sent
	 * @return how many
	 */
	public long packetBytes(Direction direction) {
		return this.packetBytes.get(direction.ordinal());
	}

	/**
	 * Returns the number of stream frames (TCP).
	 * @param direction received or sent
	 * @return how many
	 */
	public long streams(Direction direction) {
		return this.streams.get(direction.ordinal());
	}

	/**
	 * Returns the number of bytes in stream frames (TCP).
	 * @param direction received or sent
	 * @return how many
	 */
	public long streamBytes(Direction direction) {
		return this.streamBytes.get(direction.ordinal());
	}

	/**
	 * Returns the local health score of Lifeguard: 0 is healthy, and higher values
	 * indicate local problems.
	 * @return the score
	 */
	public int healthScore() {
		return this.healthScore;
	}

	/**
	 * Returns the number of queued membership and user broadcasts.
	 * @return the queue depth
	 */
	public int broadcastQueueDepth() {
		return this.queueDepth;
	}

	/**
	 * Returns the total size of the queued broadcasts.
	 * @return the size in bytes
	 */
	public long broadcastQueueBytes() {
		return this.queueBytes;
	}

	/**
	 * Returns the number of queued user broadcasts.
	 * @return the queue depth
	 */
	public int userBroadcastQueueDepth() {
		return this.userQueueDepth;
	}

	/**
	 * Returns the metrics of the mailboxes of the application's listeners and delegates.
	 * Underneath Serf's layer, these are the metrics of that layer.
	 * @return the live metrics
	 */
	public MailboxMetrics listeners() {
		return this.listeners;
	}

	/**
	 * Returns the longest pause of the event loop so far.
	 * @return nanoseconds
	 */
	public long maxStallNanos() {
		return this.maxStallNanos;
	}

	/**
	 * Returns the latest pause of the event loop.
	 * @return nanoseconds; 0 if there was none
	 */
	public long lastStallNanos() {
		return this.lastStallNanos;
	}

	/**
	 * Returns the total duration of all pauses of the event loop.
	 * @return nanoseconds since the creation of the member
	 */
	public long totalStallNanos() {
		return this.totalStallNanos.get();
	}

	/**
	 * Returns whether the event loop is still recovering from a pause.
	 * @return {@code true} until it has recovered
	 */
	public boolean stalled() {
		return this.stalled;
	}

	/**
	 * Returns the time of the event loop's latest heartbeat.
	 * @return {@link System#nanoTime()} of that moment
	 */
	public long heartbeatNanoTime() {
		return this.heartbeatNanoTime;
	}

	/**
	 * Returns when a push/pull exchange last succeeded, in either direction; the start if
	 * none did.
	 * @return {@link System#nanoTime()} of that moment
	 */
	public long lastPushPullNanoTime() {
		return this.lastPushPullNanoTime;
	}

	/**
	 * Returns the memory used for data received from peers.
	 * @return the estimated size in bytes
	 */
	public long memoryUsed() {
		return this.memory.used();
	}

	/**
	 * Returns the limit of {@link #memoryUsed()}.
	 * @return the size in bytes; 0 before the start
	 */
	public long memoryLimit() {
		return this.memory.limit();
	}

	@Internal
	public void memory(MemoryBudget budget) {
		this.memory = budget;
	}

	@Internal
	public void increment(Counter counter) {
		// also from the threads that run delegates
		this.counters.incrementAndGet(counter.ordinal());
	}

	@Internal
	public void add(Counter counter, long amount) {
		this.counters.addAndGet(counter.ordinal(), amount);
	}

	@Internal
	public void increment(ProbeOutcome outcome) {
		add(this.probes, outcome.ordinal(), 1);
	}

	@Internal
	public void increment(SuspicionOutcome outcome) {
		add(this.suspicions, outcome.ordinal(), 1);
	}

	@Internal
	public void increment(DropReason reason) {
		// also from transport threads
		this.drops.computeIfAbsent(reason.name(), (name) -> new AtomicLong()).incrementAndGet();
	}

	@Internal
	public void messageReceived(MessageType type) {
		add(this.messagesIn, type.ordinal(), 1);
	}

	@Internal
	public void packet(Direction direction, int bytes) {
		add(this.packets, direction.ordinal(), 1);
		add(this.packetBytes, direction.ordinal(), bytes);
	}

	@Internal
	public void stream(Direction direction, int bytes) {
		add(this.streams, direction.ordinal(), 1);
		add(this.streamBytes, direction.ordinal(), bytes);
	}

	@Internal
	public void healthScore(int value) {
		this.healthScore = value;
	}

	@Internal
	public void queues(int depth, long bytes, int userDepth) {
		this.queueDepth = depth;
		this.queueBytes = bytes;
		this.userQueueDepth = userDepth;
	}

	/** Called on every start of the member; counters are not reset. */
	@Internal
	public void begin(long nanoTime) {
		this.heartbeatNanoTime = nanoTime;
		this.lastPushPullNanoTime = nanoTime;
		this.stalled = false;
		this.healthScore = 0;
	}

	@Internal
	public void heartbeat(long nanoTime) {
		this.heartbeatNanoTime = nanoTime;
	}

	@Internal
	public void stall(long nanos) {
		increment(Counter.STALLS);
		this.lastStallNanos = nanos;
		this.totalStallNanos.addAndGet(nanos);
		if (nanos > this.maxStallNanos) {
			this.maxStallNanos = nanos;
		}
	}

	@Internal
	public void stalled(boolean value) {
		this.stalled = value;
	}

	@Internal
	public void pushPullSucceeded(long nanoTime) {
		this.lastPushPullNanoTime = nanoTime;
	}

	private static void add(AtomicLongArray array, int index, long amount) {
		// one writer, so no atomic read-modify-write is needed
		array.setRelease(index, array.getPlain(index) + amount);
	}

}
