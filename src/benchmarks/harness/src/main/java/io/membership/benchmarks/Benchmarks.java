package io.membership.benchmarks;

import java.util.Arrays;

import io.membership.benchmarks.cluster.ClusterBenchmark;
import io.membership.benchmarks.crowd.CrowdBenchmark;
import io.membership.benchmarks.growth.GrowthBenchmark;
import io.membership.benchmarks.startup.StartupBenchmark;
import io.membership.benchmarks.startup.StartupTable;

/**
 * The main program, with the commands {@code cluster}, {@code startup},
 * {@code startup-table}, {@code growth}, {@code crowd}, {@code plot} and {@code compare}.
 * Records go to standard output, messages to standard error.
 */
public final class Benchmarks {

	private static final String USAGE = """
			usage: java -jar benchmarks.jar COMMAND
			  cluster [options]      a cluster on loopback; -h lists the options
			  startup FOLDER ROUNDS  the start of an application with and without the starter; use run-startup.sh
			  startup-table FILE     a table of the records of startup
			  growth VARIANT N       a simulated cluster of N members: starter, plain-gossip or discovery-and-jobs
			  crowd ...              one real member in a large cluster; use run-crowd.sh
			  plot FILE...           a picture (SVG) of the records of growth or crowd
			  compare FILE...        a table of the records in the files, with ratios of medians
			""";

	private Benchmarks() {
	}

	/**
	 * Runs a command.
	 * @param args the command and its options
	 * @throws Exception if the command fails
	 */
	public static void main(String[] args) throws Exception {
		String command = (args.length > 0) ? args[0] : "";
		String[] options = (args.length > 0) ? Arrays.copyOfRange(args, 1, args.length) : args;
		// The members' log is not part of the measurement, and nothing here configures
		// one.
		System.setProperty("slf4j.internal.verbosity", "ERROR");
		switch (command) {
			case "cluster" -> ClusterBenchmark.run(options, System.out);
			case "startup" -> StartupBenchmark.run(options, System.out);
			case "startup-table" -> StartupTable.print(Arrays.asList(options), System.out);
			case "growth" -> GrowthBenchmark.run(options, System.out);
			case "crowd" -> CrowdBenchmark.run(options, System.out);
			case "plot" -> Plot.print(Arrays.asList(options), System.out);
			case "compare" -> Comparison.print(Arrays.asList(options), System.out);
			default -> {
				System.err.print(USAGE);
				System.exit(2);
			}
		}
		// Threads that are not daemons must not keep a finished measurement alive.
		System.exit(0);
	}

}
