package io.membership.channel.internal.map;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory that all maps of a member share. Only values count against the limit.
 * Tombstones use what the values leave, but may always take a quarter of the limit.
 * Thread-safe.
 */
final class MapMemory {

	/** Leaves room for members that have written concurrently, each up to the limit. */
	private static final int REMOTE_LIMIT_FACTOR = 4;

	private final List<MapTable> tables = new CopyOnWriteArrayList<>();

	private final AtomicLong valueBytes = new AtomicLong();

	private final AtomicLong tombstoneBytes = new AtomicLong();

	private volatile long limit;

	long limit() {
		return this.limit;
	}

	void setLimit(long limit) {
		this.limit = limit;
	}

	long valueBytes() {
		return this.valueBytes.get();
	}

	void add(MapTable table) {
		this.tables.add(table);
	}

	synchronized void remove(MapTable table) {
		this.tables.remove(table);
	}

	void account(boolean tombstone, long bytes) {
		(tombstone ? this.tombstoneBytes : this.valueBytes).addAndGet(bytes);
	}

	/** Returns whether the values may grow by a write of this member or of a peer. */
	boolean fits(long growth, boolean local) {
		return growth <= 0 || valueBytes() + growth <= (local ? 1 : REMOTE_LIMIT_FACTOR) * this.limit;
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
						.dropOldestTombstones();
				}
			}
		}
	}

	private boolean isCrowded() {
		return this.tombstoneBytes.get() > Math.max(this.limit - valueBytes(), this.limit / 4);
	}

}
