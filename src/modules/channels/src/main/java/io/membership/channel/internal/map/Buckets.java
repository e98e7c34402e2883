package io.membership.channel.internal.map;

import java.nio.ByteBuffer;
import java.util.BitSet;

import io.membership.channel.ReplicatedState;
import io.membership.internal.spi.ByteReader;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.WireException;

/**
 * The digest of a map: for each range of key hashes, the number of entries and the sum of
 * their hashes. Each bucket that is not empty is sent as: <pre>
 * number of empty buckets before it | number of entries | sum, 8 bytes
 * </pre> Not thread-safe.
 */
final class Buckets {

	private static final int BITS = 12;

	static final int COUNT = 1 << BITS;

	private final long[] sums = new long[COUNT];

	private final int[] counts = new int[COUNT];

	/** At most the encoded size of each bucket, so that a full page is never short. */
	private final long[] sizes = new long[COUNT];

	static int indexOf(long keyHash) {
		return (int) (keyHash >>> (Long.SIZE - BITS));
	}

	/** Adds an entry with the sign 1, and removes it with -1. */
	void update(MapEntry entry, long keyHash, int sign) {
		int index = indexOf(keyHash);
		this.sums[index] += sign * entry.versionHash(keyHash);
		this.counts[index] += sign;
		this.sizes[index] += (long) sign * (entry.size() + MapEntry.MIN_HEADER_BYTES);
	}

	void write(ByteWriter out) {
		ByteBuffer sum = ByteBuffer.allocate(Long.BYTES);
		int next = 0;
		for (int i = 0; i < COUNT; i++) {
			if (this.counts[i] > 0) {
				out.varint(i - next).varint(this.counts[i]).raw(sum.putLong(0, this.sums[i]).array());
				next = i + 1;
			}
		}
	}

	static Buckets read(ByteReader in) throws WireException {
		Buckets buckets = new Buckets();
		int next = 0;
		while (!in.isAtEnd()) {
			// After the last bucket, the limit is negative and refuses any number.
			int index = next + in.boundedVarint(COUNT - 1 - next);
			buckets.counts[index] = in.boundedVarint(Integer.MAX_VALUE);
			buckets.sums[index] = ByteBuffer.wrap(in.raw(Long.BYTES)).getLong();
			next = index + 1;
		}
		return buckets;
	}

	/** Selects a page of the buckets that differ, in order, beginning at an index. */
	BitSet selectPage(Buckets remote, int start) {
		BitSet page = new BitSet(COUNT);
		long bytes = 0;
		for (int i = start; i < COUNT && bytes < ReplicatedState.PAGE_BYTES; i++) {
			if (this.counts[i] > 0 && this.sums[i] != remote.sums[i]) {
				page.set(i);
				bytes += this.sizes[i];
			}
		}
		return page;
	}

}
