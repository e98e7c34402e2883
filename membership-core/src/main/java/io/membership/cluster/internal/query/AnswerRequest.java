package io.membership.cluster.internal.query;

import io.membership.wire.ByteReader;
import io.membership.wire.ByteWriter;
import io.membership.wire.WireException;
import org.jspecify.annotations.Nullable;

/**
 * Asks a member for its answer to a query.
 *
 * @param time Lamport time of the query
 * @param id number of the query
 */
record AnswerRequest(long time, long id) {

	byte[] encode() {
		return new ByteWriter().number(this.time).number(this.id).toByteArray();
	}

	/** Returns the request, or {@code null} if the bytes are malformed. */
	static @Nullable AnswerRequest decode(byte[] bytes) {
		try {
			ByteReader in = new ByteReader(bytes, 0);
			return new AnswerRequest(in.number(), in.number());
		}
		catch (WireException ex) {
			return null;
		}
	}

}
