package io.membership.benchmarks.startup;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

import io.membership.benchmarks.Measurement;
import io.membership.benchmarks.Percentiles;

/** Prints the records of the startup benchmark as a Markdown table. */
public final class StartupTable {

	private static final String HEADER = """
			| AOT cache | application | CPU time, s | added | duration, s | added | classes | allocated, MiB \
			| resident, MiB | threads | shutdown, s | jars, MiB |
			| --- | --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: |""";

	private static final double MILLIS_PER_SECOND = 1000;

	private static final double KIB_PER_MIB = 1024;

	private final List<Measurement> records = new ArrayList<>();

	private StartupTable() {
	}

	/**
	 * Prints the table.
	 * @param files the file with the records of one run
	 * @param out receives the table
	 * @throws IOException if the file cannot be read
	 */
	public static void print(List<String> files, PrintStream out) throws IOException {
		if (files.size() != 1) {
			throw new IllegalArgumentException("usage: java -jar benchmarks.jar startup-table FILE");
		}
		StartupTable table = new StartupTable();
		for (String line : Files.readAllLines(Path.of(files.getFirst()))) {
			Measurement measured = Measurement.parse(line);
			if (measured != null) {
				table.records.add(measured);
			}
		}
		out.println(HEADER);
		for (Cache cache : Cache.values()) {
			for (Library library : Library.values()) {
				table.printRow(cache, library, out);
			}
		}
	}

	private void printRow(Cache cache, Library library, PrintStream out) {
		out.printf(Locale.ROOT, "| %s | %s | %.2f | %s | %.2f | %s | %,.0f | %.0f | %.0f | %.0f | %.2f | %.1f |%n",
				cache.label(), library.impl(), median(cache, library, "cpu_ms") / MILLIS_PER_SECOND,
				added(cache, library, "cpu_ms"), median(cache, library, "started_ms") / MILLIS_PER_SECOND,
				added(cache, library, "started_ms"), median(cache, library, "classes"),
				median(cache, library, "allocated_kb") / KIB_PER_MIB, median(cache, library, "rss_mb"),
				median(cache, library, "threads"), median(cache, library, "stop_ms") / MILLIS_PER_SECOND,
				median(cache, library, "jars_kb") / KIB_PER_MIB);
	}

	/** Compares within each round, because the machine's speed drifts between rounds. */
	private String added(Cache cache, Library library, String metric) {
		if (library == Library.NONE) {
			return "";
		}
		Map<Integer, Double> plain = byRound(cache, Library.NONE, metric);
		Percentiles percent = Percentiles.of(byRound(cache, library, metric).entrySet()
			.stream()
			.filter((round) -> plain.containsKey(round.getKey()))
			.mapToDouble((round) -> 100 * (round.getValue() / plain.getOrDefault(round.getKey(), Double.NaN) - 1))
			.toArray());
		return String.format(Locale.ROOT, "%+.0f%% (%+.0f to %+.0f)", percent.at(0.5), percent.at(0), percent.at(1));
	}

	private double median(Cache cache, Library library, String metric) {
		return Percentiles
			.of(byRound(cache, library, metric).values().stream().mapToDouble(Double::doubleValue).toArray())
			.at(0.5);
	}

	private Map<Integer, Double> byRound(Cache cache, Library library, String metric) {
		return this.records.stream()
			.filter((measured) -> measured.config().equals(cache.label()) && measured.impl().equals(library.impl())
					&& measured.metric().equals(metric))
			.collect(Collectors.toMap(Measurement::run, Measurement::value));
	}

}
