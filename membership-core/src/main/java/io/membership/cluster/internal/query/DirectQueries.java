package io.membership.cluster.internal.query;

import java.util.Map;

import io.membership.cluster.internal.base.ClusterContext;
import io.membership.gossip.internal.table.RecentMap;
import io.membership.runtime.MemoryBudget;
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

	private final Map<Long, byte[]> replies;

	DirectQueries(ClusterContext context) {
		long entries = context.memory().share(MemoryBudget.Use.QUERIES).limit()
				/ (ENTRY_BYTES + context.config().queries().responseSizeLimit());
		this.replies = new RecentMap<>((int) Math.max(1, Math.min(MAX_ENTRIES, entries)));
	}

	/**
	 * Records a query.
	 * @return {@code null} if it is new; otherwise its reply, which is empty until there
	 * is one
	 */
	byte @Nullable [] offer(SerfMessage.Query query) {
		return this.replies.putIfAbsent(key(query), NO_REPLY);
	}

	void replied(SerfMessage.Query query, byte[] reply) {
		this.replies.replace(key(query), reply);
	}

	private static long key(SerfMessage.Query query) {
		return StableHash.of(query.sourceNode()) ^ query.id();
	}

}
