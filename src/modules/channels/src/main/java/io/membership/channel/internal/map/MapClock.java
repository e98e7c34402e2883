package io.membership.channel.internal.map;

import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;

import io.membership.internal.spi.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * The time of a member's maps: a hybrid logical clock for versions, and a monotonic clock
 * for expiry. Both continue across the runs of the member. A timestamp is the wall clock
 * in milliseconds, followed by a counter of 16 bits. Thread-safe.
 */
final class MapClock {

	private record Run(NodeRuntime runtime, long originNanos) {
	}

	private static final int COUNTER_BITS = 16;

	/** About the year 3000, which leaves room for {@link #MAX_LEAD} in a timestamp. */
	private static final long MAX_WALL_CLOCK_MILLIS = 1L << 45;

	/**
	 * About 500 years. The limit moves with the wall clock, because no write could
	 * supersede a timestamp at a fixed limit.
	 */
	private static final long MAX_LEAD = 1L << (44 + COUNTER_BITS);

	/**
	 * A minute. Following a clock that is further ahead would stop the timestamps of all
	 * members until real time has caught up, and writes could no longer be ordered.
	 */
	private static final long MAX_FOLLOWED_LEAD = 60_000L << COUNTER_BITS;

	private final AtomicLong latestTimestamp = new AtomicLong();

	private volatile @Nullable Run run;

	void start(NodeRuntime runtime) {
		this.run = new Run(runtime, runtime.nanoTime() - nanoTime());
	}

	/** Returns the runtime of the latest run; {@code null} before the first. */
	@Nullable NodeRuntime runtime() {
		Run current = this.run;
		return (current != null) ? current.runtime() : null;
	}

	/** Returns the monotonic time since the first start. */
	long nanoTime() {
		Run current = this.run;
		return (current != null) ? current.runtime().nanoTime() - current.originNanos() : 0;
	}

	long millis() {
		return nanoTime() / 1_000_000;
	}

	/** Returns a timestamp above all that this member has followed. */
	long nextTimestamp() {
		long wallClock = wallClock();
		// This member's own clock may have been ahead.
		long latest = this.latestTimestamp.updateAndGet((last) -> (last - wallClock > MAX_FOLLOWED_LEAD) ? 0 : last);
		return Math.max(latest + 1, wallClock);
	}

	/** Returns whether a timestamp is too far ahead for this clock to follow. */
	boolean isFarAhead(long timestamp) {
		return timestamp - wallClock() > MAX_FOLLOWED_LEAD;
	}

	/** Returns whether a timestamp is within a minute of the wall clock. */
	boolean isRecent(long timestamp) {
		return Math.abs(timestamp - wallClock()) <= MAX_FOLLOWED_LEAD;
	}

	/**
	 * Advances the clock to the timestamp of a local or remote write, unless it is far
	 * ahead.
	 * @return {@code false} if it is too absurd to accept
	 */
	boolean observe(long timestamp) {
		if (timestamp <= this.latestTimestamp.get()) {
			return timestamp >= 0;
		}
		long lead = timestamp - wallClock();
		if (lead <= MAX_FOLLOWED_LEAD) {
			this.latestTimestamp.accumulateAndGet(timestamp, Math::max);
		}
		return lead < MAX_LEAD;
	}

	private long wallClock() {
		NodeRuntime runtime = runtime();
		// A bean can write before the member has a runtime.
		long millis = (runtime != null) ? runtime.wallClock().toEpochMilli() : InstantSource.system().millis();
		return Math.max(0, Math.min(millis, MAX_WALL_CLOCK_MILLIS)) << COUNTER_BITS;
	}

}
