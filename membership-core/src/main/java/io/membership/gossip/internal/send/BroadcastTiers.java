package io.membership.gossip.internal.send;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

import io.membership.gossip.TransmitLimitedQueue;
import org.jspecify.annotations.Nullable;

/**
 * The broadcasts of a {@link TransmitLimitedQueue}, in memberlist's order. A tier
 * consists of the broadcasts with the same transmit count. Not thread-safe. Runs no
 * application code: {@link #takeFinishedCallbacks} returns the callbacks of removed
 * broadcasts.
 */
public final class BroadcastTiers {

	/** A transmit limit which means that the transmission is not counted. */
	public static final int UNCOUNTED_TRANSMISSION = Integer.MAX_VALUE;

	/** Estimated memory of an item besides its message. */
	private static final int ITEM_OVERHEAD_BYTES = 250;

	private final boolean oldestFirst;

	private final long maxBytes;

	/** The least transmitted first, then the longest, then the highest id. */
	private final TreeSet<QueuedBroadcast> items;

	private final Map<String, QueuedBroadcast> byName = new HashMap<>();

	/** Items with custom invalidation rules, by id. */
	private final TreeMap<Long, QueuedBroadcast> customItemsById = new TreeMap<>();

	private List<Runnable> finishedCallbacks = new ArrayList<>();

	private long nextId;

	private long messageBytes;

	private long droppedCount;

	/** The part of {@link #droppedCount} that the memory limit has caused. */
	private long droppedForMemoryCount;

	/**
	 * Creates an empty queue.
	 * @param oldestFirst whether items with equal transmit counts are ordered by age
	 * alone
	 * @param maxBytes the memory that the items may take
	 */
	public BroadcastTiers(boolean oldestFirst, long maxBytes) {
		this.oldestFirst = oldestFirst;
		this.maxBytes = maxBytes;
		this.items = new TreeSet<>(Comparator.comparingInt((QueuedBroadcast item) -> item.transmits)
			.thenComparingInt((item) -> oldestFirst ? 0 : -item.message.length)
			.thenComparing((one, other) -> Long.compare(other.id, one.id)));
	}

	/** Adds an item, which replaces one of the same name. */
	public void add(QueuedBroadcast item, int maxItems) {
		long number = this.nextId++;
		item.id = this.oldestFirst ? -number : number;

		this.messageBytes += item.message.length;
		this.items.add(item);
		if (item.customBroadcast != null) {
			this.customItemsById.put(item.id, item);
		}
		QueuedBroadcast old = (item.name != null) ? this.byName.put(item.name, item) : null;
		if (old != null) {
			removeAndCollectCallback(old);
		}
		prune(maxItems);
	}

	/**
	 * Adds an item with custom invalidation rules, unless it must first be compared with
	 * more items.
	 * @param invalid the items that it invalidates, as far as they are known
	 * @param compared the lowest ID that the caller has not yet compared the item with
	 * @param maxItems number of items that the queue holds
	 * @return the items to compare; the item was added only if there are none
	 */
	public List<QueuedBroadcast> addOrListInvalidationCandidates(QueuedBroadcast item,
			Collection<QueuedBroadcast> invalid, long compared, int maxItems) {
		List<QueuedBroadcast> others = new ArrayList<>(this.customItemsById.tailMap(compared).values());
		if (others.isEmpty()) {
			removeIfQueued(invalid);
			add(item, maxItems);
		}
		return others;
	}

	/**
	 * Takes the messages for one packet.
	 * @param overhead bytes that each message costs in addition
	 * @param limit bytes that are free in the packet
	 * @param transmitLimit number of packets that an item goes into, or
	 * {@link #UNCOUNTED_TRANSMISSION}
	 */
	public List<byte[]> take(int overhead, int limit, int transmitLimit) {
		if (this.items.size() == 0) {
			return List.of();
		}
		List<QueuedBroadcast> taken = takeFitting(overhead, limit);
		if (this.oldestFirst) {
			taken.sort(Comparator.comparingLong((QueuedBroadcast item) -> item.id).reversed());
		}
		List<byte[]> messages = new ArrayList<>(taken.size());

		for (QueuedBroadcast item : taken) {
			messages.add(item.message);
			item.transmits += (transmitLimit == UNCOUNTED_TRANSMISSION) ? 0 : 1;

			if (item.transmits >= transmitLimit) {
				removeAndCollectCallback(item);
				continue;
			}
			this.items.add(item);
		}
		return messages;
	}

