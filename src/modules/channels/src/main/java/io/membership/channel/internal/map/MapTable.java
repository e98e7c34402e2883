package io.membership.channel.internal.map;

import java.time.Duration;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

import io.membership.channel.internal.PagedState;
import io.membership.channel.internal.SizedState;
import io.membership.internal.spi.ByteReader;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.RateLimit;
import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.WireException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The latest version of each key of a map. A change or a difference is a header and
 * {@linkplain MapEntry entries}, and a digest is a header and {@link Buckets}. The lowest
 * bit of the header is set if the sender knows that the map has been loaded. In a
 * difference, the other bits are the index after its last bucket, and the header is the
 * cursor. In a digest, they are the cursor.
 * <p>
 * Thread-safe. Reads take no lock, and neither the event loop nor application code runs
 * under it.
 */
final class MapTable implements SizedState, PagedState {

	private static final Logger logger = LoggerFactory.getLogger(MapTable.class);

	/** Leaves room for members that have written concurrently, each up to the limit. */
	private static final int REMOTE_LIMIT_FACTOR = 2;

	private static final int MAX_CURSOR = 2 * Buckets.COUNT + 1;

	private final Map<String, MapEntry> entries = new ConcurrentHashMap<>();

	private final NavigableSet<MapEntry> byDeadline = new TreeSet<>(
			Comparator.comparingLong(MapEntry::deadline).thenComparing(MapEntry::key));

	private final Buckets buckets = new Buckets();

	private final AtomicLong undecodableCount = new AtomicLong();

	private final AtomicLong refusedCount = new AtomicLong();

	private final AtomicLong overflowCount = new AtomicLong();

	private final RateLimit decodeWarningLimit = new RateLimit(Duration.ofMinutes(1));

	private final RateLimit refusalWarningLimit = new RateLimit(Duration.ofMinutes(1));

	private final String name;

	private final MapClock clock;

	private final long retentionMillis;

	private final LongSupplier limitBytes;

	/** What all maps of the member use, since they share the limit. */
	private final AtomicLong totalBytes;

	private final Function<byte[], Object> decoder;

	private final MapEvents<?> events;

	private final AtomicLong usedBytes = new AtomicLong();

	private final AtomicLong valueCount = new AtomicLong();

	private volatile long nextDeadline = MapEntry.NEVER;

	private volatile boolean loaded;

	private boolean discarded;

	private volatile Consumer<MapEntry> expiryListener = (tombstone) -> {
	};

	MapTable(String name, MapClock clock, long retentionMillis, LongSupplier limitBytes, AtomicLong totalBytes,
			Function<byte[], Object> decoder, MapEvents<?> events) {
		this.name = name;
		this.clock = clock;
		this.retentionMillis = retentionMillis;
		this.limitBytes = limitBytes;
		this.totalBytes = totalBytes;
		this.decoder = decoder;
		this.events = events;
	}

	/** Reports the tombstone of each value that expires, under the lock. */
	void onExpiry(Consumer<MapEntry> listener) {
		this.expiryListener = listener;
	}

	@Nullable Object get(Object key) {
		MapEntry entry = this.entries.get(key);
		return (entry != null && hasValue(entry)) ? entry.value() : null;
	}

	boolean hasValue(MapEntry entry) {
		return entry.value() != null && (entry.deadline() == MapEntry.NEVER || entry.deadline() > this.clock.millis());
	}

	Collection<MapEntry> entries() {
		return this.entries.values();
	}

	int size() {
		return (int) (isExpiryDue() ? entries().stream().filter(this::hasValue).count() : this.valueCount.get());
	}

	@Override
	public long usedBytes() {
		return this.usedBytes.get();
	}

	long undecodableCount() {
		return this.undecodableCount.get();
	}

	long refusedCount() {
		return this.refusedCount.get();
	}

	@Override
	public long overflowCount() {
		return this.overflowCount.get();
	}

	boolean isLoaded() {
		return this.loaded;
	}

	void markLoaded() {
		this.loaded = true;
	}

	/**
	 * Stores a local write under a new version.
	 * @return the entry with that version
	 * @throws IllegalStateException if the map is full
	 */
	synchronized MapEntry put(MapEntry entry) {
		expire();
		MapEntry current = this.entries.get(entry.key());
		requireRoom(current, entry);
		// The clock does not follow a timestamp that is centuries ahead.
		long timestamp = Math.max(this.clock.nextTimestamp(), (current != null) ? current.timestamp() + 1 : 0);
		this.clock.observe(timestamp);
		MapEntry versioned = entry.withTimestamp(timestamp);
		replace(current, versioned, true);
		return versioned;
	}

