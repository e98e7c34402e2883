package io.membership.campaign;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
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
	 * @param args {@code seeds}, {@code ledger} or {@code differential}; the first seed;
	 * how many to play until one fails; and for the last two, the only fault
	 */
	public static void main(String[] args) {
		((Logger) LoggerFactory.getLogger("io.membership")).setLevel(Level.OFF);
		long first = Long.parseLong(args[1]);
		Fault focus = args[0].equals("seeds") ? null : Fault.valueOf(args[3]);
		Optional<String> failure = LongStream.range(first, first + Long.parseLong(args[2]))
			.mapToObj((seed) -> Variant.of(seed, focus))
			.map((variant) -> args[0].equals("differential") ? Differential.failures(List.of(variant))
					: failures(variant))
			.flatMap(List::stream)
			.findFirst();
		failure.ifPresent(System.out::println);
		System.exit(failure.isPresent() ? 1 : 0);
	}

	private static List<String> failures(Variant variant) {
		Campaign campaign = new Campaign(Path.of("none"));
		campaign.playVariants(List.of(variant));
		return campaign.failures().isEmpty() ? List.of() : List.of(campaign.failures());
	}

}
