package io.membership.internal.spi;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Hashes bytes with SHA-256. */
public final class Sha256 {

	private Sha256() {
	}

	public static byte[] of(byte[] bytes) {
		try {
			return MessageDigest.getInstance("SHA-256").digest(bytes);
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("SHA-256 is not available in this JVM", ex);
		}
	}

}
