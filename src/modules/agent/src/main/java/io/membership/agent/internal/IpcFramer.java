package io.membership.agent.internal;

import java.util.Arrays;

import io.membership.internal.spi.WireException;
import io.membership.internal.spi.msgpack.MsgpackScanner;
import org.jspecify.annotations.Nullable;

/**
 * Splits the input of a client into msgpack values: the protocol has no length prefix,
 * the values simply follow each other. Returns a value once it is complete, and refuses
 * one that declares more than its limit before any memory is allocated for it. Each byte
 * is scanned at most twice, however the input is split.
 */
final class IpcFramer {

	private static final int INITIAL_CAPACITY = 512;

	private byte[] buffer = new byte[INITIAL_CAPACITY];

	/** Start of the next value. */
	private int readPosition;

	private int writePosition;

	private @Nullable MsgpackScanner scanner;

	private int maxValueBytes;

	/**
	 * Makes room for more bytes and returns the array; {@link #advanceWritePosition} must
	 * follow.
	 */
	byte[] ensureWritable(int bytes) {
		if (this.readPosition > 0) {
			System.arraycopy(this.buffer, this.readPosition, this.buffer, 0, this.writePosition - this.readPosition);
			this.writePosition -= this.readPosition;
			this.readPosition = 0;
			if (this.scanner != null) {
				startScan(this.maxValueBytes);
			}
		}
		if (this.buffer.length - this.writePosition < bytes) {
			this.buffer = Arrays.copyOf(this.buffer, Math.max(2 * this.buffer.length, this.writePosition + bytes));
		}
		return this.buffer;
	}

	int writePosition() {
		return this.writePosition;
	}

	void advanceWritePosition(int bytes) {
		this.writePosition += bytes;
	}

	/**
	 * Removes the next value.
	 * @param limit the largest size of the value in bytes
	 * @return its bytes, or {@code null} if it is not complete yet
	 * @throws WireException if it is malformed, nested too deeply or too large
	 */
	byte @Nullable [] nextValue(int limit) throws WireException {
		if (this.readPosition == this.writePosition) {
			return null;
		}
		MsgpackScanner current = (this.scanner != null) ? this.scanner : startScan(limit);
		int valueEnd = current.scan(this.buffer, this.writePosition);
		if (valueEnd == MsgpackScanner.NEED_MORE) {
			return null;
		}
		byte[] value = Arrays.copyOfRange(this.buffer, this.readPosition, valueEnd);
		this.readPosition = valueEnd;
		this.scanner = null;
		if (this.readPosition == this.writePosition) {
			resetBuffer();
		}
		return value;
	}

	boolean hasPartialValue() {
		return this.readPosition < this.writePosition;
	}

	private MsgpackScanner startScan(int limit) {
		MsgpackScanner started = new MsgpackScanner((long) this.readPosition + limit);
		started.start(this.readPosition);
		this.scanner = started;
		this.maxValueBytes = limit;
		return started;
	}

	/** Releases the memory of a large request once the connection is idle. */
	private void resetBuffer() {
		this.readPosition = 0;
		this.writePosition = 0;
		if (this.buffer.length > INITIAL_CAPACITY) {
			this.buffer = new byte[INITIAL_CAPACITY];
		}
	}

}
