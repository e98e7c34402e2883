package io.membership.gossip.internal;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Stream;

import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.spi.BacklogCounter;
import io.membership.internal.spi.MailboxMetrics;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.wire.MessageType;
import io.membership.internal.wire.WireDrop;

/**
 * The counters and gauges of one member. Counters are monotonic. Every getter is
 * lock-free, takes constant time and may be called from any thread. Most values are
 * written by the event loop. Metrics only observe: the protocol keeps its state
 * elsewhere.
 */
public final class MemberlistMetrics {

	private final AtomicLongArray counters = new AtomicLongArray(Counter.values().length);

	private final AtomicLongArray probes = new AtomicLongArray(ProbeOutcome.values().length);

	private final AtomicLongArray suspicions = new AtomicLongArray(SuspicionOutcome.values().length);

	private final Map<String, AtomicLong> drops = new ConcurrentHashMap<>();

	private final AtomicLongArray messagesIn = new AtomicLongArray(MessageType.values().length);

	private final AtomicLongArray bytesByDirection = new AtomicLongArray(2);

	private final List<Runnable> newDropReasonActions = new CopyOnWriteArrayList<>();

	private final MailboxMetrics listenerMetrics;

	private volatile int healthScore;

	/** Indexed by {@link QueueKind}. The array is replaced, never modified. */
	private volatile int[] queueDepths = new int[QueueKind.values().length];

	private volatile long queueBytes;

	private volatile BacklogCounter eventBacklog = new BacklogCounter();

	private volatile BacklogCounter topicBacklog = new BacklogCounter();

	private volatile long maxStallNanos;

	private volatile long lastStallNanos;

	private final AtomicLong totalStallNanos = new AtomicLong();

	private volatile long heartbeatNanoTime;

	private volatile long lastPushPullNanoTime;

	private volatile boolean stalled;

	private volatile AddressStatus addressStatus = new AddressStatus();

	private volatile MemoryBudget memoryBudget = new MemoryBudget(0);

	public MemberlistMetrics(long nanoTime, MailboxMetrics listenerMetrics) {
		this.listenerMetrics = listenerMetrics;
		resetForNewRun(nanoTime);
	}

	public long count(Counter counter) {
		return this.counters.get(counter.ordinal());
	}

	/**
	 * Returns how many probes ended with an outcome.
	 */
	public long probes(ProbeOutcome outcome) {
		return this.probes.get(outcome.ordinal());
	}

	/**
	 * Returns how many suspicions had an outcome.
	 */
	public long suspicions(SuspicionOutcome outcome) {
		return this.suspicions.get(outcome.ordinal());
	}

	/**
	 * Returns how much inbound traffic was dropped for a reason.
	 * @return how many packets, messages or streams
	 */
	public long drops(DropReason reason) {
		AtomicLong count = this.drops.get(reason.name());
		long counted = (count != null) ? count.get() : 0;
		return (reason == GossipDrop.APPLICATION_QUEUE_FULL) ? counted + this.listenerMetrics.dropped() : counted;
	}

	/**
	 * Registers an action that runs when traffic is dropped for a reason that has not
	 * occurred before. It runs on the event loop or a transport thread, and must not
	 * block.
	 */
	public void onNewDropReason(Runnable action) {
		this.newDropReasonActions.add(action);
	}

	/**
	 * Returns how many messages were received, in packets and on streams.
	 */
	public long messagesReceived(MessageType type) {
		return this.messagesIn.get(type.ordinal());
	}

	/**
	 * Returns the number of bytes in packets and stream frames, without IP, UDP and TCP
	 * headers.
	 */
	public long bytes(Direction direction) {
		return this.bytesByDirection.get(direction.ordinal());
	}

	/**
	 * Returns the local health score of Lifeguard: 0 is healthy, and higher values
	 * indicate local problems.
	 */
	public int healthScore() {
		return this.healthScore;
	}

