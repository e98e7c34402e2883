package io.membership.channel.internal.map;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;

import io.membership.internal.spi.ByteReader;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.WireException;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a map by ranges of key hashes, so that a page visits only its own. The
 * digest has the number of entries and the sum of their hashes for each bucket that is
 * not empty: <pre>
 * number of empty buckets before it | number of entries | sum, 8 bytes
 * </pre> Only those buckets take memory. Not thread-safe.
 */
final class Buckets {

	private static final int BITS = 12;

	static final int COUNT = 1 << BITS;

	private static final int SHARD_SIZE = 16;

	private final @Nullable Bucket[] @Nullable [] shards = new Bucket[COUNT / SHARD_SIZE][];

	/** Kept until the next change, because an exchange asks for it several times. */
	private byte @Nullable [] digest;

	static int indexOf(long keyHash) {
		return (int) (keyHash >>> (Long.SIZE - BITS));
	}

	void add(MapEntry entry, long keyHash) {
		this.digest = null;
		Bucket bucket = getOrCreate(indexOf(keyHash));
		bucket.sum += entry.versionHash(keyHash, entry.isTombstone());
		bucket.count++;
		entry.next = bucket.first;
		if (bucket.first != null) {
			bucket.first.previous = entry;
		}
		bucket.first = entry;
	}

	void remove(MapEntry entry, long keyHash) {
		this.digest = null;
		int index = indexOf(keyHash);
		Bucket bucket = Objects.requireNonNull(get(index));
		bucket.sum -= entry.versionHash(keyHash, entry.isTombstone());
		if (--bucket.count == 0) {
			shardOf(index)[index % SHARD_SIZE] = null;
		}
		if (entry.next != null) {
			entry.next.previous = entry.previous;
		}
		if (entry.previous != null) {
			entry.previous.next = entry.next;
		}
		else {
			bucket.first = entry.next;
		}
		// An event that waits must not keep the entry's former neighbors alive.
		entry.previous = null;
		entry.next = null;
	}

	/** Adds the entries of a bucket to a page, unless a peer is known to have them. */
	void collect(int index, Buckets remote, List<MapEntry> page) {
		Bucket bucket = get(index);
		Bucket other = remote.get(index);
		if (bucket == null || (other != null && (other.sum == bucket.sum || collectSingle(bucket, other, page)))) {
			return;
		}
		for (MapEntry entry = bucket.first; entry != null; entry = entry.next) {
			page.add(entry);
		}
	}

	/**
	 * Returns whether one new or expired entry explains the difference of the sums, and
	 * adds it if the peer needs it. Under steady writes, copies always differ by what is
	 * in transit, and whole buckets would make that cost grow with the map.
	 */
	private static boolean collectSingle(Bucket bucket, Bucket other, List<MapEntry> page) {
		boolean added = bucket.count - 1 == other.count;
		if (!added && bucket.count != other.count) {
			return false;
		}
		for (MapEntry entry = bucket.first; entry != null; entry = entry.next) {
			long keyHash = MapEntry.hash(entry.key());
			long remoteHash = added ? 0 : entry.versionHash(keyHash, !entry.isTombstone());
			if (entry.versionHash(keyHash, entry.isTombstone()) - remoteHash == bucket.sum - other.sum) {
				if (added || entry.isTombstone()) {
					page.add(entry);
				}
				return true;
			}
		}
		return false;
	}

	void write(ByteWriter out) {
		if (this.digest == null) {
			this.digest = computeDigest();
		}
		out.raw(this.digest);
	}

	private byte[] computeDigest() {
		ByteWriter out = new ByteWriter();
		ByteBuffer sum = ByteBuffer.allocate(Long.BYTES);
		int next = 0;
		for (int i = 0; i < COUNT; i++) {
			Bucket bucket = get(i);
			if (bucket != null) {
				out.varint(i - next).varint(bucket.count).raw(sum.putLong(0, bucket.sum).array());
				next = i + 1;
			}
		}
		return out.toByteArray();
	}

	/** Reads a digest, as buckets without entries. */
	static Buckets read(ByteReader in) throws WireException {
		Buckets buckets = new Buckets();
		int next = 0;
		while (!in.isAtEnd()) {
			// After the last bucket, the limit is negative and refuses any number.
			int index = next + in.boundedVarint(COUNT - 1 - next);
			Bucket bucket = buckets.getOrCreate(index);
			bucket.count = in.boundedVarint(Integer.MAX_VALUE);
			bucket.sum = ByteBuffer.wrap(in.raw(Long.BYTES)).getLong();
			next = index + 1;
		}
		return buckets;
	}

	private @Nullable Bucket get(int index) {
		@Nullable Bucket[] shard = this.shards[index / SHARD_SIZE];
		return (shard != null) ? shard[index % SHARD_SIZE] : null;
	}

	private Bucket getOrCreate(int index) {
		Bucket bucket = get(index);
		if (bucket == null) {
			bucket = new Bucket();
			shardOf(index)[index % SHARD_SIZE] = bucket;
		}
		return bucket;
	}

	private @Nullable Bucket[] shardOf(int index) {
		@Nullable Bucket[] shard = this.shards[index / SHARD_SIZE];
		if (shard == null) {
			shard = new Bucket[SHARD_SIZE];
			this.shards[index / SHARD_SIZE] = shard;
		}
		return shard;
	}

	private static final class Bucket {

		private long sum;

		private int count;

		private @Nullable MapEntry first;

	}

}
