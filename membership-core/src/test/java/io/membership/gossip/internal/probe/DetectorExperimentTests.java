package io.membership.gossip.internal.probe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import io.membership.gossip.internal.probe.DetectorExperiment.Anomaly;
import io.membership.gossip.internal.probe.DetectorExperiment.Detector;
import io.membership.gossip.internal.probe.DetectorExperiment.Result;
import io.membership.gossip.internal.probe.DetectorExperiment.Setup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import static org.assertj.core.api.Assertions.assertThat;

/** Lifeguard's experiment: how many false positives each part of the detector avoids. */
@Tag("slow")
class DetectorExperimentTests {

	private static final Path REPORT = Path.of("target/false-positives.md");

	private static final int MEMBERS = 64;

	private static final int SEEDS = 2;

	@Test
	void theGuardAndLifeguardAvoidNearlyAllFalsePositives() {
		Setup setup = new Setup(24, 5, Anomaly.HELD, Duration.ofMillis(16_384), Duration.ofMillis(64), 1);
		long swim = DetectorExperiment.run(setup, Detector.SWIM).falsePositives();
		long lifeguard = DetectorExperiment.run(setup, Detector.LIFEGUARD).falsePositives();
		long guard = DetectorExperiment.run(setup, Detector.GUARD).falsePositives();
		// enough for the ratios below to be meaningful
		assertThat(swim).isGreaterThan(200);
		// between 1 % and 4 %, depending on the seed
		assertThat(lifeguard).isLessThanOrEqualTo(swim / 25);
		assertThat(guard).isLessThanOrEqualTo(swim / 200);
	}

	/** Most seeds give fewer than ten, but about one in ten gives dozens. */
	@Test
	void theFalseVerdictsOfAnUnhealthyMemberReachFewOthers() {
		long[] reached = new long[5];
		for (int i = 0; i < reached.length; i++) {
			Setup setup = new Setup(MEMBERS, 4, Anomaly.HELD, Duration.ofMillis(16_384), Duration.ofMillis(1024),
					i + 1);
			reached[i] = DetectorExperiment.run(setup, Detector.LIFEGUARD).atHealthy();
		}
		Arrays.sort(reached);
		assertThat(reached[reached.length / 2]).as("median of %s", Arrays.toString(reached)).isLessThan(MEMBERS / 4);
	}

	/** Runs the whole experiment, which takes minutes, and writes the report. */
	@Test
	@EnabledIfSystemProperty(named = "membership.detector.report", matches = "true")
	void thePageShowsTheWholeExperiment() throws IOException {
		StringBuilder runs = new StringBuilder();
		runs.append("| unhealthy | anomaly | detector | false positives at healthy members | at unhealthy members |\n");
		runs.append("| --- | --- | --- | --- | --- |\n");
		Map<Detector, Result> totals = new EnumMap<>(Detector.class);
		for (int unwell : new int[] { 4, 16 }) {
			for (Duration[] times : List.of(of(2048, 64), of(16_384, 64), of(16_384, 1024))) {
				for (Detector detector : Detector.values()) {
					Result result = run(unwell, Anomaly.HELD, times, detector);
					totals.merge(detector, result, Result::plus);
					runs.append(String.format(Locale.ROOT, "| %d | %d ms, every %d ms | %s | %d | %d |\n", unwell,
							times[0].toMillis(), times[0].plus(times[1]).toMillis(), detector.text, result.atHealthy(),
							result.atUnwell()));
				}
			}
		}
		StringBuilder stopped = new StringBuilder();
		for (Detector detector : Detector.values()) {
			Result result = run(16, Anomaly.STOPPED, of(16_384, 64), detector);
			stopped.append(String.format(Locale.ROOT, "| %s | %d | %d |\n", detector.text, result.atHealthy(),
					result.atUnwell()));
		}
		Files.writeString(REPORT,
				"# False positives\n\n## Summary\n" + summary(totals) + "\n## Results by configuration\n" + runs
						+ "\n## Paused processes\n16 members are repeatedly paused for 16384 ms.\n\n"
						+ "| detector | false positives at healthy members | at unhealthy members |\n"
						+ "| --- | --- | --- |\n" + stopped);
		long swim = totals.get(Detector.SWIM).falsePositives();
		assertThat(totals.get(Detector.LIFEGUARD).falsePositives()).isLessThanOrEqualTo(swim / 50);
		assertThat(totals.get(Detector.GUARD).falsePositives()).isLessThanOrEqualTo(swim / 200);
	}

	private static Duration[] of(long duration, long interval) {
		return new Duration[] { Duration.ofMillis(duration), Duration.ofMillis(interval) };
	}

	private static Result run(int unwell, Anomaly anomaly, Duration[] times, Detector detector) {
		Result result = Result.NONE;
		for (int seed = 1; seed <= SEEDS; seed++) {
			result = result
				.plus(DetectorExperiment.run(new Setup(MEMBERS, unwell, anomaly, times[0], times[1], seed), detector));
		}
		return result;
	}

	private static String summary(Map<Detector, Result> totals) {
		StringBuilder table = new StringBuilder();
		table.append("| detector | false positives at healthy members | at unhealthy members | all, in % of SWIM "
				+ "| first detection, median and 99 % | known to all healthy members, median and 99 % "
				+ "| packets, in % of SWIM | bytes, in % of SWIM |\n");
		table.append("| --- | --- | --- | --- | --- | --- | --- | --- |\n");
		Result swim = totals.get(Detector.SWIM);
		totals.forEach((detector,
				result) -> table.append(String.format(Locale.ROOT,
						"| %s | %d | %d | %.2f | %.1f s, %.1f s | %.1f s, %.1f s | %.0f | %.0f |\n", detector.text,
						result.atHealthy(), result.atUnwell(), 100.0 * result.falsePositives() / swim.falsePositives(),
						percentile(result.first(), 50), percentile(result.first(), 99), percentile(result.all(), 50),
						percentile(result.all(), 99), 100.0 * result.packets() / swim.packets(),
						100.0 * result.bytes() / swim.bytes())));
		return table.toString();
	}

	private static double percentile(List<Double> values, int percent) {
		List<Double> sorted = values.stream().sorted().toList();
		return sorted.get(Math.min(sorted.size() - 1, sorted.size() * percent / 100));
	}

}
