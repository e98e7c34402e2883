package io.membership.agent.internal.handler;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** The last bytes of a program's output. Not thread-safe. */
final class OutputTail {

	/** Number of bytes kept, as in Serf. */
	static final int CAPACITY_BYTES = 8 * 1024;

	/**
	 * Number of bytes read at a time, so that a program that never stops writing cannot
	 * block the reader.
	 */
	private static final int MAX_BYTES_PER_READ = 64 * 1024;

	private final byte[] ringBuffer = new byte[CAPACITY_BYTES];

	private long totalBytes;

	/** Reads the available bytes without waiting for more. */
	void readAvailable(InputStream in) throws IOException {
		int left = MAX_BYTES_PER_READ;
		int available = in.available();
		while (available > 0 && left > 0) {
			byte[] read = in.readNBytes(Math.min(available, left));
			add(read);
			left -= read.length;
			available = (read.length > 0) ? in.available() : 0;
		}
	}

	void add(byte[] bytes) {
		for (int i = Math.max(0, bytes.length - CAPACITY_BYTES); i < bytes.length; i++) {
			this.ringBuffer[(int) ((this.totalBytes + i) % CAPACITY_BYTES)] = bytes[i];
		}
		this.totalBytes += bytes.length;
	}

	long totalBytes() {
		return this.totalBytes;
	}

	boolean isTruncated() {
		return this.totalBytes > CAPACITY_BYTES;
	}

	byte[] bytes() {
		byte[] bytes = new byte[(int) Math.min(this.totalBytes, CAPACITY_BYTES)];
		for (int i = 0; i < bytes.length; i++) {
			bytes[i] = this.ringBuffer[(int) ((this.totalBytes - bytes.length + i) % CAPACITY_BYTES)];
		}
		return bytes;
	}

	/**
	 * Returns the bytes as text, with replacement characters for bytes that are not
	 * UTF-8.
	 */
	String text() {
		return new String(bytes(), StandardCharsets.UTF_8);
	}

}
