package io.membership.campaign;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

import io.membership.testing.OutputOfFailedTests;

/**
 * Plays many seeds: those that failed before, and new ones. Stores a seed that fails, so
 * that every later campaign plays it.
 */
final class Campaign {

	private static final int REPORTED = 5;

	/** Every so many seeds one is played twice. */
	private static final int PLAYED_TWICE = 50;

	private final Path knownSeeds;

	private final Report report = new Report();

	private final BranchCoverage reached = new BranchCoverage();

	private final List<String> failures = new ArrayList<>();

	private final List<Variant> failed = new ArrayList<>();

	/**
	 * Creates a campaign.
	 * @param knownSeeds the file with the seeds that have failed: one a line, the rest of
	 * the line is a comment
	 */
	Campaign(Path knownSeeds) {
		this.knownSeeds = knownSeeds;
	}

	/** The seeds that have failed before. */
	List<Long> known() {
		try {
			return Files.readAllLines(this.knownSeeds)
				.stream()
				.map((line) -> line.strip().split("\\s+", 2)[0])
				.filter((word) -> !word.isEmpty() && !word.startsWith("#"))
				.map(Long::valueOf)
				.distinct()
				.toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Plays seeds, as many at the same time as there are processors. */
	void play(Collection<Long> seeds) {
		playVariants(seeds.stream().map(Variant::of).toList());
	}

	void playVariants(Collection<Variant> variants) {
		variants.parallelStream().forEach(this::play);
	}

	private void play(Variant variant) {
		try {
			long hash = new Trial(variant, this.report, this.reached).play();
			if (variant.seed() % PLAYED_TWICE == 0 && new Trial(variant, new Report(), this.reached).play() != hash) {
				throw new AssertionError("seed " + variant.seed() + " does not play the same twice");
			}
		}
		catch (AssertionError ex) {
			failed(variant, String.valueOf(ex.getMessage()));
		}
	}

	private synchronized void failed(Variant variant, String message) {
		this.failures.add(message);
		this.failed.add(variant);
	}

	/**
	 * Adds the new seeds that have failed to the file, unless they were shifted and would
	 * not fail again without that.
	 */
	void remember() {
		if (System.getProperty(OutputOfFailedTests.SHIFT_PROPERTY) != null) {
			return;
		}
		List<Long> known = known();
		List<String> lines = this.failed.stream()
			.map(Variant::seed)
			.filter((seed) -> !known.contains(seed))
			.map(String::valueOf)
			.toList();
		try {
			Files.write(this.knownSeeds, lines, StandardOpenOption.APPEND);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** The failures, or an empty text. */
	synchronized String failures() {
		return this.failures.isEmpty() ? ""
				: this.failures.size() + " seeds failed: " + this.failed.stream().map(Variant::seed).toList()
						+ "\nSee the timeline of one with " + this.failed.get(0) + "\n\n"
						+ String.join("\n\n", this.failures.subList(0, Math.min(REPORTED, this.failures.size())));
	}

	BranchCoverage reached() {
		return this.reached;
	}

	Report report() {
		return this.report;
	}

}
