package io.membership.cluster.internal.query;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.base.LamportBuffer;
import io.membership.cluster.internal.base.SerfBroadcastQueue;
import io.membership.internal.spi.MemoryBudget;

/**
 * Limits this member's broadcast queries in flight. An unlimited burst would overrun the
 * broadcast queues, the Lamport buffers of the receivers, and the socket that receives
 * the answers, and its results would silently lack members. The backlog is short, because
 * a query's timeout starts only when it is sent. Confined to the event loop, except for
 * {@link #submit}.
 */
final class QueryThrottle {

	private static final int MIN_SENDERS = 4;

	private static final int MAX_SENDERS = 16;

	private static final int ACCEPTED_TO_IN_FLIGHT_RATIO = 4;

	/** Half of the memory of a broadcast queue, which other messages need too. */
	private static final int BROADCAST_MEMORY_DIVISOR = 20;

	private static final Duration BACKLOG_POLL_INTERVAL = Duration.ofMillis(2);

	/**
	 * A query counts toward the limit for at least as long as pacing can hold up a direct
	 * copy. Otherwise, a fast sender would advance the Lamport clock so far that the
	 * receivers discard the delayed queries of another sender as too old.
	 */
	private static final long MIN_IN_FLIGHT_NANOS = Duration.ofMillis(100).toNanos();

	private final ClusterContext context;

	private final SerfBroadcastQueue queue;

	/** The number of queries that are waiting or in flight. */
	private final AtomicInteger acceptedCount = new AtomicInteger();

	private final Deque<WaitingQuery> waiting = new ArrayDeque<>();

	private final Deque<Long> recentSendNanos = new ArrayDeque<>();

	private int inFlightCount;

	private long inFlightBytes;

	private boolean pollScheduled;

	QueryThrottle(ClusterContext context, SerfBroadcastQueue queue) {
		this.queue = queue;
		this.context = context;
	}

	/**
	 * Sends a query when its turn comes. Any thread.
	 * @param members the size of the cluster, whose members share the Lamport buffer
	 * @param delivered completes when the query is no longer in flight, or is canceled
	 * @throws RejectedExecutionException if the backlog is full
	 */
	void submit(int members, int bytes, CompletableFuture<?> delivered, Runnable send) {
		int maxInFlight = Math.max(1, Math.min(LamportBuffer.DEFAULT_SIZE, this.context.config().queries().buffer())
				/ Math.min(Math.max(members, MIN_SENDERS), MAX_SENDERS));
		int max = ACCEPTED_TO_IN_FLIGHT_RATIO * maxInFlight;
		if (this.acceptedCount.getAndUpdate((count) -> (count < max) ? count + 1 : count) >= max) {
			throw new RejectedExecutionException(
					max + " queries have not reached all members yet. Wait for them before you send more");
		}
		this.context.runtime().execute(() -> {
			this.waiting.add(new WaitingQuery(maxInFlight, bytes, delivered, send));
			sendWaitingQueries();
		});
	}

	private void sendWaitingQueries() {
		long maxBytes = this.context.memory().share(MemoryBudget.Use.BROADCASTS).limit() / BROADCAST_MEMORY_DIVISOR;
		long now = this.context.now();
		while (!this.recentSendNanos.isEmpty() && now - this.recentSendNanos.element() >= MIN_IN_FLIGHT_NANOS) {
			this.recentSendNanos.remove();
		}
		while (!this.waiting.isEmpty() && this.inFlightCount < this.waiting.element().maxInFlight()
				&& this.inFlightBytes < maxBytes) {
			// A query that gossip has delivered is no longer in flight, but its paced
			// direct copy may still be queued. Such copies would crowd out later ones.
			if (this.queue.areDirectCopiesBacklogged()
					|| this.recentSendNanos.size() >= this.waiting.element().maxInFlight()) {
				schedulePoll();
				return;
			}
			WaitingQuery query = this.waiting.remove();
			this.inFlightCount++;
			this.inFlightBytes += query.bytes();
			if (!query.delivered().isDone()) {
				this.recentSendNanos.add(now);
				query.send().run();
			}
			// Continue in a separate task, because a broadcast queue can be the caller.
			query.delivered().thenRun(() -> this.context.runtime().execute(() -> {
				this.inFlightCount--;
				this.inFlightBytes -= query.bytes();
				this.acceptedCount.decrementAndGet();
				sendWaitingQueries();
			}));
		}
	}

	private void schedulePoll() {
		if (!this.pollScheduled) {
			this.pollScheduled = true;
			this.context.schedule(BACKLOG_POLL_INTERVAL, () -> {
				this.pollScheduled = false;
				sendWaitingQueries();
			});
		}
	}

	private record WaitingQuery(int maxInFlight, int bytes, CompletableFuture<?> delivered, Runnable send) {
	}

}
