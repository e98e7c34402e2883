package io.membership.benchmarks.peers;

import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import io.membership.benchmarks.peers.MapLibrary.Flag;
import io.membership.benchmarks.peers.MapMember.Step;
import org.jspecify.annotations.Nullable;

/**
 * Measures the CPU time in which a running member fetches a map. What the same steps cost
 * with an empty map is subtracted, because the members of both libraries use some time
 * while they are idle.
 */
final class MapCatchUps {

	static final List<String> COLUMNS = List.of("CPU time, ratio", "CPU time, ms", "of the sources, µs per entry",
			"allocated, MB");

	private static final int NEWCOMER = MapCluster.MEMBERS - 1;

	/** Includes the work that follows the last entry, such as events and repairs. */
	private static final long AFTERMATH_MILLIS = 1500;

	private static final int FLAG_BYTES = 55;

	private final MapCluster cluster;

	private @Nullable MapTurns<Turn> empty;

	MapCatchUps(MapCluster cluster) {
		this.cluster = cluster;
	}

	List<String> measure(int entries, boolean records, int valueBytes, int warmUpPairs, int pairs) throws Exception {
		Step open = records ? Step.OPEN_RECORDS : Step.OPEN_STRINGS;
		MapTurns.Turn<Turn> turn = fill(entries, open, valueBytes);
		MapTurns.measure(warmUpPairs, turn);
		MapTurns<Turn> full = MapTurns.measure(pairs, turn);
		MapTurns<Turn> baseline = (this.empty != null) ? this.empty : MapTurns.measure(pairs, fill(0, open, 0));
		this.empty = baseline;
		MapTurns<Turn> net = new MapTurns<>(List.of(subtract(full, baseline, 0), subtract(full, baseline, 1)));
		return List.of(String.format(Locale.ROOT, "%.2f", net.median(0, Turn::millis) / net.median(1, Turn::millis)),
				net.cell("%,.0f", Turn::millis), net.cell("%.2f", (one) -> one.sourceMillis() * 1e3 / entries),
				net.cell("%,.0f", Turn::megabytes));
	}

	private static List<Turn> subtract(MapTurns<Turn> full, MapTurns<Turn> empty, int side) {
		return full.sides()
			.get(side)
			.stream()
			.map((turn) -> new Turn(turn.millis() - empty.median(side, Turn::millis),
					turn.sourceMillis() - empty.median(side, Turn::sourceMillis),
					turn.megabytes() - empty.median(side, Turn::megabytes)))
			.toList();
	}

	/** Fills a new map of each library, and returns the turn that fetches it. */
	private MapTurns.Turn<Turn> fill(int entries, Step open, int valueBytes) throws Exception {
		int[] maps = new int[2];
		for (int side = 0; side < 2; side++) {
			maps[side] = this.cluster.openNewMap(side, open);
			MapLibrary library = this.cluster.library(side);
			MapCluster.write(entries, (number) -> library.put(MapCluster.key(number), value(open, valueBytes, number)));
			this.cluster.runOnAll(Step.AWAIT_ENTRIES, side, entries);
		}
		return (side) -> catchUp(side, open, maps[side], entries);
	}

	private static Object value(Step open, int bytes, int number) {
		return (open == Step.OPEN_STRINGS) ? Note.randomText(bytes, new Random(number))
				: new Flag(Note.randomText(bytes - FLAG_BYTES, new Random(number)), true, System.nanoTime());
	}

	private Turn catchUp(int side, Step open, int map, int entries) throws Exception {
		this.cluster.run(NEWCOMER, Step.FORGET, side, 0);
		this.cluster.runOnAll(Step.SETTLE, side, MapCluster.MEMBERS);
		// collects the garbage of the start and of the other library's turn
		this.cluster.runOnAll(Step.HEAP, side, 0);
		Turn before = readUsage();
		this.cluster.run(NEWCOMER, open, side, map);
		this.cluster.run(NEWCOMER, Step.AWAIT_ENTRIES, side, entries);
		TimeUnit.MILLISECONDS.sleep(AFTERMATH_MILLIS);
		Turn after = readUsage();
		return new Turn(after.millis() - before.millis(), after.sourceMillis() - before.sourceMillis(),
				after.megabytes() - before.megabytes());
	}

	private Turn readUsage() throws Exception {
		long nanos = 0;
		long sourceNanos = 0;
		long bytes = 0;
		for (int member = 0; member < MapCluster.MEMBERS; member++) {
			long used = this.cluster.run(member, Step.CPU_TIME, 0, 0);
			nanos += used;
			sourceNanos += (member != NEWCOMER) ? used : 0;
			bytes += this.cluster.run(member, Step.ALLOCATED, 0, 0);
		}
		return new Turn(nanos / 1e6, sourceNanos / 1e6, bytes / 1e6);
	}

	private record Turn(double millis, double sourceMillis, double megabytes) {
	}

}
