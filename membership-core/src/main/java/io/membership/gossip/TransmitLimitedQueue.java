package io.membership.gossip;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.IntSupplier;

import io.membership.Internal;
import io.membership.gossip.internal.rules.Formulas;
import io.membership.gossip.internal.send.BroadcastTiers;
import io.membership.gossip.internal.send.QueuedBroadcast;
import io.membership.internal.runtime.Guarded;
import org.jspecify.annotations.Nullable;

/**
 * A queue of broadcasts, each of which goes into a limited number of packets that grows
 * with the logarithm of the size of the cluster.
 * <p>
 * {@link Memberlist#broadcast} uses such a queue. To inspect or prune the queue, an
 * application can create its own and register it as a delegate: {@code
 * Delegates.none().withBroadcasts(queue::take)}.
 * <p>
 * The order is memberlist's: least transmitted first, then longest, then newest. A packet
 * is filled tier by tier, always taking the largest broadcast that still fits. So a new
 * broadcast always goes first, and packets are well filled.
 * <p>
 * A broadcast can replace queued ones; see {@link Broadcast}. The queue is bounded: when
 * it is full, it drops the most transmitted, shortest, oldest one. Thread-safe; the queue
 * calls {@link Broadcast#finished} on the thread whose call removed the broadcast.
 *
 * @since 0.1.0
 */
public final class TransmitLimitedQueue {

	private final IntSupplier members;

	private final int retransmitMultiplier;

	private final IntSupplier capacity;

	private final Executor callbacks;

	private final Guarded<BroadcastTiers> tiers;

	/** Read for every packet, so it is kept outside the lock. */
	private volatile int size;

	/**
	 * Creates an empty queue.
	 * @param members returns the size of the cluster, usually {@code () ->
	 * memberlist.gossipMembers().size()}
	 * @param retransmitMultiplier a broadcast goes into multiplier * ceil(log10(n + 1))
	 * packets of this member in a cluster of n; 4 is memberlist's value for a local
	 * network
	 * @param capacity maximum number of queued broadcasts
	 * @throws IllegalArgumentException if a number is not positive
	 */
	public TransmitLimitedQueue(IntSupplier members, int retransmitMultiplier, int capacity) {
		this(members, positive("retransmitMultiplier", retransmitMultiplier), constant(positive("capacity", capacity)),
				Long.MAX_VALUE, Runnable::run);
	}

	/**
	 * Creates an empty queue.
	 * @param members returns the size of the cluster
	 * @param retransmitMultiplier factor for how often a broadcast is transmitted
	 * @param capacity returns the maximum number of queued broadcasts
	 * @param maxBytes their memory limit
	 * @param callbacks runs the callbacks of removed broadcasts
	 */
	@Internal
	public TransmitLimitedQueue(IntSupplier members, int retransmitMultiplier, IntSupplier capacity, long maxBytes,
			Executor callbacks) {
		this(members, retransmitMultiplier, capacity, maxBytes, callbacks, false);
	}

	private TransmitLimitedQueue(IntSupplier members, int retransmitMultiplier, IntSupplier capacity, long maxBytes,
			Executor callbacks, boolean oldestFirst) {
		this.members = members;
		this.retransmitMultiplier = retransmitMultiplier;
		this.capacity = capacity;
		this.callbacks = callbacks;
		this.tiers = new Guarded<>(new BroadcastTiers(oldestFirst, maxBytes));
	}

	/**
	 * Creates a queue that is ordered by age: the oldest of the least transmitted
	 * broadcasts goes first, and each packet carries its broadcasts in the order in which
	 * they were queued.
	 */
	@Internal
	public static TransmitLimitedQueue oldestFirst(IntSupplier members, int retransmitMultiplier, IntSupplier capacity,
			long maxBytes) {
		return new TransmitLimitedQueue(members, retransmitMultiplier, capacity, maxBytes, Runnable::run, true);
	}

	/**
	 * Queues a broadcast, which replaces those that it invalidates.
	 * @param broadcast the broadcast
	 */
	public void queue(Broadcast broadcast) {
		queue(broadcast.message().clone(), broadcast);
	}

