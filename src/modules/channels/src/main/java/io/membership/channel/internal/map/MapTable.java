package io.membership.channel.internal.map;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import io.membership.internal.spi.ByteWriter;
import org.jspecify.annotations.Nullable;

/**
 * Stores the latest version of each key of a map. A value that is removed or expires
 * becomes a tombstone, which is collected after the retention time, or earlier if the
 * {@link MapMemory} needs room. The timestamp up to which tombstones have been dropped is
 * the <em>horizon</em>. All members must drop the same ones, or their digests would never
 * agree, so the horizon is replicated as the tombstone of a reserved key.
 * <p>
 * Thread-safe. Lookups take no lock, and neither the event loop nor application code runs
 * under it.
 */
final class MapTable {

	/** Has noncharacters and random digits, so that no application has used it. */
	static final String HORIZON_KEY = "\0\uFFFFhorizon.5f0c9a7e41d3b862";

	private static final long NO_HORIZON = -1;

	/**
	 * How long a tombstone behind the horizon stays if it has replaced a value. Copies of
	 * that value may be in transit, or expire slightly later, and would bring it back.
	 */
	private static final long GRACE_MILLIS = 60_000;

	/** Keeps each write from sorting the tombstones while they are too recent to drop. */
	private static final long SPARE_MILLIS = 5_000;

	private final Map<String, MapEntry> entries = new ConcurrentHashMap<>();

	private final NavigableSet<MapEntry> byDeadline = new TreeSet<>(
			Comparator.comparingLong(MapEntry::deadline).thenComparing(MapEntry::key));

	private final Buckets buckets = new Buckets();

	private final String name;

	private final MapClock clock;

	private final long retentionMillis;

	private final MapMemory memory;

	private final MapEvents<?> events;

	private volatile int valueCount;

	private volatile long valueBytes;

	private volatile long tombstoneBytes;

	/** No entry is due earlier. */
	private volatile long nextDeadline = MapEntry.NEVER;

	private long horizon = NO_HORIZON;

	private long sparedUntilMillis;

	private boolean discarded;

	private volatile Consumer<MapEntry> tombstoneListener = (tombstone) -> {
	};

	MapTable(String name, MapClock clock, long retentionMillis, MapMemory memory, MapEvents<?> events) {
		this.name = name;
		this.clock = clock;
		this.retentionMillis = retentionMillis;
		this.memory = memory;
		this.events = events;
	}

	/** Reports the tombstone of each expiry and of each own horizon, under the lock. */
	void onTombstone(Consumer<MapEntry> listener) {
		this.tombstoneListener = listener;
	}

	String name() {
		return this.name;
	}

	long retentionMillis() {
		return this.retentionMillis;
	}

	/** Returns the entry of a key if it {@linkplain #hasValue has a value}. */
	@Nullable MapEntry get(Object key) {
		MapEntry entry = this.entries.get(key);
		return (entry != null && hasValue(entry)) ? entry : null;
	}

	boolean hasValue(MapEntry entry) {
		return entry.deadline() == MapEntry.NEVER || (!entry.isTombstone() && entry.deadline() > this.clock.millis());
	}

	Collection<MapEntry> entries() {
		return this.entries.values();
	}

	int size() {
		if (isExpiryDue()) {
			expire();
		}
		return this.valueCount;
	}

	long valueBytes() {
		return this.valueBytes;
	}

	long tombstoneBytes() {
		return this.tombstoneBytes;
	}

	/**
	 * Stores a local write under a new version.
	 * @return the entry with that version
	 * @throws IllegalStateException if it is a value, and the maps are full
	 */
	MapEntry put(MapEntry entry) {
		this.memory.makeRoom();
		synchronized (this) {
			expire();
			MapEntry current = this.entries.get(entry.key());
			requireRoom(current, entry);
			// The clock may not have followed the version that this write replaces.
			long replaced = Math.max(this.horizon, (current != null) ? current.timestamp() : 0);
			MapEntry versioned = entry.withTimestamp(Math.max(this.clock.nextTimestamp(), replaced + 1));
			this.clock.observe(versioned.timestamp());
			replace(current, versioned, true);
			return versioned;
		}
	}

