package io.membership.campaign;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

/**
 * Plays scenarios with the defaults and with plain gossip, and finds those in which the
 * defaults are worse. The two make different random choices, so either can be unlucky: a
 * difference counts only if it shows in the first take of the scenario and in nearly all
 * others.
 */
final class Differential {

	/**
	 * With half as many, a difference in two thirds of the takes often passed for real.
	 */
	private static final int TAKES = 24;

	/** The number of takes that may be without the difference. */
	private static final int EXCEPTIONS = 4;

	private Differential() {
	}

	/** Returns a description of each scenario in which the defaults are worse. */
	static List<String> failures(Collection<Variant> variants) {
		return variants.parallelStream().map(Differential::failure).filter(Objects::nonNull).toList();
	}

	static @Nullable String failure(Variant variant) {
		Map<String, Integer> exceptions = new TreeMap<>();
		StringBuilder takes = new StringBuilder();
		for (int take = 0; take < TAKES; take++) {
			Outcome defaults = new Trial(variant.with(false, take), new Report(), new BranchCoverage()).measure();
			Outcome plain = new Trial(variant.with(true, take), new Report(), new BranchCoverage()).measure();
			List<String> worse = defaults.worseThan(plain);
			if (take == 0) {
				worse.forEach((measure) -> exceptions.put(measure, 0));
				if (canOverflowAListener(Scenario.of(variant)) || canOverflowTheEventBuffer(Scenario.of(variant))) {
					exceptions.remove(Outcome.LOSS);
					// the percentile ranks a lost message as a late one
					exceptions.remove(Outcome.DELAY);
				}
			}
			exceptions.replaceAll((measure, count) -> worse.contains(measure) ? count : count + 1);
			exceptions.values().removeIf((count) -> count > EXCEPTIONS);
			if (exceptions.isEmpty()) {
				return null;
			}
			takes.append("\n  defaults: ").append(defaults).append("; plain gossip: ").append(plain);
		}
		return variant + ": the defaults " + String.join(" and ", exceptions.keySet()) + "\n" + Scenario.of(variant)
				+ takes;
	}

	/**
	 * A blocked listener loses the events that do not fit into its queue, so it loses
	 * more if they arrive sooner.
	 */
	private static boolean canOverflowAListener(Scenario scenario) {
		return scenario.settings().queueCapacity() <= 512 && scenario.episodes()
			.stream()
			.anyMatch((episode) -> episode.load() != null && episode.faults().contains(Fault.STUCK_THREADS));
	}

	/**
	 * After a partition, a member gets only the user events that still fit into the event
	 * buffer. The loss therefore depends on how many were published in the meantime.
	 */
	private static boolean canOverflowTheEventBuffer(Scenario scenario) {
		return scenario.episodes()
			.stream()
			.anyMatch((episode) -> episode.load() != null && episode.load().kind == MessageKind.EVENT
					&& episode.faults().stream().anyMatch(Fault::canPartition));
	}

}
