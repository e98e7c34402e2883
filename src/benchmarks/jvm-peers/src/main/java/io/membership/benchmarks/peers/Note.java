package io.membership.benchmarks.peers;

import java.util.Base64;
import java.util.Random;

/**
 * The payload of a call.
 *
 * @param text random characters
 */
record Note(String text) {

	/** The size of a note in JSON, without its text. */
	private static final int JSON_BYTES = "{\"text\":\"\"}".length();

	static Note random(int jsonBytes) {
		return new Note(randomText(jsonBytes - JSON_BYTES, new Random(jsonBytes)));
	}

	static String randomText(int length, Random random) {
		byte[] bytes = new byte[length];
		random.nextBytes(bytes);
		return Base64.getEncoder().encodeToString(bytes).substring(0, length);
	}

}
