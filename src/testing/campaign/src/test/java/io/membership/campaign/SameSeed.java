package io.membership.campaign;

import java.util.stream.Collectors;
import java.util.stream.LongStream;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.slf4j.LoggerFactory;

/** Prints the hashes of some seeds, to be compared with those of another JVM. */
final class SameSeed {

	private static final int SEEDS = 10;

	private SameSeed() {
	}

	public static void main(String[] args) {
		((Logger) LoggerFactory.getLogger("io.membership")).setLevel(Level.OFF);
		System.out.println(hashes());
	}

	static String hashes() {
		return LongStream.rangeClosed(1, SEEDS)
			.mapToObj((seed) -> seed + ": " + new Trial(Variant.of(seed), new Report(), new BranchCoverage()).play())
			.collect(Collectors.joining("\n"));
	}

}
