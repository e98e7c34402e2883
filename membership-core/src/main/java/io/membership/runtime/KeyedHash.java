package io.membership.runtime;

import java.util.concurrent.ThreadLocalRandom;

import io.membership.Internal;

/**
 * A hash with a key that each process draws at random, so a peer cannot prepare values
 * that collide. The protocol stays deterministic only if it uses no order that depends on
 * this hash. Not a cryptographic hash. Thread-safe.
 */
@Internal
public final class KeyedHash {

	private static final long KEY = ThreadLocalRandom.current().nextLong();

	/** The golden ratio, which spreads similar values evenly. */
	private static final long FACTOR = 0x9e3779b97f4a7c15L;

	private KeyedHash() {
	}

	/**
	 * Returns the hash of a text.
	 * @param text the text
	 * @return any number
	 */
	public static long of(CharSequence text) {
		long hash = KEY;
		for (int i = 0; i < text.length(); i++) {
			hash = add(hash, text.charAt(i));
		}
		return add(hash, text.length());
	}

	/**
	 * Returns the hash of some bytes.
	 * @param bytes the bytes
	 * @return any number
	 */
	public static long of(byte[] bytes) {
		long hash = KEY;
		for (byte next : bytes) {
			hash = add(hash, next & 0xff);
		}
		return add(hash, bytes.length);
	}

	private static long add(long hash, int next) {
		long product = (hash ^ next) * FACTOR;
		return product ^ (product >>> Integer.SIZE);
	}

}
