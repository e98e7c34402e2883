package io.membership.campaign;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.slf4j.LoggerFactory;

/** Plays a campaign for {@code src/testing/scripts/mutants.sh}. */
final class MutantRun {

	private MutantRun() {
	}

	/**
	 * Prints the failures, and exits with 1 if there are any.
	 * @param args {@code seeds}, the first seed and how many to play until one fails; or
	 * {@code ledger} or {@code differential}, a seed and a fault
	 */
	public static void main(String[] args) {
		((Logger) LoggerFactory.getLogger("io.membership")).setLevel(Level.OFF);
		long seed = Long.parseLong(args[1]);
		Campaign campaign = new Campaign(Path.of("none"));
		String differences = "";
		if (args[0].equals("seeds")) {
			LongStream.range(seed, seed + Long.parseLong(args[2]))
				.parallel()
				.filter((next) -> campaign.failures().isEmpty())
				.forEach((next) -> campaign.play(List.of(next)));
		}
		else if (args[0].equals("ledger")) {
			campaign.playVariants(List.of(Variant.of(seed, Fault.valueOf(args[2]))));
		}
		else {
			differences = String.join("\n", Differential.failures(List.of(Variant.of(seed, Fault.valueOf(args[2])))));
		}
		String failures = campaign.failures() + differences;
		System.out.println(failures);
		System.exit(failures.isEmpty() ? 0 : 1);
	}

}
