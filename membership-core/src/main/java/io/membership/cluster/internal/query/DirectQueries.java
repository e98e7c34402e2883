package io.membership.cluster.internal.query;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

import io.membership.runtime.StableHash;
import io.membership.wire.SerfMessage;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the latest direct queries that this member has received, with their replies.
 * A sender repeats its query until it has a reply, so a duplicate must not run again, and
 * a lost reply must be repeated. The Lamport buffer cannot do that: other members do not
 * see these queries, so they must not advance the clock. Confined to the event loop.
 */
final class DirectQueries {

	private static final int MAX_ENTRIES = 16_384;

	/** Estimated memory of an entry without its reply. */
	private static final int ENTRY_BYTES = 128;

	private static final byte[] NO_REPLY = new byte[0];

	/** The oldest query comes first. */
	private final Map<Long, byte[]> replies = new LinkedHashMap<>();

	private final long maxBytes;

	private long replyBytes;

	DirectQueries(long maxBytes) {
		this.maxBytes = maxBytes;
	}

	/**
	 * Records a query.
	 * @return {@code null} if it is new; otherwise its reply, which is empty until there
	 * is one
	 */
	byte @Nullable [] offer(SerfMessage.Query query) {
		byte[] reply = this.replies.putIfAbsent(key(query), NO_REPLY);
		trim();
		return reply;
	}

	void replied(SerfMessage.Query query, byte[] reply) {
		byte[] previous = this.replies.replace(key(query), reply);
		if (previous != null) {
			this.replyBytes += reply.length - previous.length;
			trim();
		}
	}

	private void trim() {
		Iterator<byte[]> oldest = this.replies.values().iterator();
		while (this.replies.size() > 1 && (this.replies.size() > MAX_ENTRIES
				|| this.replyBytes + (long) ENTRY_BYTES * this.replies.size() > this.maxBytes)) {
			this.replyBytes -= oldest.next().length;
			oldest.remove();
		}
	}

	private static long key(SerfMessage.Query query) {
		return StableHash.of(query.sourceNode()) ^ query.id();
	}

}
