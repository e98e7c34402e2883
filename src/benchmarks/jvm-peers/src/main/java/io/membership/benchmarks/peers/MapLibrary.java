package io.membership.benchmarks.peers;

import java.time.Duration;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/** One library's member in the {@link MapBenchmark}, which has one map open at a time. */
interface MapLibrary {

	/** Starts the member, and returns when it has joined the cluster. */
	void start();

	/** Discards this member's copy of the open map, until {@link #open} fetches it. */
	default void forget() {
		stop();
		start();
	}

	/** Leaves the cluster. */
	void stop();

	/** Returns whether the cluster has this many members, and is not rebalancing. */
	boolean isSettled(int members);

	void open(String name, Class<?> valueType);

	/** Frees the open map in the whole cluster, if the library can. */
	default void destroy() {
	}

	void put(String key, Object value);

	void put(String key, Object value, Duration timeToLive);

	/** Returns when the write would survive a crash of this member. */
	void putDurably(String key, Object value);

	/** Adds an entry to the map that {@link #putDurably} writes to. */
	default void preload(String key, Object value) {
		put(key, value);
	}

	@Nullable Object get(String key);

	int size();

	boolean isEmpty();

	/** Reports each {@link Flag} that is written to the open map from now on. */
	void listen(Consumer<Flag> listener);

	/**
	 * A value of about 55 bytes as JSON, and those of its owner.
	 *
	 * @param writtenNanos the time of the write. On Linux, all processes share the clock
	 */
	record Flag(String owner, boolean enabled, long writtenNanos) {

		static Flag of(int number) {
			return new Flag("team-" + number % 100, number % 2 == 0, System.nanoTime());
		}

	}

}