	MapEntry remove(String key, int writer) {
		return put(MapEntry.tombstone(key, 0, writer, this.clock.millis() + this.retentionMillis));
	}

	/**
	 * Stores a loaded entry unless the key has a later version, and returns whether. It
	 * drops no tombstone, which may have to hide one of the next loaded entries.
	 */
	synchronized boolean load(MapEntry entry) {
		MapEntry current = this.entries.get(entry.key());
		if (!entry.supersedes(current)) {
			return false;
		}
		requireRoom(current, entry);
		replace(current, entry, false);
		return true;
	}

	/** Returns whether the entry of a peer is worth decoding. */
	boolean isNew(MapEntry entry) {
		// A horizon in the future would drop each new tombstone.
		return entry.supersedes(this.entries.get(entry.key())) && (!entry.key().equals(HORIZON_KEY)
				|| (entry.isTombstone() && !this.clock.isFarAhead(entry.timestamp())));
	}

	/** Stores the entries of a peer, and returns how many have found no room. */
	int merge(List<MapEntry> received) {
		int overflows = 0;
		synchronized (this) {
			expire();
			for (MapEntry entry : received) {
				overflows += tryMerge(entry) ? 0 : 1;
			}
		}
		this.memory.makeRoom();
		return overflows;
	}

	private boolean tryMerge(MapEntry entry) {
		MapEntry current = this.entries.get(entry.key());
		if (!entry.supersedes(current)) {
			return true;
		}
		if (entry.isUndecodable()) {
			entry.setUndecodable(current);
		}
		if (!fits(current, entry, false)) {
			return false;
		}
		replace(current, entry, false);
		return true;
	}

	private boolean fits(@Nullable MapEntry current, MapEntry entry, boolean local) {
		long freed = (current != null && !current.isTombstone()) ? current.weight() : 0;
		return entry.isTombstone() || this.memory.fits(entry.weight() - freed, local);
	}

	private void requireRoom(@Nullable MapEntry current, MapEntry entry) {
		if (!fits(current, entry, true)) {
			throw new IllegalStateException("Map '" + this.name + "' is full: its " + this.valueCount + " values take "
					+ this.valueBytes + " bytes. Those of all maps take " + this.memory.valueBytes() + " of "
					+ this.memory.limit() + " bytes, which is half of membership.limits.memory. Raise that "
					+ "property or the heap on all members, or store less.");
		}
	}

	/** Returns the memory of a map that nobody uses any longer, and stores no more. */
	synchronized void discard() {
		entries().forEach(this::delete);
		this.discarded = true;
	}

	boolean isExpiryDue() {
		long deadline = this.nextDeadline;
		return deadline != MapEntry.NEVER && deadline <= this.clock.millis();
	}

	/** Turns expired values into tombstones, and collects old tombstones. */
	synchronized void expire() {
		if (this.horizon != NO_HORIZON && this.clock.isFarAhead(this.horizon)) {
			// This member's clock has been set back.
			delete(Objects.requireNonNull(this.entries.get(HORIZON_KEY)));
		}
		if (!isExpiryDue()) {
			return;
		}
		long now = this.clock.millis();
		while (!this.byDeadline.isEmpty() && this.byDeadline.first().deadline() <= now) {
			MapEntry due = this.byDeadline.first();
			if (due.isTombstone()) {
				delete(due);
			}
			else {
				MapEntry tombstone = due.toTombstone(due.deadline() + this.retentionMillis);
				replace(due, tombstone, false);
				this.tombstoneListener.accept(tombstone);
			}
		}
		this.nextDeadline = this.byDeadline.isEmpty() ? MapEntry.NEVER : this.byDeadline.first().deadline();
	}