	/** Puts a tombstone, which needs room only if the key is unknown. */
	MapEntry remove(String key, int writer) {
		return put(new MapEntry(key, 0, writer, this.clock.millis() + this.retentionMillis, MapEntry.utf8(key).length,
				null, null));
	}

	/** Stores a loaded entry unless the key has a later version, and returns whether. */
	synchronized boolean load(MapEntry entry) {
		MapEntry current = this.entries.get(entry.key());
		if (!entry.supersedes(current)) {
			return false;
		}
		requireRoom(current, entry);
		replace(current, entry, false);
		return true;
	}

	/** Returns the memory of a map that nobody uses any longer. */
	synchronized void discard() {
		this.discarded = true;
		this.totalBytes.addAndGet(-usedBytes());
	}

	private boolean fits(@Nullable MapEntry current, MapEntry entry, int limitFactor) {
		long growth = entry.weight() - ((current != null) ? current.weight() : 0);
		return growth <= 0 || this.totalBytes.get() + growth <= limitFactor * this.limitBytes.getAsLong();
	}

	private void requireRoom(@Nullable MapEntry current, MapEntry entry) {
		if (!fits(current, entry, 1)) {
			throw new IllegalStateException("Map '" + this.name + "' is full: " + this.valueCount + " values and "
					+ (this.entries.size() - this.valueCount.get()) + " removed keys take " + usedBytes()
					+ " bytes. All maps together take " + this.totalBytes + " of " + this.limitBytes.getAsLong()
					+ " bytes, which is half of membership.limits.memory. Raise that "
					+ "property or the heap on all members, or store less. Removed and expired keys count for "
					+ Duration.ofMillis(this.retentionMillis) + " (membership.maps.tombstone-timeout).");
		}
	}

	/** Throws if an entry of another member has found no room. */
	void requireComplete() {
		if (overflowCount() > 0) {
			throw new IllegalStateException("Map '" + this.name + "' is larger than this member can hold, which is "
					+ REMOTE_LIMIT_FACTOR * this.limitBytes.getAsLong() + " bytes for all maps. Give it the "
					+ "same heap and membership.limits.memory as the other members.");
		}
	}

	@Override
	public void merge(byte[] change) {
		ByteReader in = new ByteReader(change, 0);
		long now = this.clock.millis();
		try {
			int header = in.boundedVarint(MAX_CURSOR);
			boolean isDifference = header > 1;
			// A write or a full page is only a part of the sender's map. If the sender
			// crashes before the rest has arrived, the loader must still run.
			boolean complete = in.isAtEnd() || (isDifference && change.length < PAGE_BYTES);
			while (!in.isAtEnd()) {
				MapEntry entry = MapEntry.read(in, now, this.retentionMillis);
				if (!this.clock.observe(entry.timestamp())) {
					refuse("its timestamp is centuries ahead. Check the clocks");
				}
				else if (entry.supersedes(this.entries.get(entry.key())) && !tryMerge(decode(entry))) {
					this.overflowCount.incrementAndGet();
					refuse("the maps are at twice their limit. Raise membership.limits.memory or the heap");
				}
			}
			if (complete && hasLoadedBit(header)) {
				markLoaded();
			}
		}
		catch (WireException ex) {
			refuse(SafeText.of(ex.getMessage()));
		}
	}

	private MapEntry decode(MapEntry entry) {
		byte[] encoded = entry.encoded();
		try {
			return (encoded != null) ? entry.withValue(this.decoder.apply(encoded)) : entry;
		}
		catch (Exception | LinkageError | StackOverflowError ex) {
			this.undecodableCount.incrementAndGet();
			if (this.decodeWarningLimit.tryAcquire(this.clock.nanoTime())) {
				logger.warn(
						"Map {} cannot decode a value, so its key is absent on this member. "
								+ "The value is still passed on to other members: {}",
						this.name, SafeText.describe(ex));
			}
			return entry;
		}
	}

	/** Returns {@code false} if there is no room. */
	private synchronized boolean tryMerge(MapEntry entry) {
		expire();
		MapEntry current = this.entries.get(entry.key());
		if (entry.supersedes(current)) {
			if (!fits(current, entry, REMOTE_LIMIT_FACTOR)) {
				return false;
			}
			replace(current, entry, false);
		}
		return true;
	}

