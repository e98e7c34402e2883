package io.membership.jobs.rollout;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A map that only grows. A value has a size, but no content. */
final class Entries {

	private final Map<Integer, Integer> sizes = new TreeMap<>();

	/** Adds an entry, and returns it as a change. */
	byte[] add(int key, int bytes) {
		this.sizes.put(key, bytes);
		return encode(Map.of(key, bytes));
	}

	void merge(byte[] encoded) {
		ByteBuffer buffer = ByteBuffer.wrap(encoded);
		while (buffer.hasRemaining()) {
			int key = buffer.getInt();
			int bytes = buffer.getInt();
			this.sizes.put(key, bytes);
			buffer.position(buffer.position() + bytes);
		}
	}

	Set<Integer> keys() {
		return this.sizes.keySet();
	}

	byte[] snapshot() {
		return encode(this.sizes);
	}

	byte[] digest() {
		ByteBuffer buffer = ByteBuffer.allocate(Integer.BYTES * this.sizes.size());
		keys().forEach(buffer::putInt);
		return buffer.array();
	}

	byte[] missingFrom(byte[] digest) {
		Map<Integer, Integer> missing = new TreeMap<>(this.sizes);
		ByteBuffer buffer = ByteBuffer.wrap(digest);
		while (buffer.hasRemaining()) {
			missing.remove(buffer.getInt());
		}
		return encode(missing);
	}

	private static byte[] encode(Map<Integer, Integer> sizes) {
		ByteBuffer buffer = ByteBuffer
			.allocate(sizes.values().stream().mapToInt((bytes) -> 2 * Integer.BYTES + bytes).sum());
		sizes.forEach((key, bytes) -> buffer.putInt(key).putInt(bytes).position(buffer.position() + bytes));
		return buffer.array();
	}

}
