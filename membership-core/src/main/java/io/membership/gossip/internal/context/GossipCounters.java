package io.membership.gossip.internal.context;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.internal.runtime.Backlog;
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

	private final AtomicLongArray bytes = new AtomicLongArray(2);

	private final List<Runnable> newDropReasonActions = new CopyOnWriteArrayList<>();

	private final MailboxMetrics listeners;

	private volatile int healthScore;

	private volatile int queueDepth;

	private volatile long queueBytes;

	private volatile Backlog backlog = new Backlog();

	private volatile long maxStallNanos;

	private volatile long lastStallNanos;

	private final AtomicLong totalStallNanos = new AtomicLong();

	private volatile long heartbeatNanoTime;

	private volatile long lastPushPullNanoTime;

	private volatile boolean stalled;

	private volatile boolean addressLost;

	private volatile boolean unreachable;

	private volatile MemoryBudget memory = new MemoryBudget(0);

	public GossipCounters(long nanoTime, MailboxMetrics listeners) {
		this.listeners = listeners;
		begin(nanoTime);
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
		return (reason == GossipDrop.APPLICATION_QUEUE_FULL) ? counted + this.listeners.dropped() : counted;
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
		return this.bytes.get(direction.ordinal());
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
	public MailboxMetrics listeners() {
		return this.listeners;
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
	public boolean stalled() {
		return this.stalled;
	}

	@Override
	public boolean addressLost() {
		return this.addressLost;
	}

	@Override
	public boolean unreachable() {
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
		return this.memory.used();
	}

	@Override
	public long memoryLimit() {
		return this.memory.limit();
	}

	public void memory(MemoryBudget budget) {
		this.memory = budget;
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

	public void messageReceived(MessageType type) {
		add(this.messagesIn, type.ordinal(), 1);
	}

	public void packet(Direction direction, int bytes) {
		add(this.bytes, direction.ordinal(), bytes);
	}

	public void stream(Direction direction, int bytes) {
		add(this.bytes, direction.ordinal(), bytes);
	}

	public void healthScore(int value) {
		this.healthScore = value;
	}

	/** Returns the backlog of the current run. */
	public Backlog backlog() {
		return this.backlog;
	}

	public void queues(int depth, long bytes) {
		this.queueDepth = depth;
		this.queueBytes = bytes;
	}

	/** Called on every start of the member; counters are not reset. */
	public void begin(long nanoTime) {
		this.heartbeatNanoTime = nanoTime;
		this.lastPushPullNanoTime = nanoTime;
		this.backlog = new Backlog();
		this.stalled = false;
		this.addressLost = false;
		this.unreachable = false;
		this.healthScore = 0;
	}

	public void heartbeat(long nanoTime) {
		this.heartbeatNanoTime = nanoTime;
	}

	public void stall(long nanos) {
		increment(Counter.STALLS);
		this.lastStallNanos = nanos;
		this.totalStallNanos.addAndGet(nanos);
		if (nanos > this.maxStallNanos) {
			this.maxStallNanos = nanos;
		}
	}

	public void stalled(boolean value) {
		this.stalled = value;
	}

	public void addressLost(boolean value) {
		this.addressLost = value;
	}

	public void unreachable(boolean value) {
		this.unreachable = value;
	}

	public void pushPullSucceeded(long nanoTime) {
		this.lastPushPullNanoTime = nanoTime;
	}

	private static void add(AtomicLongArray array, int index, long amount) {
		// one writer, so no atomic read-modify-write is needed
		array.setRelease(index, array.getPlain(index) + amount);
	}

}
