package io.membership.internal.spi;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Metrics of one or more mailboxes: pending, merged and dropped events. Counters are
 * monotonic. Every method may be called from any thread and never blocks.
 */
public final class MailboxMetrics {

	private final AtomicInteger depth = new AtomicInteger();

	private final AtomicLong merged = new AtomicLong();

	private final AtomicLong dropped = new AtomicLong();

	private final AtomicLong errors = new AtomicLong();

	/**
	 * Returns the number of events that wait for a receiver. An event that waits for two
	 * receivers counts twice.
	 */
	public int depth() {
		return this.depth.get();
	}

	/**
	 * Returns the number of events not delivered because they were merged into another
	 * one of the same key, or had no net effect.
	 */
	public long merged() {
		return this.merged.get();
	}

	/** Returns the number of events dropped because a mailbox was full. */
	public long dropped() {
		return this.dropped.get();
	}

	/** Returns the number of exceptions that receivers have thrown. */
	public long errors() {
		return this.errors.get();
	}

	/** Counts an exception that a listener or delegate has thrown. */
	public void recordFailure() {
		this.errors.incrementAndGet();
	}

	void adjustDepth(int change) {
		this.depth.addAndGet(change);
	}

	void recordMerged(int count) {
		this.merged.addAndGet(count);
	}

	long recordDropped(int count) {
		return this.dropped.addAndGet(count);
	}

}
