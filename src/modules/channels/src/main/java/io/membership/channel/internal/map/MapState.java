package io.membership.channel.internal.map;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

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
 * A {@link MapTable} as the state of a channel. A change or a difference is a
 * {@link MapHeader} and {@linkplain MapEntry entries}, and a digest is a header and
 * {@link Buckets}. Entries are encoded and decoded outside the table's lock. Thread-safe.
 */
final class MapState implements SizedState, PagedState {

	private static final Logger logger = LoggerFactory.getLogger(MapState.class);

	/** The encoded size of the entries that are merged while the table is locked once. */
	private static final int BATCH_BYTES = 16 * 1024;

	private final AtomicLong refusedCount = new AtomicLong();

	private final AtomicLong overflowCount = new AtomicLong();

	private final RateLimit warningLimit = new RateLimit(Duration.ofMinutes(1));

	private final MapTable table;

	private final MapValues values;

	private final MapClock clock;

	private volatile boolean loaded;

	MapState(MapTable table, MapValues values, MapClock clock) {
		this.table = table;
		this.values = values;
		this.clock = clock;
	}

	MapTable table() {
		return this.table;
	}

	MapValues values() {
		return this.values;
	}

	@Override
	public long usedBytes() {
		return this.table.valueBytes() + this.table.tombstoneBytes();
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

	/** Begins a change or a digest. */
	ByteWriter header() {
		return new MapHeader(0, this.loaded).writeTo(new ByteWriter());
	}

	@Override
	public void merge(byte[] change) {
		ByteReader in = new ByteReader(change, 0);
		long now = this.clock.millis();
		try {
			MapHeader header = MapHeader.read(in, Buckets.COUNT);
			// A write or a full page is only a part of the sender's map. If the sender
			// crashes before the rest has arrived, the loader must still run.
			boolean complete = in.isAtEnd() || (header.position() > 0 && change.length < PAGE_BYTES);
			while (!in.isAtEnd()) {
				mergeBatch(in, now);
			}
			if (complete && header.loaded()) {
				markLoaded();
			}
		}
		catch (WireException ex) {
			refuse(1, SafeText.of(ex.getMessage()));
		}
	}

	private void mergeBatch(ByteReader in, long now) throws WireException {
		List<MapEntry> batch = new ArrayList<>();
		int end = Math.max(0, in.remaining() - BATCH_BYTES);
		try {
			while (in.remaining() > end) {
				MapEntry entry = MapEntry.read(in, now, this.table.retentionMillis());
				if (!this.clock.observe(entry.timestamp())) {
					refuse(1, "its timestamp is centuries ahead. Check the clocks");
				}
				else if (this.table.isNew(entry)) {
					batch.add(this.values.decodeReceived(entry));
				}
			}
		}
		finally {
			int overflows = batch.isEmpty() ? 0 : this.table.merge(batch);
			if (overflows > 0) {
				this.overflowCount.addAndGet(overflows);
				refuse(overflows, "the maps are far beyond their limit. Raise membership.limits.memory or the heap");
			}
		}
	}

	private void refuse(int count, String reason) {
		this.refusedCount.addAndGet(count);
		if (this.warningLimit.tryAcquire(this.clock.nanoTime())) {
			logger.warn("Map {} has refused an entry of another member: {}", this.table.name(), reason);
		}
	}

	@Override
	public byte[] digest() {
		ByteWriter out = header();
		this.table.writeDigest(out);
		return out.toByteArray();
	}

	@Override
	public byte @Nullable [] difference(byte[] remoteDigest) {
		try {
			ByteReader in = new ByteReader(remoteDigest, 0);
			MapHeader remote = MapHeader.read(in, MapHeader.MAX_CURSOR);
			boolean isLoaded = this.loaded;
			List<MapEntry> page = new ArrayList<>();
			int end = collect(Buckets.read(in), remote.firstBucket(isLoaded), PAGE_BYTES, page);
			return (!page.isEmpty() || (isLoaded && !remote.loaded())) ? encode(new MapHeader(end, isLoaded), page)
					: null;
		}
		catch (WireException ex) {
			refuse(1, SafeText.of(ex.getMessage()));
			return null;
		}
	}

	@Override
	public byte[] snapshot() {
		MapHeader header = new MapHeader(0, this.loaded);
		List<MapEntry> all = new ArrayList<>();
		collect(new Buckets(), 0, Long.MAX_VALUE, all);
		return encode(header, all);
	}

	/**
	 * Collects the buckets that differ, in order. It underestimates their size, so that a
	 * full page is never short.
	 * @return the index after the last of them; 0 if there is none
	 */
	private int collect(Buckets remote, int start, long maxBytes, List<MapEntry> page) {
		this.table.expire();
		long bytes = 0;
		int end = 0;
		int counted = 0;
		for (int index = start; index < Buckets.COUNT && bytes < maxBytes; index++) {
			this.table.collect(index, remote, page);
			while (counted < page.size()) {
				bytes += page.get(counted++).size() + MapEntry.MIN_HEADER_BYTES;
				end = index + 1;
			}
		}
		return end;
	}

	private byte[] encode(MapHeader header, List<MapEntry> entries) {
		long now = this.clock.millis();
		// The exact size saves a copy of the page.
		int size = entries.stream().mapToInt((entry) -> entry.writtenSize(now)).sum();
		ByteWriter out = header.writeTo(new ByteWriter(ByteWriter.varintSize(header.toNumber()) + size));
		entries.forEach((entry) -> entry.write(out, now));
		return out.toByteArray();
	}

	@Override
	public int cursorAfter(byte[] difference) {
		try {
			return MapHeader.read(new ByteReader(difference, 0), Buckets.COUNT).toNumber();
		}
		catch (WireException ex) {
			return START;
		}
	}

	@Override
	public byte[] withCursor(byte[] digest, int cursor) {
		try {
			ByteReader in = new ByteReader(digest, 0);
			MapHeader header = new MapHeader(Math.min(cursor, MapHeader.MAX_CURSOR), MapHeader.read(in, 0).loaded());
			ByteWriter out = header.writeTo(new ByteWriter());
			// No bucket follows the last cursor, so none is compared.
			return ((cursor < MapHeader.MAX_CURSOR) ? out.raw(in.readRemaining()) : out).toByteArray();
		}
		catch (WireException ex) {
			return digest;
		}
	}

}
