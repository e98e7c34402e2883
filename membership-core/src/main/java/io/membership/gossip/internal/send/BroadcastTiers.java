package io.membership.gossip.internal.send;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.membership.gossip.TransmitLimitedQueue;
import org.jspecify.annotations.Nullable;

/**
 * The broadcasts of a {@link TransmitLimitedQueue}, in memberlist's order. Not
 * thread-safe. Runs no application code: {@link #takeFinished} returns the callbacks of
 * removed broadcasts.
 */
public final class BroadcastTiers {

	/** A transmit limit which means that the transmission is not counted. */
	public static final int UNCOUNTED = Integer.MAX_VALUE;

	/** Estimated memory of an item besides its message. */
	private static final int ITEM_BYTES = 250;

	private final boolean oldestFirst;

	private final long maxBytes;

	/** The tiers by their {@link #key}; none is empty. */
	private final TreeMap<Long, BroadcastTier> tiers = new TreeMap<>();

	private final Map<String, QueuedBroadcast> byName = new HashMap<>();

	/** Items with custom invalidation rules, by id. */
	private final TreeMap<Long, QueuedBroadcast> custom = new TreeMap<>();

	private List<Runnable> finished = new ArrayList<>();

	private int size;

	private long nextId;

	private long bytes;

	private long dropped;

	private long transmitted;

	private long transmittedBytes;

	/**
	 * Creates an empty queue.
	 * @param oldestFirst whether items with equal transmit counts are ordered by age
	 * alone
	 * @param maxBytes the memory that the items may take
	 */
	public BroadcastTiers(boolean oldestFirst, long maxBytes) {
		this.oldestFirst = oldestFirst;
		this.maxBytes = maxBytes;
	}

	/** Adds an item, which replaces one of the same name. */
	public void add(QueuedBroadcast item, int maxItems) {
		long number = this.nextId++;
		item.id = this.oldestFirst ? -number : number;
		this.size++;
		this.bytes += item.message.length;
		tier(key(0, item.message.length)).add(item);
		if (item.custom != null) {
			this.custom.put(item.id, item);
		}
		QueuedBroadcast old = (item.name != null) ? this.byName.put(item.name, item) : null;
		if (old != null) {
			finish(old);
		}
		prune(maxItems);
	}

	/**
	 * Adds an item with custom invalidation rules, unless it must first be compared with
	 * more items.
	 * @param item the item
	 * @param invalid the items that it invalidates, as far as they are known
	 * @param compared the first id to compare
	 * @param maxItems number of items that the queue holds
	 * @return the items to compare; the item was added only if there are none
	 */
	public List<QueuedBroadcast> addAfterComparing(QueuedBroadcast item, Collection<QueuedBroadcast> invalid,
			long compared, int maxItems) {
		List<QueuedBroadcast> others = new ArrayList<>(this.custom.tailMap(compared).values());
		if (others.isEmpty()) {
			remove(invalid);
			add(item, maxItems);
		}
		return others;
	}

	/**
	 * Takes the messages for one packet.
	 * @param overhead bytes that each message costs in addition
	 * @param limit bytes that are free in the packet
	 * @param transmitLimit number of packets that an item goes into, or
	 * {@link #UNCOUNTED}
	 * @return the messages
	 */
	public List<byte[]> take(int overhead, int limit, int transmitLimit) {
		if (this.size == 0) {
			return List.of();
		}
		List<QueuedBroadcast> taken = unlinkFitting(overhead, limit);
		if (this.oldestFirst) {
			taken.sort(Comparator.comparingLong((QueuedBroadcast item) -> item.id).reversed());
		}
		List<byte[]> messages = new ArrayList<>(taken.size());
		BroadcastTier next = null;
		for (QueuedBroadcast item : taken) {
			messages.add(item.message);
			item.transmits += (transmitLimit == UNCOUNTED) ? 0 : 1;
			this.transmitted++;
			this.transmittedBytes += item.message.length;
			if (item.transmits >= transmitLimit) {
				finish(item);
				continue;
			}
			long key = key(item.transmits, item.message.length);
			next = (next != null && next.key == key) ? next : tier(key);
			next.add(item);
		}
		return messages;
	}

