package io.membership.cluster.internal.query;

import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

import io.membership.gossip.internal.rules.MessageChecks;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.RateLimit;
import io.membership.internal.wire.SerfMessage;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that a direct query runs at most once, although its sender repeats it until it
 * has a reply. The Lamport buffer cannot do that: other members do not see these queries,
 * so they must not advance the clock.
 * <p>
 * IDs count up in each run of a sender, so a sliding window with one bit per ID detects
 * duplicates, like IPsec's anti-replay window (RFC 4303, section 3.4.3). A query that is
 * older than the window never runs. The latest replies are cached in case they are lost.
 * Confined to the event loop.
 */
final class DirectQueries {

	/** How long after its first transmission a query may still start running. */
	static final Duration MAX_QUERY_START_DELAY = Duration.ofMinutes(1);

	/**
	 * Number of sweeps that an idle sender survives. Sweeps are at least
	 * {@link #MAX_QUERY_START_DELAY} apart. They are counted instead of measuring time,
	 * so that a long pause of this member does not make it forget its senders.
	 */
	private static final int MAX_IDLE_SWEEPS = 3;

	private static final int MAX_WINDOW_BITS = 1 << 18;

	/** Estimated memory of a sender without its window. */
	private static final int SENDER_OVERHEAD_BYTES = 512;

	/** Estimated memory of a cached reply without its bytes. */
	private static final int REPLY_OVERHEAD_BYTES = 256;

	private final Map<Sender, ReplayWindow> replayWindows = new HashMap<>();

	/** The oldest reply comes first. */
	private final SequencedMap<QueryKey, byte[]> cachedReplies = new LinkedHashMap<>();

	private final RateLimit idleSweepRateLimit = new RateLimit(MAX_QUERY_START_DELAY);

	private final MemoryBudget.Share memory;

	private final long localRunId;

	DirectQueries(MemoryBudget.Share memory, long localRunId) {
		this.memory = memory;
		this.localRunId = localRunId;
		memory.adjustUsed(-memory.used());
	}

	/** Records a query, and returns whether it may run. */
	Verdict recordQuery(SerfMessage.Query query, long now) {
		Sender sender = new Sender(query.sourceNode(), query.run());
		ReplayWindow window = this.replayWindows.get(sender);
		if (window == null) {
			window = admitSender(sender, now);
		}
		if (window == null) {
			return Verdict.FULL;
		}
		window.idleSweeps = 0;
		// A query that is older than the window also counts as a duplicate. It gets no
		// refusal, because its handler may still be running.
		if (window.contains(query.id())) {
			return Verdict.DUPLICATE;
		}
		if (query.isForSpecificRun() && query.toRun() != this.localRunId) {
			return Verdict.OTHER_RUN;
		}
		window.add(query.id());
		evictOldestReplies();
		return Verdict.NEW;
	}

	byte @Nullable [] cachedReply(SerfMessage.Query query) {
		return this.cachedReplies.get(queryKeyOf(query));
	}

	void cacheReply(SerfMessage.Query query, byte[] reply) {
		QueryKey call = queryKeyOf(query);
		if (this.replayWindows.containsKey(call.sender())) {
			byte[] previous = this.cachedReplies.put(call, reply);
			this.memory.adjustUsed(reply.length + ((previous != null) ? -previous.length : REPLY_OVERHEAD_BYTES));
			evictOldestReplies();
		}
	}

	private static QueryKey queryKeyOf(SerfMessage.Query query) {
		return new QueryKey(new Sender(query.sourceNode(), query.run()), query.id());
	}

	private @Nullable ReplayWindow admitSender(Sender sender, long now) {
		if (this.idleSweepRateLimit.tryAcquire(now)) {
			this.replayWindows.values().removeIf(ReplayWindow::ageAndCheckExpired);
		}
		if (this.replayWindows.size() >= this.memory.limit() / 4 / SENDER_OVERHEAD_BYTES
				|| MessageChecks.isNameTooLong(sender.name())) {
			return null;
		}
		ReplayWindow window = new ReplayWindow();
		this.replayWindows.put(sender, window);
		this.memory.adjustUsed(window.estimateBytes());
		if (Integer.bitCount(this.replayWindows.size()) == 1) {
			this.replayWindows.values().forEach(ReplayWindow::shrink);
		}
		return window;
	}

	private void evictOldestReplies() {
		while (!this.cachedReplies.isEmpty() && this.memory.used() > this.memory.limit()) {
			this.memory.adjustUsed(-this.cachedReplies.pollFirstEntry().getValue().length - REPLY_OVERHEAD_BYTES);
		}
	}

	enum Verdict {

		/** The query must run. */
		NEW,

		/** It has arrived before, or is too old to tell. */
		DUPLICATE,

		/**
		 * It is addressed to another run of this member, or to
		 * {@link SerfMessage.Query#NO_RUN}, which marks a retransmission that only
		 * requests the cached reply. It must not start, because it may have run before.
		 */
		OTHER_RUN,

		/** There is no room to remember its sender. */
		FULL

	}

	private record Sender(String name, long runId) {
	}

	private record QueryKey(Sender sender, long id) {
	}

	/** The IDs of one sender that have arrived. */
	private final class ReplayWindow {

		/** The ID of the first bit. All earlier IDs count as arrived. */
		private long firstId;

		private BitSet seenIds = new BitSet();

		private int idleSweeps;

		boolean contains(long id) {
			return id < this.firstId
					|| (id - this.firstId < this.seenIds.length() && this.seenIds.get((int) (id - this.firstId)));
		}

		void add(long id) {
			long before = estimateBytes();
			// All windows share one memory budget, so their maximum size is halved
			// whenever the number of senders doubles.
			long size = Math.min(MAX_WINDOW_BITS, DirectQueries.this.memory.limit() / 2
					/ Integer.highestOneBit(DirectQueries.this.replayWindows.size()));
			if (id - this.firstId >= size) {
				long shift = id - this.firstId - size / 2;
				this.seenIds = this.seenIds.get((int) Math.min(shift, this.seenIds.length()), this.seenIds.length());
				this.firstId += shift;
			}
			this.seenIds.set((int) (id - this.firstId));
			DirectQueries.this.memory.adjustUsed(estimateBytes() - before);
		}

		void shrink() {
			if (!this.seenIds.isEmpty()) {
				add(this.firstId + this.seenIds.length() - 1);
			}
		}

		/**
		 * Counts one sweep, and returns whether the window has expired. If so, releases
		 * its memory.
		 */
		boolean ageAndCheckExpired() {
			boolean expired = ++this.idleSweeps > MAX_IDLE_SWEEPS;
			DirectQueries.this.memory.adjustUsed(expired ? -estimateBytes() : 0);
			return expired;
		}

		long estimateBytes() {
			return (long) SENDER_OVERHEAD_BYTES + this.seenIds.size() / Byte.SIZE;
		}

	}

}
