package io.membership.benchmarks.discovery;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** Runs the scenario with each registry in turn, and prints the table. */
public final class DiscoveryBenchmark {

	private DiscoveryBenchmark() {
	}

	/**
	 * Runs the benchmark in the network namespace of {@code run-discovery.sh}.
	 * @param arguments the directory of the modules, the directory for logs, the number
	 * of rounds, and the registries
	 */
	public static void main(String[] arguments) throws IOException, InterruptedException {
		int rounds = Integer.parseInt(arguments[2]);
		List<Results> table = Arrays.stream(arguments).skip(3).map(Registry::of).map(Results::new).toList();
		for (int round = 1; round <= rounds; round++) {
			for (Results results : table) {
				Path logs = Path.of(arguments[1], results.registry.id() + "-" + round);
				new Scenario(new Deployment(results.registry, Path.of(arguments[0]), logs), results).run();
				System.err.println("# " + results.row());
			}
		}
		System.out.println(Results.HEADER);
		table.forEach((results) -> System.out.println(results.row()));
		System.out.printf("%nRounds: %d. Cores: %d. %d calls per second, no retries. Times are medians.%n", rounds,
				Runtime.getRuntime().availableProcessors(), Load.CALLS_PER_SECOND);
	}

}