	private void refuse(String reason) {
		this.refusedCount.incrementAndGet();
		if (this.refusalWarningLimit.tryAcquire(this.clock.nanoTime())) {
			logger.warn("Map {} has refused an entry of another member: {}", this.name, reason);
		}
	}

	boolean isExpiryDue() {
		long deadline = this.nextDeadline;
		return deadline != MapEntry.NEVER && deadline <= this.clock.millis();
	}

	/** Turns expired values into tombstones, and collects old tombstones. */
	synchronized void expire() {
		while (isExpiryDue()) {
			MapEntry due = this.byDeadline.first();
			if (due.isTombstone()) {
				this.entries.remove(due.key());
				account(due, MapEntry.hash(due.key()), -1);
			}
			else {
				MapEntry tombstone = due.toTombstone(due.deadline() + this.retentionMillis);
				replace(due, tombstone, false);
				this.expiryListener.accept(tombstone);
			}
		}
	}

	private void replace(@Nullable MapEntry current, MapEntry entry, boolean local) {
		long keyHash = MapEntry.hash(entry.key());
		this.entries.put(entry.key(), entry);
		if (current != null) {
			account(current, keyHash, -1);
		}
		account(entry, keyHash, 1);
		this.events.onChange(current, entry, local);
	}

	private void account(MapEntry entry, long keyHash, int sign) {
		this.buckets.update(entry, keyHash, sign);
		this.usedBytes.addAndGet(sign * entry.weight());
		if (!this.discarded) {
			this.totalBytes.addAndGet(sign * entry.weight());
		}
		if (entry.value() != null) {
			this.valueCount.addAndGet(sign);
		}
		if (entry.deadline() != MapEntry.NEVER) {
			if (sign > 0) {
				this.byDeadline.add(entry);
			}
			else {
				this.byDeadline.remove(entry);
			}
			this.nextDeadline = this.byDeadline.isEmpty() ? MapEntry.NEVER : this.byDeadline.first().deadline();
		}
	}

	@Override
	public synchronized byte[] digest() {
		expire();
		ByteWriter out = header();
		this.buckets.write(out);
		return out.toByteArray();
	}

	@Override
	public synchronized byte @Nullable [] difference(byte[] remoteDigest) {
		expire();
		try {
			ByteReader in = new ByteReader(remoteDigest, 0);
			int remoteHeader = in.boundedVarint(2 * MAX_CURSOR + 1);
			int cursor = remoteHeader >> 1;
			boolean isLoaded = this.loaded;
			// If a loader has finished since the previous page, that page was incomplete.
			int start = (hasLoadedBit(cursor) == isLoaded) ? cursor >> 1 : 0;
			BitSet page = this.buckets.selectPage(Buckets.read(in), start);
			if (page.isEmpty()) {
				return (isLoaded && !hasLoadedBit(remoteHeader)) ? header().toByteArray() : null;
			}
			return encode(header(page.length(), isLoaded),
					(entry) -> page.get(Buckets.indexOf(MapEntry.hash(entry.key()))));
		}
		catch (WireException ex) {
			refuse(SafeText.of(ex.getMessage()));
			return null;
		}
	}

	@Override
	public int cursorAfter(byte[] difference) {
		try {
			return new ByteReader(difference, 0).boundedVarint(MAX_CURSOR);
		}
		catch (WireException ex) {
			return START;
		}
	}

	@Override
	public byte[] withCursor(byte[] digest, int cursor) {
		try {
			ByteReader in = new ByteReader(digest, 0);
			return header(Math.min(cursor, MAX_CURSOR), hasLoadedBit(in.boundedVarint(1))).raw(in.readRemaining())
				.toByteArray();
		}
		catch (WireException ex) {
			return digest;
		}
	}

	@Override
	public synchronized byte[] snapshot() {
		expire();
		return encode(header(), (entry) -> true);
	}

	private byte[] encode(ByteWriter out, Predicate<MapEntry> selected) {
		long now = this.clock.millis();
		entries().stream().filter(selected).forEach((entry) -> entry.write(out, now));
		return out.toByteArray();
	}

	ByteWriter header() {
		return header(0, this.loaded);
	}

	private static ByteWriter header(int position, boolean loaded) {
		return new ByteWriter().varint(2L * position + (loaded ? 1 : 0));
	}

	private static boolean hasLoadedBit(int header) {
		return (header & 1) == 1;
	}

}
