package io.membership.campaign;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

/** After the heal all members know each other's tags. */
final class Tags implements Checker {

	private final Swarm swarm;

	Tags(Swarm swarm) {
		this.swarm = swarm;
	}

	@Override
	public @Nullable String missing() {
		List<Life> up = this.swarm.up();
		Map<String, String> truth = new TreeMap<>();
		up.forEach((life) -> truth.put(life.node.name, life.node.tags()));
		return up.stream()
			.map((life) -> Difference.of(life, life.tags(), truth))
			.filter((difference) -> difference != null)
			.findFirst()
			.orElse(null);
	}

	@Override
	public String toString() {
		return "Member tags converge";
	}

}