	/**
	 * Removes the items that fit into one packet from {@link #items}, so that the caller
	 * can change their transmit counts, by which that set is sorted.
	 */
	private List<QueuedBroadcast> takeFitting(int overhead, int limit) {
		List<QueuedBroadcast> taken = new ArrayList<>();
		int free = limit - overhead;
		QueuedBroadcast item = this.items.first();
		while (item != null && free > 0) {
			if (item.message.length <= free) {
				free -= overhead + item.message.length;
				taken.add(item);
				this.items.remove(item);
			}
			else if (this.oldestFirst) {
				// Stop here, or a newer item would overtake the one that does not fit.
				break;
			}
			item = nextCandidate(item, free);
		}
		return taken;
	}

	/**
	 * Returns the next item in the order, skipping those of the same tier that are too
	 * long.
	 */
	private @Nullable QueuedBroadcast nextCandidate(QueuedBroadcast item, int free) {
		if (this.oldestFirst || item.message.length <= free || free <= 0) {
			return this.items.higher(item);
		}
		QueuedBroadcast longest = new QueuedBroadcast(new byte[free], null, null, null);
		longest.transmits = item.transmits;
		longest.id = Long.MAX_VALUE;
		return this.items.ceiling(longest);
	}

	private void removeIfQueued(Collection<QueuedBroadcast> obsolete) {
		for (QueuedBroadcast item : obsolete) {
			if (this.items.ceiling(item) == item) {
				removeAndCollectCallback(item);
			}
		}
	}

	public int removeExpiredAndCountRemaining() {
		removeIfQueued(this.items.stream()
			.filter((item) -> item.expiryCheck != null && item.expiryCheck.getAsBoolean())
			.toList());
		return this.items.size();
	}

	/**
	 * Drops the items that would be sent last, until at most {@code max} remain and they
	 * fit into the memory limit.
	 */
	public void prune(int max) {
		while (this.items.size() > max || estimatedMemoryBytes() > this.maxBytes) {
			QueuedBroadcast item = this.items.last();
			// A message that can expire counts as dropped only if it was never sent and
			// has not expired yet.
			if (item.expiryCheck == null || (item.transmits == 0 && !item.expiryCheck.getAsBoolean())) {
				this.droppedCount++;
				this.droppedForMemoryCount += (this.items.size() > max) ? 0 : 1;
			}
			removeAndCollectCallback(item);
		}
	}

	/** Returns the callbacks of the items removed since the last call. */
	public List<Runnable> takeFinishedCallbacks() {
		if (this.finishedCallbacks.isEmpty()) {
			return List.of();
		}
		List<Runnable> taken = this.finishedCallbacks;
		this.finishedCallbacks = new ArrayList<>();
		return taken;
	}

	/** Returns the length of the first message; 0 if there is none. */
	public int firstMessageLength() {
		return (this.items.size() == 0) ? 0 : this.items.first().message.length;
	}

	public int size() {
		return this.items.size();
	}

	public long messageBytes() {
		return this.messageBytes;
	}

	public long estimatedMemoryBytes() {
		return this.messageBytes + (long) ITEM_OVERHEAD_BYTES * this.items.size();
	}

	double memoryUsage() {
		return estimatedMemoryBytes() / (double) this.maxBytes;
	}

	/**
	 * Returns whether the items exceed half of {@code maxItems} or half of the memory.
	 */
	public boolean isHalfFull(int maxItems) {
		return this.items.size() > maxItems / 2 || estimatedMemoryBytes() > this.maxBytes / 2;
	}

	public long droppedCount() {
		return this.droppedCount;
	}

	public long droppedForMemoryCount() {
		return this.droppedForMemoryCount;
	}

	private void removeAndCollectCallback(QueuedBroadcast item) {
		this.items.remove(item);
		this.messageBytes -= item.message.length;
		if (item.onFinished != null) {
			this.finishedCallbacks.add(item.onFinished);
		}
		if (item.name != null) {
			this.byName.remove(item.name, item);
		}
		if (item.customBroadcast != null) {
			this.customItemsById.remove(item.id);
		}
	}

}