	/**
	 * Returns the number of broadcasts that this member has accepted and not finished
	 * sending. It includes membership updates, user events and queries that are being
	 * gossiped, user events that are throttled, and the messages in the send queues of
	 * optional modules, such as remote events.
	 */
	public int broadcastQueueDepth() {
		return Arrays.stream(this.queueDepths).sum() + this.eventBacklog.depth() + this.topicBacklog.depth();
	}

	/** Returns one queue's part of {@link #broadcastQueueDepth()}. */
	public int broadcastQueueDepth(QueueKind queue) {
		return this.queueDepths[queue.ordinal()] + switch (queue) {
			case EVENT -> this.eventBacklog.depth();
			case TOPIC -> this.topicBacklog.depth();
			default -> 0;
		};
	}

	/**
	 * Returns the total size of the broadcasts in {@link #broadcastQueueDepth()}.
	 * @return the size in bytes
	 */
	public long broadcastQueueBytes() {
		return this.queueBytes + this.eventBacklog.bytes() + this.topicBacklog.bytes();
	}

	/**
	 * Returns the metrics of the mailboxes of the application's listeners and delegates.
	 * With Serf's protocol, they include the listeners of the cluster layer.
	 */
	public MailboxMetrics listenerMetrics() {
		return this.listenerMetrics;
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

	/** Returns the total duration of all stalls, in nanoseconds. */
	public long totalStallNanos() {
		return this.totalStallNanos.get();
	}

	/**
	 * Returns whether the event loop is still recovering from a pause.
	 * @return {@code true} until it has recovered
	 */
	public boolean isStalled() {
		return this.stalled;
	}

	/** Reports {@link AddressStatus#isLost()}. */
	public boolean isAddressLost() {
		return this.addressStatus.isLost();
	}

	/** Reports {@link AddressStatus#isUnreachable()}. */
	public boolean isUnreachable() {
		return this.addressStatus.isUnreachable();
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
	 * Returns how full the fullest share of the memory budget is.
	 * @return the ratio; 0 before the start
	 */
	public double memoryUsage() {
		return this.memoryBudget.fullestShareUsage();
	}

	public void setMemoryBudget(MemoryBudget budget) {
		this.memoryBudget = budget;
	}

	public void increment(Counter counter) {
		// The update is atomic because the threads that run delegates also call this.
		this.counters.incrementAndGet(counter.ordinal());
	}

	public void add(Counter counter, long amount) {
		this.counters.addAndGet(counter.ordinal(), amount);
	}

	public void increment(ProbeOutcome outcome) {
		add(this.probes, outcome.ordinal(), 1);
	}

	public void increment(SuspicionOutcome outcome) {
		add(this.suspicions, outcome.ordinal(), 1);
	}

	/**
	 * Counts inbound traffic that was dropped. May be called on any thread.
	 */
	public void increment(DropReason reason) {
		if (this.drops.computeIfAbsent(reason.name(), (name) -> new AtomicLong()).incrementAndGet() == 1) {
			this.newDropReasonActions.forEach(Runnable::run);
		}
	}

	public void countReceivedMessage(MessageType type) {
		add(this.messagesIn, type.ordinal(), 1);
	}

	public void addBytes(Direction direction, int bytes) {
		add(this.bytesByDirection, direction.ordinal(), bytes);
	}

	public void setHealthScore(int value) {
		this.healthScore = value;
	}

	/** Returns the current run's backlog of user events. */
	public BacklogCounter eventBacklog() {
		return this.eventBacklog;
	}

	/** Returns the current run's backlog of messages for reliable topics. */
	public BacklogCounter topicBacklog() {
		return this.topicBacklog;
	}

	/** Takes ownership of the depths, which are indexed by {@link QueueKind}. */
	public void setBroadcastQueueSize(int[] depths, long bytes) {
		this.queueDepths = depths;
		this.queueBytes = bytes;
	}

	/** Called on every start of the member; counters are not reset. */
	public void resetForNewRun(long nanoTime) {
		this.heartbeatNanoTime = nanoTime;
		this.lastPushPullNanoTime = nanoTime;
		this.eventBacklog = new BacklogCounter();
		this.topicBacklog = new BacklogCounter();
		this.stalled = false;
		this.healthScore = 0;
	}

	public void recordHeartbeat(long nanoTime) {
		this.heartbeatNanoTime = nanoTime;
	}

	public void recordStall(long nanos) {
		increment(Counter.STALLS);
		this.lastStallNanos = nanos;
		this.totalStallNanos.addAndGet(nanos);
		if (nanos > this.maxStallNanos) {
			this.maxStallNanos = nanos;
		}
	}

	public void setStalled(boolean value) {
		this.stalled = value;
	}

	public void setAddressStatus(AddressStatus status) {
		this.addressStatus = status;
	}

	public void recordPushPullSuccess(long nanoTime) {
		this.lastPushPullNanoTime = nanoTime;
	}

	/**
	 * Returns the drop reasons of all layers. Reasons that have the same name share a
	 * counter, so only one of them is listed.
	 */
	public static List<DropReason> dropReasons() {
		Map<String, DropReason> reasons = new LinkedHashMap<>();
		Stream.<DropReason[]>of(WireDrop.values(), TransportDrop.values(), GossipDrop.values())
			.flatMap(Arrays::stream)
			.forEach((reason) -> reasons.putIfAbsent(reason.name(), reason));
		return List.copyOf(reasons.values());
	}

	private static void add(AtomicLongArray array, int index, long amount) {
		// Only the event loop writes to these arrays, so the update need not be atomic.
		array.setRelease(index, array.getPlain(index) + amount);
	}

	/** The broadcast queues. Their names appear in a meter tag and in an endpoint. */
	public enum QueueKind {

		/** Alive, suspect and dead messages. */
		MEMBERSHIP,
		/** Serf's join and leave intents. */
		INTENT,
		/** Serf's user events, including those that are throttled. */
		EVENT,
		/** Serf's queries. */
		QUERY,
		/** The messages of optional modules on reliable topics, such as remote events. */
		TOPIC,
		/** The application's broadcasts through the memberlist API. */
		APPLICATION

	}

	/** The direction of traffic. */
	public enum Direction {

		IN, OUT

	}

	/** The outcome of a probe. */
	public enum ProbeOutcome {

		/** Direct ack in time. */
		DIRECT,
		/** Ack after the direct timeout, or through an indirect probe. */
		INDIRECT,
		/** Answered over TCP only, which means that UDP does not work between the two. */
		TCP,
		/** No answer. The member is suspected, unless the fault appears to be local. */
		FAILED,
		/**
		 * No answer, but the probe is ignored, because the local member was paused
		 * meanwhile or the probed name has moved to another address.
		 */
		VOID

	}

	/** The start or outcome of a suspicion. */
	public enum SuspicionOutcome {

		STARTED,
		/** The suspected member refuted. */
		REFUTED,
		/**
		 * No refutation arrived in time, so the local member declared the suspect failed.
		 */
		EXPIRED,
		/** The suspect was declared failed, or left, before the suspicion expired. */
		OVERTAKEN

	}

	/** Counters without a dimension. */
	public enum Counter {

		/**
		 * Broadcasts other than membership updates that were dropped because their queue
		 * was full or a delegate supplied one that is too large.
		 */
		BROADCASTS_DROPPED,
		/**
		 * Suspect, dead and conflicting alive messages about the local member that it
		 * refuted.
		 */
		REFUTATIONS,
		/** Pauses of the event loop. */
		STALLS,
		/** Suspicions suppressed or extended because the local member was unhealthy. */
		ACCUSATIONS_SUPPRESSED,
		/** Push/pull exchanges started by this member that succeeded. */
		PUSH_PULLS,
		/** Push/pull exchanges started by this member that failed. */
		PUSH_PULLS_FAILED,
		/** Attempts to reach seeds and lost members in the background. */
		REJOIN_ATTEMPTS,
		/** Calls of seed providers that have failed or timed out. */
		SEED_PROVIDER_FAILURES,
		/** Claims of a known member's name by another address. */
		NAME_CONFLICTS

	}

}
