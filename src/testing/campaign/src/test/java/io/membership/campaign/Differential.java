package io.membership.campaign;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * Plays scenarios with the defaults and with plain gossip, and finds those in which the
 * defaults are worse. The two make different random choices, so either can be unlucky: a
 * difference counts only if it shows in every take of the scenario.
 */
final class Differential {

	private static final int TAKES = 8;

	private Differential() {
	}

	/** Returns a description of each scenario in which the defaults are worse. */
	static List<String> failures(Collection<Variant> variants) {
		return variants.parallelStream().map(Differential::failure).filter(Objects::nonNull).toList();
	}

	static @Nullable String failure(Variant variant) {
		List<String> worse = new ArrayList<>();
		StringBuilder takes = new StringBuilder();
		for (int take = 0; take < TAKES; take++) {
			Outcome defaults = new Trial(variant.with(false, take), new Report(), new Reached()).measure();
			Outcome plain = new Trial(variant.with(true, take), new Report(), new Reached()).measure();
			if (take == 0) {
				worse.addAll(defaults.worseThan(plain));
			}
			worse.retainAll(defaults.worseThan(plain));
			if (worse.isEmpty()) {
				return null;
			}
			takes.append("\n  defaults: ").append(defaults).append("; plain gossip: ").append(plain);
		}
		return variant + ": the defaults " + String.join(" and ", worse) + "\n" + Scenario.of(variant) + takes;
	}

}
