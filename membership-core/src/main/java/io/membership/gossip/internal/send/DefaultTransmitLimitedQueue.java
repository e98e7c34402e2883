package io.membership.gossip.internal.send;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.IntSupplier;

import io.membership.gossip.Broadcast;
import io.membership.gossip.TransmitLimitedQueue;
import io.membership.gossip.internal.rules.Formulas;
import io.membership.internal.runtime.Guarded;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link TransmitLimitedQueue}. */
public final class DefaultTransmitLimitedQueue implements TransmitLimitedQueue {

	private final IntSupplier clusterSize;

	private final int retransmitMultiplier;

	private final IntSupplier capacity;

	private final Executor callbackExecutor;

	private final Guarded<BroadcastTiers> tiers;

	/** Read for every packet, so it is kept outside the lock. */
	private volatile int size;

	private final boolean oldestFirst;

	/**
	 * The cluster size at the latest addition to a queue that is ordered by age, as that
	 * of user events is. A leave right behind an event must not cut its gossip short.
	 */
	private volatile int minClusterSize;

	public DefaultTransmitLimitedQueue(IntSupplier clusterSize, int retransmitMultiplier, int capacity) {
		this(clusterSize, retransmitMultiplier, () -> capacity, Long.MAX_VALUE, Runnable::run);
		if (retransmitMultiplier < 1 || capacity < 1) {
			throw new IllegalArgumentException((retransmitMultiplier < 1)
					? "retransmitMultiplier must be at least 1, but is " + retransmitMultiplier
					: "capacity must be at least 1, but is " + capacity);
		}
	}

	public DefaultTransmitLimitedQueue(IntSupplier clusterSize, int retransmitMultiplier, IntSupplier capacity,
			long maxBytes, Executor callbackExecutor) {
		this(clusterSize, retransmitMultiplier, capacity, maxBytes, callbackExecutor, false);
	}

	private DefaultTransmitLimitedQueue(IntSupplier clusterSize, int retransmitMultiplier, IntSupplier capacity,
			long maxBytes, Executor callbackExecutor, boolean oldestFirst) {
		this.clusterSize = clusterSize;
		this.retransmitMultiplier = retransmitMultiplier;
		this.capacity = capacity;
		this.callbackExecutor = callbackExecutor;
		this.oldestFirst = oldestFirst;
		this.tiers = new Guarded<>(new BroadcastTiers(oldestFirst, maxBytes));
	}

	/**
	 * Creates a queue that is ordered by age: the oldest of the least transmitted
	 * broadcasts goes first, and each packet carries its broadcasts in the order in which
	 * they were queued.
	 */
	public static DefaultTransmitLimitedQueue oldestFirst(IntSupplier members, int retransmitMultiplier,
			IntSupplier capacity, long maxBytes) {
		return new DefaultTransmitLimitedQueue(members, retransmitMultiplier, capacity, maxBytes, Runnable::run, true);
	}

	@Override
	public void queue(Broadcast broadcast) {
		queue(broadcast.message().clone(), broadcast);
	}

	/** Queues the encoded message of a broadcast. */
	public void queue(byte[] encoded, Broadcast broadcast) {
		QueuedBroadcast item = QueuedBroadcast.of(encoded, broadcast);
		if (item.customBroadcast == null) {
			add(item);
			return;
		}
		int max = this.capacity.getAsInt();
		List<QueuedBroadcast> invalid = new ArrayList<>();
		long compared = 0;
		while (true) {
			long from = compared;
			// Broadcast.invalidates is application code and may be slow, so it is called
			// outside the lock. Other threads can queue broadcasts meanwhile, so repeat
			// until none is left to compare.
			List<QueuedBroadcast> others = modifyAndRunCallbacks(
					(queued) -> queued.addOrListInvalidationCandidates(item, invalid, from, max));
			if (others.isEmpty()) {
				return;
			}
			for (QueuedBroadcast other : others) {
				compared = other.id + 1;
				if (other.customBroadcast != null && broadcast.invalidates(other.customBroadcast)) {
					invalid.add(other);
				}
			}
		}
	}

	@Override
	public void queue(byte[] encoded, @Nullable String name, @Nullable Runnable finished) {
		add(new QueuedBroadcast(encoded, name, null, finished));
	}

	public int removeExpiredAndCountRemaining() {
		return modifyAndRunCallbacks(BroadcastTiers::removeExpiredAndCountRemaining);
	}

	@Override
	public List<byte[]> take(int overhead, int limit) {
		return take(overhead, limit, true);
	}

	/**
	 * Takes the broadcasts for one packet. Their transmit counts rise only if {@code
	 * counts} is set.
	 */
	public List<byte[]> take(int overhead, int limit, boolean counts) {
		int members = Math.max(this.minClusterSize, this.clusterSize.getAsInt());
		int transmits = counts ? Formulas.retransmitLimit(this.retransmitMultiplier, members)
				: BroadcastTiers.UNCOUNTED_TRANSMISSION;
		return modifyAndRunCallbacks((queued) -> queued.take(overhead, limit, transmits));
	}

	@Override
	public void prune(int max) {
		modifyAndRunCallbacks((queued) -> {
			queued.prune(max);
			return max;
		});
	}

	@Override
	public int size() {
		return this.size;
	}

	@Override
	public long dropped() {
		return this.tiers.withLock(BroadcastTiers::droppedCount);
	}

	/** Returns the part of {@link #dropped()} that the memory limit has caused. */
	long droppedForMemory() {
		return this.tiers.withLock(BroadcastTiers::droppedForMemoryCount);
	}

	/** Returns the length of the first message; 0 if there is none. */
	public int firstMessageLength() {
		return this.tiers.withLock(BroadcastTiers::firstMessageLength);
	}

	public long messageBytes() {
		return this.tiers.withLock(BroadcastTiers::messageBytes);
	}

	public long estimatedMemoryBytes() {
		return this.tiers.withLock(BroadcastTiers::estimatedMemoryBytes);
	}

	/** Returns the estimated memory divided by its limit. */
	double memoryUsage() {
		return (this.size > 0) ? this.tiers.withLock(BroadcastTiers::memoryUsage) : 0;
	}

	/** Returns whether more than half of the capacity or the memory is in use. */
	public boolean isHalfFull() {
		int max = this.capacity.getAsInt();
		return this.tiers.withLock((queued) -> queued.isHalfFull(max));
	}

	/** Modifies the queue, then runs the callbacks of the removed broadcasts. */
	private <R> R modifyAndRunCallbacks(Function<BroadcastTiers, R> change) {
		List<Runnable> finished = new ArrayList<>(0);
		R result = this.tiers.withLock((queued) -> {
			R changed = change.apply(queued);
			this.size = queued.size();
			finished.addAll(queued.takeFinishedCallbacks());
			return changed;
		});
		finished.forEach(this.callbackExecutor::execute);
		return result;
	}

	/** Queues an item, which replaces one of the same name. */
	public void add(QueuedBroadcast item) {
		this.minClusterSize = this.oldestFirst ? this.clusterSize.getAsInt() : 0;
		int max = this.capacity.getAsInt();
		modifyAndRunCallbacks((queued) -> {
			queued.add(item, max);
			return true;
		});
	}

}
