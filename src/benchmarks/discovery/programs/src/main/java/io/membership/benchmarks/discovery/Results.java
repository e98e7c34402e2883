package io.membership.benchmarks.discovery;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;

import io.membership.benchmarks.discovery.Load.Outcome;

/** The measurements of all rounds with one registry: a row of the table. */
final class Results {

	static final String HEADER = """
			| registry | ready to first call | SIGTERM to last call | `kill -9` to last call | unplugged to last call \
			| lost in callee restart | lost in caller restart | load average |
			| --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: |""";

	final Registry registry;

	final List<Delay> started = new ArrayList<>();

	final List<Delay> stopped = new ArrayList<>();

	final List<Delay> killed = new ArrayList<>();

	final List<Delay> unplugged = new ArrayList<>();

	final List<Outcome> calleeRestart = new ArrayList<>();

	final List<Outcome> callerRestart = new ArrayList<>();

	private final DoubleSummaryStatistics loadAverage = new DoubleSummaryStatistics();

	Results(Registry registry) {
		this.registry = registry;
	}

	void sampleLoadAverage() {
		this.loadAverage.accept(ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
	}

	String row() {
		return String.format(Locale.ROOT, "| %s | %s | %s | %s | %s | %s | %s | %.1f |", this.registry.title,
				median(this.started), median(this.stopped), median(this.killed), median(this.unplugged),
				lost(this.calleeRestart), lost(this.callerRestart), this.loadAverage.getAverage());
	}

	private static Delay median(List<Delay> delays) {
		List<Delay> sorted = delays.stream().sorted(Comparator.comparingLong(Delay::millis)).toList();
		Delay lower = sorted.get((sorted.size() - 1) / 2);
		Delay upper = sorted.get(sorted.size() / 2);
		return new Delay((lower.millis() + upper.millis()) / 2, lower.exceeded() || upper.exceeded());
	}

	private static String lost(List<Outcome> outcomes) {
		return String.format(Locale.ROOT, "%,d of %,d", outcomes.stream().filter(Outcome::lost).count(),
				outcomes.size());
	}

	/** A measured time, or a lower bound if the wait exceeded its limit. */
	record Delay(long millis, boolean exceeded) {

		@Override
		public String toString() {
			String format = this.exceeded ? "> %.0f s" : ((this.millis < 1000) ? "%.2f s" : "%.1f s");
			return String.format(Locale.ROOT, format, this.millis / 1000.0);
		}

	}

}
