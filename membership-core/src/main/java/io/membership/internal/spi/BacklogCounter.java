package io.membership.internal.spi;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the messages that one run of a member has accepted and holds outside of its
 * gossip queues. Each queue adds a message when it arrives and removes it when it moves
 * on, so that the metrics include it in the queue depth. Thread-safe.
 */
public final class BacklogCounter {

	private final AtomicInteger depth = new AtomicInteger();

	private final AtomicLong bytes = new AtomicLong();

	public void add(int size) {
		this.depth.incrementAndGet();
		this.bytes.addAndGet(size);
	}

	public void remove(int size) {
		this.depth.decrementAndGet();
		this.bytes.addAndGet(-size);
	}

	/** Returns the number of messages. */
	public int depth() {
		return this.depth.get();
	}

	public long bytes() {
		return this.bytes.get();
	}

}
