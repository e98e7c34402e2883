package io.membership.channel.internal.map;

import java.lang.ref.SoftReference;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import io.membership.internal.spi.ByteReader;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.WireException;
import org.jspecify.annotations.Nullable;

/**
 * One version of a key: a value or a tombstone. On the wire: <pre>
 * key | timestamp | writer | remaining milliseconds + 1, or 0 | 00, or 01 and the value
 * </pre> A value is in one of these states:
 * <ul>
 * <li><em>Text:</em> only the string, which encodes to the same bytes again.
 * <li><em>Decoded:</em> the bytes and the object. An object can be many times as large as
 * its bytes, so it is held softly, unless it is a scalar or the maps are small.
 * <li><em>Encoded:</em> only the bytes, before it is decoded or after the garbage
 * collector has taken the object.
 * <li><em>Undecodable:</em> the bytes, and the value that listeners have last seen.
 * </ul>
 */
final class MapEntry {

	private record Undecodable(@Nullable MapEntry lastReadable) {
	}

	private static final class SoftValue extends SoftReference<Object> {

		SoftValue(Object value) {
			super(value);
		}

	}

	static final int MAX_BYTES = 64 * 1024;

	static final long NEVER = Long.MAX_VALUE;

	/** About 140 years, so that sums of durations cannot overflow. */
	static final long MAX_DURATION_MILLIS = 1L << 42;

	/** What {@link #write} adds to {@link #size} at least. */
	static final int MIN_HEADER_BYTES = 5;

	private static final int OVERHEAD_BYTES = 160;

	/** The bytes, and an estimate for the decoded object. */
	static final int MEMORY_PER_BYTE = 3;

	private final String key;

	private final long timestamp;

	private final int writer;

	private final long deadline;

	private final int size;

	private final byte @Nullable [] encoded;

	private volatile @Nullable Object held;

	/** Links the entries of a bucket. Only {@link Buckets} uses the links. */
	@Nullable MapEntry previous;

	@Nullable MapEntry next;

	/**
	 * Creates a version.
	 * @param timestamp see {@link MapClock}; 0 for a loaded entry
	 * @param writer breaks ties between equal timestamps
	 * @param deadline when a value expires or a tombstone is collected, in
	 * {@link MapClock#millis()}
	 * @param size the encoded size of the key and the value
	 */
	MapEntry(String key, long timestamp, int writer, long deadline, int size, byte @Nullable [] encoded,
			@Nullable Object held) {
		this.key = key;
		this.timestamp = timestamp;
		this.writer = writer;
		this.deadline = deadline;
		this.size = size;
		this.encoded = encoded;
		this.held = held;
	}

	static MapEntry tombstone(String key, long timestamp, int writer, long collectAt) {
		return new MapEntry(key, timestamp, writer, collectAt, utf8(key).length, null, null);
	}

	String key() {
		return this.key;
	}

	long timestamp() {
		return this.timestamp;
	}

	int writer() {
		return this.writer;
	}

	long deadline() {
		return this.deadline;
	}

	int size() {
		return this.size;
	}

	byte @Nullable [] encoded() {
		return this.encoded;
	}

	/** Returns the object of a text or a decoded value, and otherwise {@code null}. */
	@Nullable Object value() {
		Object value = this.held;
		if (value instanceof SoftValue reference) {
			return reference.get();
		}
		return (value instanceof Undecodable) ? null : value;
	}

	boolean isTombstone() {
		return this.encoded == null && this.held == null;
	}

	boolean isUndecodable() {
		return this.held instanceof Undecodable;
	}

	/** Returns the value that listeners know of while this version is the latest. */
	@Nullable MapEntry lastReadable() {
		if (this.held instanceof Undecodable undecodable) {
			return undecodable.lastReadable();
		}
		return isTombstone() ? null : this;
	}

