package io.membership.benchmarks.peers;

import java.util.function.Consumer;

/** One library's member in the {@link MapBenchmark}, which has one map open at a time. */
interface MapLibrary {

	/** Starts the member, and returns when it has joined the cluster. */
	void start();

	/** Leaves the cluster. */
	void stop();

	/** Returns whether the cluster has this many members, and is not rebalancing. */
	boolean isSettled(int members);

	void open(String name);

	void put(String key, Flag value);

	int size();

	/** Reports each value that is written to the open map from now on. */
	void listen(Consumer<Flag> listener);

	/**
	 * A small value, of about 70 bytes as JSON.
	 *
	 * @param writtenNanos the time of the write. On Linux, all processes share the clock
	 */
	record Flag(String owner, boolean enabled, long writtenNanos) {
	}

}