	/**
	 * Drops the oldest quarter of the tombstones, and returns whether it did.
	 * @param spareRecent whether to keep them if a peer that has paused may lack some
	 */
	synchronized boolean dropOldestTombstones(boolean spareRecent) {
		if (spareRecent && this.clock.millis() < this.sparedUntilMillis) {
			return false;
		}
		long[] timestamps = this.byDeadline.stream()
			.filter(MapTable::isDroppable)
			.mapToLong(MapEntry::timestamp)
			.sorted()
			.toArray();
		if (timestamps.length == 0) {
			return false;
		}
		long newest = timestamps[(timestamps.length - 1) / 4];
		if (spareRecent && this.clock.isRecent(newest)) {
			this.sparedUntilMillis = this.clock.millis() + SPARE_MILLIS;
			return false;
		}
		// Tombstones from a clock that is ahead must go too, but only on this member.
		long shared = Math.min(newest, this.clock.nextTimestamp() - 1);
		if (shared > this.horizon) {
			MapEntry mark = MapEntry.tombstone(HORIZON_KEY, shared, 0, this.clock.millis() + this.retentionMillis);
			replace(this.entries.get(HORIZON_KEY), mark, false);
			this.tombstoneListener.accept(mark);
		}
		dropTombstones(newest);
		return true;
	}

	private void dropTombstones(long newest) {
		this.byDeadline.stream()
			.filter((entry) -> isDroppable(entry) && entry.timestamp() <= newest)
			.toList()
			.forEach(this::delete);
	}

	private static boolean isDroppable(MapEntry entry) {
		return entry.isTombstone() && !isHorizon(entry);
	}

	private static boolean isHorizon(MapEntry entry) {
		return entry.key().equals(HORIZON_KEY);
	}

	private void replace(@Nullable MapEntry current, MapEntry entry, boolean local) {
		boolean behindHorizon = entry.isTombstone() && entry.timestamp() <= this.horizon;
		if (this.discarded || (behindHorizon && (current == null || current.isTombstone()))) {
			return;
		}
		MapEntry stored = behindHorizon
				? entry.toTombstone(Math.min(entry.deadline(), this.clock.millis() + GRACE_MILLIS)) : entry;
		long keyHash = MapEntry.hash(entry.key());
		this.entries.put(entry.key(), stored);
		if (current != null) {
			unlink(current, keyHash);
		}
		link(stored, keyHash);
		this.events.onChange(current, stored, local);
		if (isHorizon(entry)) {
			this.horizon = entry.timestamp();
			dropTombstones(this.horizon);
		}
	}

	private void delete(MapEntry entry) {
		this.entries.remove(entry.key());
		unlink(entry, MapEntry.hash(entry.key()));
		if (isHorizon(entry)) {
			this.horizon = NO_HORIZON;
		}
	}

	private void link(MapEntry entry, long keyHash) {
		this.buckets.add(entry, keyHash);
		account(entry, 1);
		if (entry.deadline() != MapEntry.NEVER) {
			this.byDeadline.add(entry);
			if (entry.deadline() < this.nextDeadline) {
				this.nextDeadline = entry.deadline();
			}
		}
	}

	private void unlink(MapEntry entry, long keyHash) {
		this.buckets.remove(entry, keyHash);
		account(entry, -1);
		if (entry.deadline() != MapEntry.NEVER) {
			this.byDeadline.remove(entry);
		}
	}

	@SuppressWarnings("NonAtomicVolatileUpdate") // Only written under the lock.
	private void account(MapEntry entry, int sign) {
		long bytes = sign * entry.weight();
		this.memory.account(entry, sign);
		if (entry.isTombstone()) {
			this.tombstoneBytes += bytes;
		}
		else {
			this.valueBytes += bytes;
			this.valueCount += sign;
		}
	}

	synchronized void writeDigest(ByteWriter out) {
		expire();
		this.buckets.write(out);
	}

	/** Locks for one bucket only, so that a page does not hold up the writers. */
	synchronized void collect(int bucket, Buckets remote, List<MapEntry> page) {
		this.buckets.collect(bucket, remote, page);
	}

}
