package io.membership.benchmarks.peers;

import java.io.PrintStream;
import java.util.List;

/**
 * Compares the replicated map with Hazelcast's, and prints Markdown tables. Both
 * libraries take turns in the same three JVMs.
 */
public final class MapBenchmark {

	private static final int WARM_UP_PAIRS = Integer.getInteger("warm-up", 7);

	private MapBenchmark() {
	}

	/**
	 * Runs the benchmark.
	 * @param args the number of pairs, and the rows; see {@code run-map.sh}
	 * @throws Exception if a member does not start, or a write is lost
	 */
	public static void main(String[] args) throws Exception {
		System.setProperty("java.net.preferIPv4Stack", "true");
		PrintStream out = System.out;
		System.setOut(System.err);
		// the threads of the libraries would keep the JVM running
		Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
			thread.getThreadGroup().uncaughtException(thread, failure);
			Runtime.getRuntime().halt(1);
		});
		MapCluster cluster = new MapCluster();
		if (Applications.INDEX > 0) {
			cluster.serve(out);
		}
		else {
			cluster.start();
			measure(cluster, Integer.parseInt(args[0]), List.of(args).subList(1, args.length), out);
		}
		Runtime.getRuntime().halt(0);
	}

	private static void measure(MapCluster cluster, int pairs, List<String> rows, PrintStream out) throws Exception {
		MapCatchUps catchUps = new MapCatchUps(cluster);
		List<String> printedColumns = List.of();
		String suffix = "";
		for (String row : rows) {
			System.err.println("# " + row);
			if (row.equals("key")) {
				// each row restarts our members
				cluster.runOnAll(MapMember.Step.USE_KEY, 0, 0);
				suffix = ", with a key";
				continue;
			}
			String[] words = row.split(":", -1);
			int entries = Integer.parseInt(words[1]);
			Result result = switch (words[0]) {
				case "writes" ->
					new Result(MapWrites.COLUMNS, new MapWrites(cluster).measure(entries, WARM_UP_PAIRS, pairs));
				case "flushes" ->
					new Result(MapFlushes.COLUMNS, new MapFlushes(cluster).measure(entries, WARM_UP_PAIRS, pairs));
				case "reads" ->
					new Result(MapReads.COLUMNS, new MapReads(cluster).measure(entries, WARM_UP_PAIRS, pairs));
				case "strings", "records" -> new Result(MapCatchUps.COLUMNS, catchUps.measure(entries,
						words[0].equals("records"), Integer.parseInt(words[2]), WARM_UP_PAIRS, pairs));
				default -> throw new IllegalArgumentException("Unknown row " + row);
			};
			if (!result.columns().equals(printedColumns)) {
				printedColumns = result.columns();
				out.println("\n| | " + String.join(" | ", printedColumns) + " |");
				out.println("| --- |" + " ---: |".repeat(printedColumns.size()));
			}
			out.println("| " + row + suffix + " | " + String.join(" | ", result.cells()) + " |");
		}
	}

	private record Result(List<String> columns, List<String> cells) {
	}

}
