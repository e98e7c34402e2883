package io.membership.channel.internal.map;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory that all maps of a member share. Only values count against the limit.
 * Tombstones use what the values leave, but may always take a quarter of the limit.
 * Recent ones may take as much as the limit, so that replacing all values drops none.
 * Thread-safe.
 */
final class MapMemory {

	/** Leaves room for members that have written concurrently, each up to the limit. */
	private static final int REMOTE_LIMIT_FACTOR = 4;

	/** Measured with a deadline and an event that waits, as during a startup. */
	private static final int HEAP_BYTES_PER_VALUE = 320;

	private final List<MapTable> tables = new CopyOnWriteArrayList<>();

	private final AtomicLong valueBytes = new AtomicLong();

	private final AtomicLong tombstoneBytes = new AtomicLong();

	private final AtomicLong valueCount = new AtomicLong();

	private final long heapBytes;

	private volatile long limit;

	MapMemory(long heapBytes) {
		this.heapBytes = heapBytes;
	}

	long limit() {
		return this.limit;
	}

	void setLimit(long limit) {
		this.limit = limit;
	}

	long valueBytes() {
		return this.valueBytes.get();
	}

	/**
	 * Returns whether even objects of many times their weight leave room. They then need
	 * no soft reference, which slows down reads.
	 */
	boolean isAlmostEmpty() {
		return valueBytes() < this.limit / 16;
	}

	void add(MapTable table) {
		this.tables.add(table);
	}

	synchronized void remove(MapTable table) {
		this.tables.remove(table);
	}

	/** Adds an entry with the sign 1, and removes it with -1. */
	void account(MapEntry entry, int sign) {
		if (entry.isTombstone()) {
			this.tombstoneBytes.addAndGet(sign * entry.weight());
		}
		else {
			this.valueBytes.addAndGet(sign * entry.weight());
			this.valueCount.addAndGet(sign);
		}
	}

	/** Returns whether the values may grow by a write of this member or of a peer. */
	boolean fits(long growth, boolean local) {
		long bytes = valueBytes() + growth;
		if (growth <= 0 || bytes <= this.limit) {
			return true;
		}
		// Tiny entries take twice their weight. Four times the default limit of them
		// would be the whole heap.
		long heapUsed = this.valueCount.get() * HEAP_BYTES_PER_VALUE + bytes / MapEntry.MEMORY_PER_BYTE;
		return !local && bytes <= ((heapUsed < this.heapBytes / 5 * 3) ? REMOTE_LIMIT_FACTOR : 2) * this.limit;
	}

	/**
	 * Drops the oldest tombstones of the map that has the most, until the rest fit. The
	 * caller must not hold the lock of a table, because this takes that of another.
	 */
	void makeRoom() {
		if (isCrowded()) {
			synchronized (this) {
				boolean dropped = true;
				while (dropped && isCrowded() && !this.tables.isEmpty()) {
					dropped = Collections.max(this.tables, Comparator.comparingLong(MapTable::tombstoneBytes))
						.dropOldestTombstones(Math.max(this.tombstoneBytes.get(), valueBytes()) <= this.limit);
				}
			}
		}
	}

	private boolean isCrowded() {
		return this.tombstoneBytes.get() > Math.max(this.limit - valueBytes(), this.limit / 4);
	}

}
