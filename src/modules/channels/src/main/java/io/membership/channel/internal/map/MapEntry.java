package io.membership.channel.internal.map;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import io.membership.internal.spi.ByteReader;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.WireException;
import org.jspecify.annotations.Nullable;

/**
 * One version of a key: a value or a tombstone. On the wire: <pre>
 * key | timestamp | writer | remaining milliseconds + 1, or 0 | 00, or 01 and the value
 * </pre>
 *
 * @param key the key
 * @param timestamp see {@link MapClock}; 0 for a loaded entry
 * @param writer breaks ties between equal timestamps
 * @param deadline when a value expires or a tombstone is collected, in
 * {@link MapClock#millis()}
 * @param size the encoded size of the key and the value
 * @param encoded the value's bytes; {@code null} for a tombstone, and for a string that
 * encodes to the same bytes again
 * @param value {@code null} for a tombstone, and for bytes that are not decoded
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared, and a wrapper costs memory.
record MapEntry(String key, long timestamp, int writer, long deadline, int size, byte @Nullable [] encoded,
		@Nullable Object value) {

	static final int MAX_BYTES = 64 * 1024;

	static final long NEVER = Long.MAX_VALUE;

	/** About 140 years, so that sums of durations cannot overflow. */
	static final long MAX_DURATION_MILLIS = 1L << 42;

	/** What {@link #write} adds to {@link #size} at least. */
	static final int MIN_HEADER_BYTES = 5;

	private static final int OVERHEAD_BYTES = 160;

	/** The bytes, and an estimate for the decoded object. */
	private static final int MEMORY_PER_BYTE = 3;

	boolean isTombstone() {
		return this.encoded == null && this.value == null;
	}

	boolean supersedes(@Nullable MapEntry other) {
		if (other == null) {
			return true;
		}
		if (this.timestamp != other.timestamp) {
			return this.timestamp > other.timestamp;
		}
		return (this.writer != other.writer) ? this.writer > other.writer : isTombstone() && !other.isTombstone();
	}

	MapEntry withValue(@Nullable Object decoded) {
		boolean redundant = decoded instanceof String text && Arrays.equals(utf8(text), this.encoded);
		return new MapEntry(this.key, this.timestamp, this.writer, this.deadline, this.size,
				redundant ? null : this.encoded, decoded);
	}

	MapEntry withTimestamp(long newTimestamp) {
		return new MapEntry(this.key, newTimestamp, this.writer, this.deadline, this.size, this.encoded, this.value);
	}

	MapEntry toTombstone(long collectAt) {
		return new MapEntry(this.key, this.timestamp, this.writer, collectAt, utf8(this.key).length, null, null);
	}

	/** Returns the estimated memory, which is the same on every member. */
	long weight() {
		return OVERHEAD_BYTES + (long) MEMORY_PER_BYTE * this.size;
	}

	/** Returns the contribution to the digest, given the {@link #hash} of the key. */
	long versionHash(long keyHash) {
		return mix(mix(keyHash + this.timestamp) + 2L * this.writer + (isTombstone() ? 1 : 0));
	}

	void write(ByteWriter out, long now) {
		out.text(this.key).varint(this.timestamp).varint(Integer.toUnsignedLong(this.writer));
		out.varint((this.deadline == NEVER) ? 0 : Math.max(0, this.deadline - now) + 1);
		byte[] bytes = (this.encoded == null && this.value instanceof String text) ? utf8(text) : this.encoded;
		if (bytes != null) {
			out.u8(1).bytes(bytes);
		}
		else {
			out.u8(0);
		}
	}

	/** Reads an entry, without decoding its value. */
	static MapEntry read(ByteReader in, long now, long retentionMillis) throws WireException {
		byte[] keyBytes = in.bytes(MAX_BYTES);
		String key = new String(keyBytes, StandardCharsets.UTF_8);
		long timestamp = in.varint();
		int writer = (int) in.varint();
		long remaining = in.varint() - 1;
		byte[] encoded = (in.boundedVarint(1) == 1) ? in.bytes(MAX_BYTES - keyBytes.length) : null;
		if (remaining < ((encoded != null) ? -1 : 0) || remaining > MAX_DURATION_MILLIS
				|| !Arrays.equals(utf8(key), keyBytes)) {
			throw WireException.malformed("invalid key or duration");
		}
		if (encoded == null) {
			return new MapEntry(key, timestamp, writer, now + Math.min(remaining, retentionMillis), keyBytes.length,
					null, null);
		}
		return new MapEntry(key, timestamp, writer, (remaining < 0) ? NEVER : now + remaining,
				keyBytes.length + encoded.length, encoded, null);
	}

	/** Hashes text to 64 bits, because {@link String#hashCode} collides too easily. */
	static long hash(String text) {
		long hash = text.length();
		for (int i = 0; i < text.length(); i++) {
			hash = Long.rotateLeft((hash ^ text.charAt(i)) * 0x9e3779b97f4a7c15L, 29);
		}
		return mix(hash);
	}

	static byte[] utf8(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

	/** The finalizer of SplitMix64. */
	private static long mix(long value) {
		long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
		mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
		return mixed ^ (mixed >>> 31);
	}

}
