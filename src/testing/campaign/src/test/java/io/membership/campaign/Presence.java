package io.membership.campaign;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

/** After the heal all members see each other alive at their addresses, and no other. */
final class Presence implements Checker {

	private final Swarm swarm;

	Presence(Swarm swarm) {
		this.swarm = swarm;
	}

	@Override
	public @Nullable String missing() {
		List<Life> up = this.swarm.up();
		Map<String, String> truth = new TreeMap<>();
		up.forEach((life) -> truth.put(life.node.name, life.node.text()));
		return up.stream()
			.map((life) -> Difference.of(life, life.addresses(), truth))
			.filter((difference) -> difference != null)
			.findFirst()
			.orElse(null);
	}

	@Override
	public Duration limit() {
		return Duration.ofSeconds(15);
	}

	@Override
	public String toString() {
		return "Member views converge";
	}

}
