package io.membership.gossip.internal.context;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.internal.runtime.BacklogCounter;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.MailboxMetrics;
import io.membership.internal.runtime.MemoryBudget;
import io.membership.internal.wire.MessageType;

/** Records the measurements that applications read through {@link MemberlistMetrics}. */
public final class GossipCounters implements MemberlistMetrics {

	private final AtomicLongArray counters = new AtomicLongArray(Counter.values().length);

	private final AtomicLongArray probes = new AtomicLongArray(ProbeOutcome.values().length);

	private final AtomicLongArray suspicions = new AtomicLongArray(SuspicionOutcome.values().length);

	private final Map<String, AtomicLong> drops = new ConcurrentHashMap<>();

	private final AtomicLongArray messagesIn = new AtomicLongArray(MessageType.values().length);

	private final AtomicLongArray bytesByDirection = new AtomicLongArray(2);

	private final List<Runnable> newDropReasonActions = new CopyOnWriteArrayList<>();

	private final MailboxMetrics listenerMetrics;

	private volatile int healthScore;

	private volatile int queueDepth;

	private volatile long queueBytes;

	private volatile BacklogCounter backlog = new BacklogCounter();

	private volatile long maxStallNanos;

	private volatile long lastStallNanos;

	private final AtomicLong totalStallNanos = new AtomicLong();

	private volatile long heartbeatNanoTime;

	private volatile long lastPushPullNanoTime;

	private volatile boolean stalled;

	private volatile boolean addressLost;

	private volatile boolean unreachable;

	private volatile MemoryBudget memoryBudget = new MemoryBudget(0);

	public GossipCounters(long nanoTime, MailboxMetrics listenerMetrics) {
		this.listenerMetrics = listenerMetrics;
		resetForNewRun(nanoTime);
	}

	@Override
	public long count(Counter counter) {
		return this.counters.get(counter.ordinal());
	}

	@Override
	public long probes(ProbeOutcome outcome) {
		return this.probes.get(outcome.ordinal());
	}

	@Override
	public long suspicions(SuspicionOutcome outcome) {
		return this.suspicions.get(outcome.ordinal());
	}

	@Override
	public long drops(DropReason reason) {
		AtomicLong count = this.drops.get(reason.name());
		long counted = (count != null) ? count.get() : 0;
		return (reason == GossipDrop.APPLICATION_QUEUE_FULL) ? counted + this.listenerMetrics.dropped() : counted;
	}

	@Override
	public void onNewDropReason(Runnable action) {
		this.newDropReasonActions.add(action);
	}

	@Override
	public long messagesReceived(MessageType type) {
		return this.messagesIn.get(type.ordinal());
	}

	@Override
	public long bytes(Direction direction) {
		return this.bytesByDirection.get(direction.ordinal());
	}

	@Override
	public int healthScore() {
		return this.healthScore;
	}

	@Override
	public int broadcastQueueDepth() {
		return this.queueDepth + this.backlog.depth();
	}

	@Override
	public long broadcastQueueBytes() {
		return this.queueBytes + this.backlog.bytes();
	}

	@Override
	public MailboxMetrics listenerMetrics() {
		return this.listenerMetrics;
	}

	@Override
	public long maxStallNanos() {
		return this.maxStallNanos;
	}

	@Override
	public long lastStallNanos() {
		return this.lastStallNanos;
	}

	@Override
	public long totalStallNanos() {
		return this.totalStallNanos.get();
	}

	@Override
	public boolean isStalled() {
		return this.stalled;
	}

	@Override
	public boolean isAddressLost() {
		return this.addressLost;
	}

	@Override
	public boolean isUnreachable() {
		return this.unreachable;
	}

	@Override
	public long heartbeatNanoTime() {
		return this.heartbeatNanoTime;
	}

	@Override
	public long lastPushPullNanoTime() {
		return this.lastPushPullNanoTime;
	}

	@Override
	public long memoryUsed() {
		return this.memoryBudget.used();
	}

	@Override
	public long memoryLimit() {
		return this.memoryBudget.limit();
	}

	public void setMemoryBudget(MemoryBudget budget) {
		this.memoryBudget = budget;
	}

	public void increment(Counter counter) {
		// also from the threads that run delegates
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

	@Override
	public void increment(DropReason reason) {
		// also from transport threads
		if (this.drops.computeIfAbsent(reason.name(), (name) -> new AtomicLong()).incrementAndGet() == 1) {
			this.newDropReasonActions.forEach(Runnable::run);
		}
	}

	public void countReceivedMessage(MessageType type) {
		add(this.messagesIn, type.ordinal(), 1);
	}

	public void addPacketBytes(Direction direction, int bytes) {
		add(this.bytesByDirection, direction.ordinal(), bytes);
	}

	public void addStreamBytes(Direction direction, int bytes) {
		add(this.bytesByDirection, direction.ordinal(), bytes);
	}

	public void setHealthScore(int value) {
		this.healthScore = value;
	}

	/** Returns the backlog of the current run. */
	public BacklogCounter backlog() {
		return this.backlog;
	}

	public void setBroadcastQueueSize(int depth, long bytes) {
		this.queueDepth = depth;
		this.queueBytes = bytes;
	}

	/** Called on every start of the member; counters are not reset. */
	public void resetForNewRun(long nanoTime) {
		this.heartbeatNanoTime = nanoTime;
		this.lastPushPullNanoTime = nanoTime;
		this.backlog = new BacklogCounter();
		this.stalled = false;
		this.addressLost = false;
		this.unreachable = false;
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

	public void setAddressLost(boolean value) {
		this.addressLost = value;
	}

	public void setUnreachable(boolean value) {
		this.unreachable = value;
	}

	public void recordPushPullSuccess(long nanoTime) {
		this.lastPushPullNanoTime = nanoTime;
	}

	private static void add(AtomicLongArray array, int index, long amount) {
		// one writer, so no atomic read-modify-write is needed
		array.setRelease(index, array.getPlain(index) + amount);
	}

}