	void setValue(Object decoded, boolean softly) {
		boolean scalar = decoded instanceof String || decoded instanceof Number || decoded instanceof Boolean
				|| decoded instanceof Enum;
		this.held = (softly && !scalar) ? new SoftValue(decoded) : decoded;
	}

	void setUndecodable(@Nullable MapEntry replaced) {
		this.held = new Undecodable((replaced != null) ? replaced.lastReadable() : null);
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

	/** Returns this version with only the string that its bytes are the UTF-8 of. */
	MapEntry withText(String text) {
		return new MapEntry(this.key, this.timestamp, this.writer, this.deadline, this.size, null, text);
	}

	MapEntry withTimestamp(long newTimestamp) {
		return new MapEntry(this.key, newTimestamp, this.writer, this.deadline, this.size, this.encoded, this.held);
	}

	MapEntry toTombstone(long collectAt) {
		return tombstone(this.key, this.timestamp, this.writer, collectAt);
	}

	/** Returns the estimated memory. */
	long weight() {
		MapEntry readable = isUndecodable() ? lastReadable() : null;
		int retained = (readable != null) ? readable.size : 0;
		return OVERHEAD_BYTES + Math.max((long) MEMORY_PER_BYTE * this.size, this.size + retained);
	}

	/**
	 * Returns what this version contributes to the digest as a value or as a tombstone,
	 * given the {@link #hash} of the key.
	 */
	long versionHash(long keyHash, boolean tombstone) {
		return mix(mix(keyHash + this.timestamp) + 2L * this.writer + (tombstone ? 1 : 0));
	}

	void write(ByteWriter out, long now) {
		out.text(this.key).varint(this.timestamp).varint(Integer.toUnsignedLong(this.writer));
		out.varint(encodeDeadline(now));
		byte[] bytes = (this.encoded == null && this.held instanceof String text) ? utf8(text) : this.encoded;
		if (bytes != null) {
			out.u8(1).bytes(bytes);
		}
		else {
			out.u8(0);
		}
	}

	/** Returns the number of bytes that {@link #write} writes. */
	int writtenSize(long now) {
		int keySize = utf8(this.key).length;
		return ByteWriter.varintSize(keySize) + ByteWriter.varintSize(this.timestamp)
				+ ByteWriter.varintSize(Integer.toUnsignedLong(this.writer))
				+ ByteWriter.varintSize(encodeDeadline(now)) + 1
				+ (isTombstone() ? 0 : ByteWriter.varintSize(this.size - keySize)) + this.size;
	}

	private long encodeDeadline(long now) {
		return (this.deadline == NEVER) ? 0 : Math.max(0, this.deadline - now) + 1;
	}

	/** Reads an entry, without decoding its value. */
	static MapEntry read(ByteReader in, long now, long retentionMillis) throws WireException {
		byte[] keyBytes = in.bytes(MAX_BYTES);
		String key = new String(keyBytes, StandardCharsets.UTF_8);
		long timestamp = in.varint();
		int writer = (int) in.varint();
		long remaining = in.varint() - 1;
		byte[] encoded = (in.boundedVarint(1) == 1) ? in.bytes(MAX_BYTES - keyBytes.length) : null;
		if (remaining < ((encoded != null) ? -1 : 0) || remaining > MAX_DURATION_MILLIS || !isLossless(key, keyBytes)) {
			throw WireException.malformed("invalid key or duration");
		}
		if (encoded == null) {
			return new MapEntry(key, timestamp, writer, now + Math.min(remaining, retentionMillis), keyBytes.length,
					null, null);
		}
		return new MapEntry(key, timestamp, writer, (remaining < 0) ? NEVER : now + remaining,
				keyBytes.length + encoded.length, encoded, null);
	}

	/** Returns whether text that was decoded from UTF-8 encodes to the same bytes. */
	static boolean isLossless(String text, byte[] bytes) {
		return text.indexOf('\uFFFD') < 0 || Arrays.equals(utf8(text), bytes);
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
