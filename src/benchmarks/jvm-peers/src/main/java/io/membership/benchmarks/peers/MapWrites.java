package io.membership.benchmarks.peers;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.membership.benchmarks.Percentiles;
import io.membership.benchmarks.peers.MapLibrary.Flag;
import io.membership.benchmarks.peers.MapMember.Step;

/** Measures the rate and the delay of writes, and the heap that an entry takes. */
final class MapWrites {

	static final List<String> COLUMNS = List.of("writes per second", "delay, median, ms", "delay, 99th percentile, ms",
			"heap per entry, bytes");

	private static final int TIMED_WRITES = 300;

	private static final int WARM_UP_WRITES = 4000;

	private static final long WARM_UP_PAUSE_NANOS = 300_000;

	private final MapCluster cluster;

	MapWrites(MapCluster cluster) {
		this.cluster = cluster;
	}

	List<String> measure(int entries, int warmUpPairs, int pairs) throws Exception {
		MapTurns.measure(warmUpPairs, (side) -> turn(side, entries));
		MapTurns<Turn> turns = MapTurns.measure(pairs, (side) -> turn(side, entries));
		return List.of(turns.cell("%,.0f", Turn::writesPerSecond), turns.cell("%.2f", Turn::medianDelayMillis),
				turns.cell("%.2f", Turn::tailDelayMillis), turns.cell("%,.0f", Turn::heapPerEntry));
	}

	private Turn turn(int side, int entries) throws Exception {
		this.cluster.openNewMap(side, Step.OPEN_RECORDS);
		long emptyHeap = this.cluster.run(1, Step.HEAP, side, 0);
		long start = System.nanoTime();
		MapCluster.write(entries, (number) -> write(side, number));
		this.cluster.runOnAll(Step.AWAIT_ENTRIES, side, entries);
		double writesPerSecond = entries * 1e9 / (System.nanoTime() - start);
		Percentiles delays = timeWrites(side);
		double heapPerEntry = (double) (this.cluster.run(1, Step.HEAP, side, 0) - emptyHeap) / entries;
		return new Turn(writesPerSecond, delays.at(0.5), delays.at(0.99), heapPerEntry);
	}

	/** Returns the milliseconds from single writes until all listeners have them. */
	private Percentiles timeWrites(int side) throws Exception {
		// the fill is batched, so it leaves the path of a single write uncompiled
		for (int number = 0; number < WARM_UP_WRITES; number++) {
			write(side, number % TIMED_WRITES);
			LockSupport.parkNanos(WARM_UP_PAUSE_NANOS);
		}
		// lets the events of these writes end
		TimeUnit.MILLISECONDS.sleep(500);
		this.cluster.runOnAll(Step.LISTEN, side, 0);
		double[] delays = new double[TIMED_WRITES];
		for (int number = 0; number < TIMED_WRITES; number++) {
			write(side, number);
			// the commands would compete with the write for the processors
			TimeUnit.MILLISECONDS.sleep(3);
			delays[number] = this.cluster.runOnAll(Step.NEXT_DELAY, side, 0) / 1e6;
		}
		return Percentiles.of(delays);
	}

	private void write(int side, int number) {
		this.cluster.library(side).put(MapCluster.key(number), Flag.of(number));
	}

	private record Turn(double writesPerSecond, double medianDelayMillis, double tailDelayMillis, double heapPerEntry) {
	}

}
