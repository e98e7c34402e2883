package io.membership.campaign;

import java.time.Duration;

import io.membership.ClusterMember;
import org.jspecify.annotations.Nullable;

/** All members know that one is gone. */
final class Told implements Checker {

	private final Swarm swarm;

	private final String gone;

	Told(Swarm swarm, String gone) {
		this.swarm = swarm;
		this.gone = gone;
	}

	@Override
	public @Nullable String missing() {
		return this.swarm.up()
			.stream()
			.filter((life) -> life.cluster.member(this.gone).filter(ClusterMember::isPresent).isPresent())
			.findFirst()
			.map((life) -> life + " still sees " + this.gone)
			.orElse(null);
	}

	@Override
	public Duration limit() {
		return Duration.ofSeconds(10);
	}

	@Override
	public String toString() {
		return "A crash is detected";
	}

}
