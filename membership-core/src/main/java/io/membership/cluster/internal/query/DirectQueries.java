package io.membership.cluster.internal.query;

import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

import io.membership.gossip.internal.rules.MessageChecks;
import io.membership.internal.runtime.MemoryBudget;
import io.membership.internal.runtime.RateLimit;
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
	static final Duration START_PERIOD = Duration.ofMinutes(1);

	/**
	 * Number of start periods for which an idle sender is remembered. They are counted
	 * rather than measured, so that a pause of this member expires nothing.
	 */
	private static final int IDLE_PERIODS = 3;

	private static final int MAX_WINDOW = 1 << 18;

	/** Estimated memory of a sender without its window. */
	private static final int SENDER_BYTES = 512;

	/** Estimated memory of a cached reply without its bytes. */
	private static final int REPLY_BYTES = 256;

	private final Map<Sender, Window> windows = new HashMap<>();

	/** The oldest reply comes first. */
	private final Map<Call, byte[]> replies = new LinkedHashMap<>();

	private final RateLimit aging = new RateLimit(START_PERIOD);

	private final MemoryBudget.Share memory;

	private final long run;

	DirectQueries(MemoryBudget.Share memory, long run) {
		this.memory = memory;
		this.run = run;
		// the table of an earlier run is gone
		memory.add(-memory.used());
	}

	/** Records a query, and returns whether it may run. */
	Verdict offer(SerfMessage.Query query, long now) {
		Sender sender = new Sender(query.sourceNode(), query.run());
		Window window = this.windows.get(sender);
		if (window == null) {
			window = admit(sender, now);
		}
		if (window == null) {
			return Verdict.FULL;
		}
		window.idlePeriods = 0;
		// an old query may still be running, so it is not refused either
		if (window.contains(query.id())) {
			return Verdict.DUPLICATE;
		}
		if (query.isForSpecificRun() && query.toRun() != this.run) {
			return Verdict.OTHER_RUN;
		}
		window.add(query.id());
		trim();
		return Verdict.NEW;
	}

	byte @Nullable [] reply(SerfMessage.Query query) {
		return this.replies.get(call(query));
	}

	void replied(SerfMessage.Query query, byte[] reply) {
		Call call = call(query);
		if (this.windows.containsKey(call.sender())) {
			byte[] previous = this.replies.put(call, reply);
			this.memory.add(reply.length + ((previous != null) ? -previous.length : REPLY_BYTES));
			trim();
		}
	}

	private static Call call(SerfMessage.Query query) {
		return new Call(new Sender(query.sourceNode(), query.run()), query.id());
	}

	private @Nullable Window admit(Sender sender, long now) {
		if (this.aging.tryAcquire(now)) {
			this.windows.values().removeIf(Window::age);
		}
		if (this.windows.size() >= this.memory.limit() / 4 / SENDER_BYTES || MessageChecks.isTooLong(sender.name())) {
			return null;
		}
		Window window = new Window();
		this.windows.put(sender, window);
		this.memory.add(window.bytes());
		if (Integer.bitCount(this.windows.size()) == 1) {
			this.windows.values().forEach(Window::shrink);
		}
		return window;
	}

	private void trim() {
		Iterator<byte[]> oldest = this.replies.values().iterator();
		while (oldest.hasNext() && this.memory.used() > this.memory.limit()) {
			this.memory.add(-oldest.next().length - REPLY_BYTES);
			oldest.remove();
		}
	}

	enum Verdict {

		/** The query must run. */
		NEW,

		/** It has arrived before, or is too old to tell. */
		DUPLICATE,

		/** An earlier process of this member may have run it. */
		OTHER_RUN,

		/** There is no room to remember its sender. */
		FULL

	}

	private record Sender(String name, long run) {
	}

	private record Call(Sender sender, long id) {
	}

	/** The IDs of one sender that have arrived. */
	private final class Window {

		/** The ID of the first bit. All earlier IDs count as arrived. */
		private long first;

		private BitSet bits = new BitSet();

		private int idlePeriods;

		boolean contains(long id) {
			return id < this.first || (id - this.first < this.bits.length() && this.bits.get((int) (id - this.first)));
		}

		void add(long id) {
			long before = bytes();
			// the windows are halved whenever the number of senders doubles
			long size = Math.min(MAX_WINDOW,
					DirectQueries.this.memory.limit() / 2 / Integer.highestOneBit(DirectQueries.this.windows.size()));
			if (id - this.first >= size) {
				long shift = id - this.first - size / 2;
				this.bits = this.bits.get((int) Math.min(shift, this.bits.length()), this.bits.length());
				this.first += shift;
			}
			this.bits.set((int) (id - this.first));
			DirectQueries.this.memory.add(bytes() - before);
		}

		void shrink() {
			if (!this.bits.isEmpty()) {
				add(this.first + this.bits.length() - 1);
			}
		}

		/** Counts an idle period, and returns whether the window has expired. */
		boolean age() {
			boolean expired = ++this.idlePeriods > IDLE_PERIODS;
			DirectQueries.this.memory.add(expired ? -bytes() : 0);
			return expired;
		}

		long bytes() {
			return (long) SENDER_BYTES + this.bits.size() / Byte.SIZE;
		}

	}

}
