package io.membership.channel.internal.state;

import java.util.concurrent.atomic.AtomicLongArray;

import io.membership.channel.ChannelMetrics;

/** The implementation of {@link ChannelMetrics}. Thread-safe. */
final class ChannelCounters implements ChannelMetrics {

	private final AtomicLongArray counters = new AtomicLongArray(Counter.values().length);

	@Override
	public long count(Counter counter) {
		return this.counters.get(counter.ordinal());
	}

	void increment(Counter counter) {
		this.counters.incrementAndGet(counter.ordinal());
	}

	void add(Counter counter, long amount) {
		this.counters.addAndGet(counter.ordinal(), amount);
	}

}
