package io.membership.channel.internal.topic;

import java.util.Arrays;

/**
 * The payload of a segment. A received one stays in its packet, so that it is copied only
 * if it has to be relayed.
 *
 * @param array ends with the payload, and never changes
 * @param offset where the payload begins
 */
record Payload(byte[] array, int offset) {

	int length() {
		return this.array.length - this.offset;
	}

	byte[] toByteArray() {
		return (this.offset == 0) ? this.array : Arrays.copyOfRange(this.array, this.offset, this.array.length);
	}

}
