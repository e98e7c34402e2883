package io.membership.jobs.rollout;

import java.time.Duration;
import java.util.Locale;

import io.membership.simulation.cluster.SimulatedCluster;

/** What has happened in a rollout, for the message of a failure. */
final class Story {

	private final StringBuilder lines = new StringBuilder();

	private final SimulatedCluster cluster;

	Story(SimulatedCluster cluster) {
		this.cluster = cluster;
	}

	void add(String event) {
		this.lines.append("%10s  %s%n".formatted(format(this.cluster.now()), event));
		this.cluster.note(event);
	}

	static String format(Duration time) {
		return String.format(Locale.ROOT, "%.3f s", time.toMillis() / 1000.0);
	}

	@Override
	public String toString() {
		return this.lines.toString();
	}

}
