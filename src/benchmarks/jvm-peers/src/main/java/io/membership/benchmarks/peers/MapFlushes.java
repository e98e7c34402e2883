package io.membership.benchmarks.peers;

import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

import io.membership.benchmarks.peers.MapLibrary.Flag;
import io.membership.benchmarks.peers.MapMember.Step;

/** Measures the CPU time of a write that waits until another member has a copy. */
final class MapFlushes {

	static final List<String> COLUMNS = List.of("one writer, CPU time per write, µs",
			"concurrent writers, CPU time per write, µs");

	private static final int WRITES = 1000;

	private final MapCluster cluster;

	MapFlushes(MapCluster cluster) {
		this.cluster = cluster;
	}

	List<String> measure(int entries, int warmUpPairs, int pairs) throws Exception {
		for (int side = 0; side < 2; side++) {
			MapLibrary map = this.cluster.library(side);
			this.cluster.openNewMap(side, Step.OPEN_RECORDS);
			MapCluster.write(entries, (number) -> map.preload(MapCluster.key(number), Flag.of(number)));
		}
		this.cluster.runOnAll(Step.AWAIT_ENTRIES, 0, entries);
		return List.of(measure(warmUpPairs, pairs, (side) -> turn(side, entries, false)),
				measure(warmUpPairs, pairs, (side) -> turn(side, entries, true)));
	}

	private static String measure(int warmUpPairs, int pairs, MapTurns.Turn<Double> turn) throws Exception {
		MapTurns.measure(warmUpPairs, turn);
		return MapTurns.measure(pairs, turn).cell("%,.0f", Double::doubleValue);
	}

	/** Returns the microseconds that all members together spend on a write. */
	private double turn(int side, int entries, boolean concurrent) throws Exception {
		MapLibrary map = this.cluster.library(side);
		IntConsumer writer = (number) -> map.putDurably(MapCluster.key(number % entries), Flag.of(number));
		long before = readCpuNanos();
		if (concurrent) {
			MapCluster.write(WRITES, writer);
		}
		else {
			IntStream.range(0, WRITES).forEach(writer);
		}
		return (readCpuNanos() - before) / 1e3 / WRITES;
	}

	private long readCpuNanos() throws Exception {
		long nanos = 0;
		for (int member = 0; member < MapCluster.MEMBERS; member++) {
			nanos += this.cluster.run(member, Step.CPU_TIME, 0, 0);
		}
		return nanos;
	}

}