	/** Takes the items for one packet out of their tiers. */
	private List<QueuedBroadcast> unlinkFitting(int overhead, int limit) {
		List<QueuedBroadcast> taken = new ArrayList<>();
		int free = limit - overhead;
		int transmits = 0;
		while (free > 0) {
			Map.Entry<Long, BroadcastTier> entry = this.tiers.ceilingEntry(key(transmits, free));
			if (entry == null) {
				break;
			}
			BroadcastTier tier = entry.getValue();
			transmits = tier.first().transmits;
			while (!tier.isEmpty() && free > 0 && tier.first().message.length <= free) {
				QueuedBroadcast item = tier.first();
				free -= overhead + item.message.length;
				taken.add(item);
				unlink(item);
			}
			if (this.oldestFirst && !tier.isEmpty()) {
				// a younger item must not overtake the one that does not fit
				break;
			}
		}
		return taken;
	}

	/** Returns the item of a name, if there is one. */
	public List<QueuedBroadcast> named(@Nullable String name) {
		QueuedBroadcast item = this.byName.get(name);
		return (item != null) ? List.of(item) : List.of();
	}

	/** Returns the items with custom invalidation rules. */
	public List<QueuedBroadcast> custom() {
		return List.copyOf(this.custom.values());
	}

	/** Removes the given items if they are still queued. Returns how many are left. */
	public int remove(Collection<QueuedBroadcast> items) {
		for (QueuedBroadcast item : items) {
			if (item.tier != null) {
				finish(item);
			}
		}
		return this.size;
	}

	/** Removes all items. Returns how many there were. */
	public int clear() {
		int before = this.size;
		while (this.size > 0) {
			finish(this.tiers.lastEntry().getValue().last());
		}
		return before;
	}

	/** Drops the most transmitted, shortest, oldest items down to a number. */
	public void prune(int max) {
		while (this.size > max || memory() > this.maxBytes) {
			finish(this.tiers.lastEntry().getValue().last());
			this.dropped++;
		}
	}

	/** Returns the callbacks of the items removed since the last call. */
	public List<Runnable> takeFinished() {
		if (this.finished.isEmpty()) {
			return List.of();
		}
		List<Runnable> taken = this.finished;
		this.finished = new ArrayList<>();
		return taken;
	}

	/** Returns the length of the first message; 0 if there is none. */
	public int firstLength() {
		return (this.size == 0) ? 0 : this.tiers.firstEntry().getValue().first().message.length;
	}

	public int size() {
		return this.size;
	}

	public long bytes() {
		return this.bytes;
	}

	/** Returns the estimated memory that the items take. */
	public long memory() {
		return this.bytes + (long) ITEM_BYTES * this.size;
	}

	public long dropped() {
		return this.dropped;
	}

	public long transmitted() {
		return this.transmitted;
	}

	public long transmittedBytes() {
		return this.transmittedBytes;
	}

	/** Orders the tiers: the least transmitted first, and among those the longest. */
	private long key(int transmits, int length) {
		return ((long) transmits << Integer.SIZE) - (this.oldestFirst ? 0 : length);
	}

	private BroadcastTier tier(long key) {
		return this.tiers.computeIfAbsent(key, BroadcastTier::new);
	}

	private void unlink(QueuedBroadcast item) {
		BroadcastTier tier = item.tier;
		if (tier != null) {
			tier.remove(item);
			if (tier.isEmpty()) {
				this.tiers.remove(tier.key);
			}
		}
	}

	/** Removes an item from the queue. */
	private void finish(QueuedBroadcast item) {
		unlink(item);
		this.size--;
		this.bytes -= item.message.length;
		if (item.finished != null) {
			this.finished.add(item.finished);
		}
		if (item.name != null) {
			this.byName.remove(item.name, item);
		}
		if (item.custom != null) {
			this.custom.remove(item.id);
		}
	}

}
