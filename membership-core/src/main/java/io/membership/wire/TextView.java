package io.membership.wire;

import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Shows ASCII text in a buffer without a copy. Reusable, and not thread-safe. */
final class TextView implements CharSequence {

	private byte[] buf = {};

	private int from;

	private int length;

	/** Returns UTF-8 bytes as text: this view if they are ASCII, otherwise a string. */
	CharSequence over(byte[] bytes, int offset, int count) {
		for (int i = 0; i < count; i++) {
			if (bytes[offset + i] < 0) {
				return new String(bytes, offset, count, StandardCharsets.UTF_8);
			}
		}
		this.buf = bytes;
		this.from = offset;
		this.length = count;
		return this;
	}

	@Override
	public int length() {
		return this.length;
	}

	@Override
	public char charAt(int index) {
		return (char) this.buf[this.from + Objects.checkIndex(index, this.length)];
	}

	@Override
	public CharSequence subSequence(int start, int end) {
		return toString().substring(start, end);
	}

	@Override
	public String toString() {
		return new String(this.buf, this.from, this.length, StandardCharsets.US_ASCII);
	}

}
