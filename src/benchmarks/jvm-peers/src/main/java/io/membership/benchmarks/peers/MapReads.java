package io.membership.benchmarks.peers;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.membership.benchmarks.peers.MapLibrary.Flag;
import io.membership.benchmarks.peers.MapMember.Step;

/** Measures the CPU time of the thread that reads a map. */
final class MapReads {

	static final List<String> COLUMNS = List.of("get, ns", "get with a time to live, ns",
			"isEmpty while entries expire, µs");

	private static final int GETS = 1_000_000;

	private static final int TIMED_CALLS = 200;

	private static final int WARM_UP_CALLS = 20_000;

	private static final Duration LONGEST_LIFE = Duration.ofMinutes(10);

	private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

	private final MapCluster cluster;

	MapReads(MapCluster cluster) {
		this.cluster = cluster;
	}

	List<String> measure(int entries, int warmUpPairs, int pairs) throws Exception {
		List<String> keys = new ArrayList<>(IntStream.range(0, entries).mapToObj(MapCluster::key).toList());
		Collections.shuffle(keys, new Random(entries));
		for (int side = 0; side < 2; side++) {
			MapLibrary map = this.cluster.library(side);
			this.cluster.openNewMap(side, Step.OPEN_RECORDS);
			MapCluster.write(entries, (number) -> map.put(MapCluster.key(number), Flag.of(number)));
			this.cluster.runOnAll(Step.AWAIT_ENTRIES, side, entries);
		}
		String get = measure(warmUpPairs, pairs, "%,.0f", (side) -> timeGets(this.cluster.library(side), keys));
		for (int side = 0; side < 2; side++) {
			MapLibrary map = this.cluster.library(side);
			MapCluster.write(entries, (number) -> map.put(MapCluster.key(number), Flag.of(number),
					LONGEST_LIFE.multipliedBy(number).dividedBy(entries).plusSeconds(1)));
		}
		return List.of(get, measure(warmUpPairs, pairs, "%,.0f", (side) -> timeGets(this.cluster.library(side), keys)),
				measure(warmUpPairs, pairs, "%.1f", (side) -> timeIsEmpty(this.cluster.library(side))));
	}

	private static String measure(int warmUpPairs, int pairs, String format, MapTurns.Turn<Double> turn)
			throws Exception {
		MapTurns.measure(warmUpPairs, turn);
		return MapTurns.measure(pairs, turn).cell(format, Double::doubleValue);
	}

	/** Returns the mean nanoseconds of a call. */
	private static double timeGets(MapLibrary map, List<String> keys) {
		int found = 0;
		long start = THREADS.getCurrentThreadCpuTime();
		for (int call = 0; call < GETS; call++) {
			found += (map.get(keys.get(call % keys.size())) != null) ? 1 : 0;
		}
		long nanos = THREADS.getCurrentThreadCpuTime() - start;
		if (found < GETS / 2) {
			throw new IllegalStateException("Most entries have expired. Measure fewer of them");
		}
		return (double) nanos / GETS;
	}

	/** Returns the mean microseconds of calls between which entries expire. */
	private static double timeIsEmpty(MapLibrary map) throws InterruptedException {
		for (int call = 0; call < WARM_UP_CALLS; call++) {
			requireEntries(map);
		}
		long nanos = 0;
		for (int call = 0; call < TIMED_CALLS; call++) {
			TimeUnit.MILLISECONDS.sleep(5);
			long start = THREADS.getCurrentThreadCpuTime();
			requireEntries(map);
			nanos += THREADS.getCurrentThreadCpuTime() - start;
		}
		return nanos / 1e3 / TIMED_CALLS;
	}

	private static void requireEntries(MapLibrary map) {
		if (map.isEmpty()) {
			throw new IllegalStateException("All entries have expired");
		}
	}

}
