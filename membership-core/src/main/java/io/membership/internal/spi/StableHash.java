package io.membership.internal.spi;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Hashes that are stable across processes and releases, so that members can agree on a
 * result without communicating. Only {@link #sha256} is collision resistant.
 */
public final class StableHash {

	/** The constants of 64-bit FNV-1a. */
	private static final long FNV_OFFSET_BASIS = 0xcbf29ce484222325L;

	private static final long FNV_PRIME = 0x100000001b3L;

	private static final char LAST_ASCII = 0x7f;

	private StableHash() {
	}

	/**
	 * Returns the hash of a text. Allocates nothing if the text is ASCII.
	 * @return any number
	 */
	public static long of(String text) {
		long hash = FNV_OFFSET_BASIS;
		for (int i = 0; i < text.length(); i++) {
			if (text.charAt(i) > LAST_ASCII) {
				for (byte next : text.substring(i).getBytes(StandardCharsets.UTF_8)) {
					hash = addByte(hash, next & 0xff);
				}
				break;
			}
			hash = addByte(hash, text.charAt(i));
		}
		return mix(hash);
	}

	/**
	 * Combines two hashes.
	 * @param first a hash
	 * @param second another hash
	 * @return any number; it depends on the order of the arguments
	 */
	public static long of(long first, long second) {
		return mix(first * FNV_PRIME + second);
	}

	private static long addByte(long hash, int next) {
		return (hash ^ next) * FNV_PRIME;
	}

	/**
	 * Spreads similar texts over the whole range, as the last step of MurmurHash3 does.
	 */
	private static long mix(long hash) {
		long mixed = (hash ^ (hash >>> 33)) * 0xff51afd7ed558ccdL;
		mixed = (mixed ^ (mixed >>> 33)) * 0xc4ceb9fe1a85ec53L;
		return mixed ^ (mixed >>> 33);
	}

	/** Returns the SHA-256 digest, for where a peer must not find a collision. */
	public static byte[] sha256(byte[] bytes) {
		try {
			return MessageDigest.getInstance("SHA-256").digest(bytes);
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("SHA-256 is not available in this JVM", ex);
		}
	}

}
