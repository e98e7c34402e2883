package io.membership.campaign;

import java.util.List;
import java.util.TreeMap;

import io.membership.catalog.LocalService;
import org.jspecify.annotations.Nullable;

/**
 * After the heal every catalog holds the services of the present members as these say,
 * and no passing service of an absent member.
 */
final class Catalogs implements Checker {

	private final Swarm swarm;

	Catalogs(Swarm swarm) {
		this.swarm = swarm;
	}

	@Override
	public @Nullable String missing() {
		List<Life> up = this.swarm.up();
		TreeMap<String, String> truth = new TreeMap<>();
		for (Life life : up) {
			for (LocalService local : life.services.local().services()) {
				truth.put(life.node.name + "/" + local.service().id(), local.service().port() + " " + local.health());
			}
		}
		for (Life life : up) {
			TreeMap<String, String> held = life.catalog();
			held.entrySet().removeIf((entry) -> isCriticalOfAbsent(entry.getKey(), entry.getValue(), up));
			if (!held.equals(truth)) {
				return Difference.of(life, held, truth);
			}
		}
		return null;
	}

	@Override
	public String toString() {
		return "Catalogs converge";
	}

	private static boolean isCriticalOfAbsent(String key, String value, List<Life> up) {
		String member = key.substring(0, key.indexOf('/'));
		return value.endsWith("CRITICAL") && up.stream().noneMatch((life) -> life.node.name.equals(member));
	}

}
