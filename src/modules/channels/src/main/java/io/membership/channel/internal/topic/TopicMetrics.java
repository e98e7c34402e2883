package io.membership.channel.internal.topic;

import java.util.concurrent.atomic.AtomicLongArray;

/** The counters of all topics of a member. They survive a restart. Thread-safe. */
public final class TopicMetrics {

	/** What is counted. */
	public enum Counter {

		/** Messages of other members that this member has missed permanently. */
		LOST,

		/** Segments that this member has sent, without retransmissions. */
		SEGMENTS,

		/** Segments that this member has retransmitted. */
		RETRANSMITS,

		/** Messages that were refused because the send queue was full. */
		REFUSED,

		/**
		 * Messages that a member had not acknowledged when this one stopped, except
		 * changes of state.
		 */
		ABANDONED,

		/** Nanoseconds during which messages waited for receivers. */
		BACK_PRESSURE_NANOS

	}

	private final AtomicLongArray counts = new AtomicLongArray(Counter.values().length);

	public long count(Counter counter) {
		return this.counts.get(counter.ordinal());
	}

	/** Counts messages that never reached a topic, because this member had stopped. */
	public void recordUnsent(long count) {
		add(Counter.ABANDONED, count);
	}

	void add(Counter counter, long amount) {
		this.counts.addAndGet(counter.ordinal(), amount);
	}

}