	/** Queues the encoded message of a broadcast. */
	@Internal
	public void queue(byte[] encoded, Broadcast broadcast) {
		QueuedBroadcast item = QueuedBroadcast.of(encoded, broadcast);
		if (item.custom == null) {
			add(item);
			return;
		}
		int max = this.capacity.getAsInt();
		List<QueuedBroadcast> invalid = new ArrayList<>();
		long compared = 0;
		while (true) {
			long from = compared;
			// invalidates() may be slow, so it is called outside the lock
			List<QueuedBroadcast> others = change((queued) -> queued.addAfterComparing(item, invalid, from, max));
			if (others.isEmpty()) {
				return;
			}
			for (QueuedBroadcast other : others) {
				compared = other.id + 1;
				if (other.custom != null && broadcast.invalidates(other.custom)) {
					invalid.add(other);
				}
			}
		}
	}

	/**
	 * Queues an encoded message, which replaces one of the same name.
	 * @param encoded the message
	 * @param name its name, or {@code null} for a unique one
	 * @param finished called once when it leaves the queue for any reason
	 */
	public void queue(byte[] encoded, @Nullable String name, @Nullable Runnable finished) {
		add(new QueuedBroadcast(encoded, name, null, finished));
	}

	/** Removes the expired broadcasts, and returns whether any broadcasts are left. */
	@Internal
	public boolean expire() {
		return change(BroadcastTiers::expire);
	}

	/** Removes all broadcasts, which do not count as dropped. */
	@Internal
	public void clear() {
		change(BroadcastTiers::clear);
	}

	/**
	 * Takes the broadcasts for one packet. Each call counts as one transmission of the
	 * returned broadcasts.
	 * @param overhead bytes that each message costs in addition
	 * @param limit bytes that are free in the packet
	 * @return the messages; empty if none fits
	 */
	public List<byte[]> take(int overhead, int limit) {
		return take(overhead, limit, true);
	}

	/** Takes the broadcasts for one packet, which may not count as a transmission. */
	@Internal
	public List<byte[]> take(int overhead, int limit, boolean counts) {
		int transmits = counts ? Formulas.retransmitLimit(this.retransmitMultiplier, this.members.getAsInt())
				: BroadcastTiers.UNCOUNTED;
		return change((queued) -> queued.take(overhead, limit, transmits));
	}

	/**
	 * Drops the most transmitted, shortest, oldest broadcasts until no more than a number
	 * are left.
	 * @param max how many are kept; 0 empties the queue
	 */
	public void prune(int max) {
		change((queued) -> {
			queued.prune(max);
			return max;
		});
	}

	/**
	 * Returns the number of queued broadcasts.
	 * @return the number
	 */
	public int size() {
		return this.size;
	}

	/**
	 * Returns how many broadcasts were dropped because the queue was full or pruned.
	 * @return the number since the queue was created
	 */
	public long dropped() {
		return this.tiers.with(BroadcastTiers::dropped);
	}

	/** Returns the length of the first message; 0 if there is none. */
	@Internal
	public int firstLength() {
		return this.tiers.with(BroadcastTiers::firstLength);
	}

	@Internal
	public long bytes() {
		return this.tiers.with(BroadcastTiers::bytes);
	}

	@Internal
	public long memory() {
		return this.tiers.with(BroadcastTiers::memory);
	}

	/** Returns whether more than half of the capacity or the memory is in use. */
	@Internal
	public boolean isHalfFull() {
		int max = this.capacity.getAsInt();
		return this.tiers.with((queued) -> queued.isHalfFull(max));
	}

	@Internal
	public long transmitted() {
		return this.tiers.with(BroadcastTiers::transmitted);
	}

	/** Modifies the queue, then runs the callbacks of the removed broadcasts. */
	private <R> R change(Function<BroadcastTiers, R> change) {
		List<Runnable> finished = new ArrayList<>(0);
		R result = this.tiers.with((queued) -> {
			R changed = change.apply(queued);
			this.size = queued.size();
			finished.addAll(queued.takeFinished());
			return changed;
		});
		finished.forEach(this.callbacks::execute);
		return result;
	}

	private static IntSupplier constant(int value) {
		return () -> value;
	}

	private static int positive(String name, int value) {
		if (value < 1) {
			throw new IllegalArgumentException(name + " must be at least 1, but is " + value);
		}
		return value;
	}

	/** Queues an item, which replaces one of the same name. */
	@Internal
	public void add(QueuedBroadcast item) {
		int max = this.capacity.getAsInt();
		change((queued) -> {
			queued.add(item, max);
			return true;
		});
	}

}
