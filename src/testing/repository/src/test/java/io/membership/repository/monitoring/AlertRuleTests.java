package io.membership.repository.monitoring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.membership.testing.ProgramResult;
import io.membership.testing.PrometheusQuery;
import io.membership.testing.RequiresProgram;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** The alert rules in Prometheus' own test tool. */
class AlertRuleTests {

	private static final Pattern VALUES = Pattern.compile("values: '([^']*)'");

	private static final Pattern RUN = Pattern.compile("(NaN|[\\d.]+)([+-][\\d.]+)?(?:x(\\d+))?");

	@Test
	@RequiresProgram("promtool")
	@Verifies("security-key-warnings")
	void everyAlertFiresWhenItShouldAndAHealthyClusterIsQuiet() {
		run("test", "rules", "alerts-test.yml");
	}

	@Test
	@RequiresProgram("promtool")
	void theSameHoldsAtAScrapeIntervalOfOneMinute(@TempDir Path folder) throws IOException {
		String tests = Files.readString(PrometheusQuery.GRAFANA_FOLDER.resolve("alerts-test.yml"));
		String slower = Pattern.compile("(?=  - name: )")
			.splitAsStream(tests)
			.filter((test) -> !test.contains(" interval: 1m"))
			.map((test) -> VALUES.matcher(test.replace(" interval: 15s", " interval: 1m"))
				.replaceAll((values) -> "values: '" + everyFourth(values.group(1)) + "'"))
			.collect(Collectors.joining());
		assertThat(slower).contains(" interval: 1m");
		Files.copy(PrometheusQuery.GRAFANA_FOLDER.resolve("alerts.yml"), folder.resolve("alerts.yml"));
		run("test", "rules", Files.writeString(folder.resolve("alerts-test.yml"), slower).toString());
	}

	@Test
	@RequiresProgram("promtool")
	void prometheusFindsNoProblemsInTheRules() {
		run("check", "rules", "--lint=all", "--lint-fatal", "alerts.yml");
	}

	@Test
	@Tag("checks")
	void everyGroupFitsMimirsDefaultLimitAndRecordsTheSeriesThatItReads() throws IOException {
		String[] groups = Files.readString(PrometheusQuery.GRAFANA_FOLDER.resolve("alerts.yml")).split("  - name: ");
		assertThat(groups).hasSizeGreaterThan(1).allSatisfy((group) -> {
			assertThat(Pattern.compile("- (alert|record): ").matcher(group).results()).hasSizeLessThanOrEqualTo(20);
			Pattern.compile("\\w+:membership_\\w+:\\w+")
				.matcher(group)
				.results()
				.forEach((series) -> assertThat(group).contains("- record: " + series.group()));
		});
	}

	@Test
	@Tag("checks")
	void everyAlertHasATestInWhichItFires() throws IOException {
		String tests = Files.readString(PrometheusQuery.GRAFANA_FOLDER.resolve("alerts-test.yml"))
				+ IncidentDrillTests.incidents().map((incident) -> incident.lastingAlerts).toList();
		for (PrometheusQuery rule : PrometheusQuery.ofAlertRules()) {
			assertThat(tests).contains(rule.origin().replace("rule ", ""));
		}
	}

	@Test
	@Tag("checks")
	void everyAlertGivesAdviceAndIsInTheReference() throws IOException {
		List<String> advice = Pattern.compile("description: \"(.*)\"")
			.matcher(Files.readString(PrometheusQuery.GRAFANA_FOLDER.resolve("alerts.yml")))
			.results()
			.map((match) -> match.group(1))
			.toList();
		assertThat(advice).hasSameSizeAs(PrometheusQuery.ofAlertRules());
		List<String> names = Pattern.compile("- alert: (\\w+)")
			.matcher(Files.readString(PrometheusQuery.GRAFANA_FOLDER.resolve("alerts.yml")))
			.results()
			.map((match) -> "`" + match.group(1) + "`")
			.toList();
		assertThat(names).hasSameSizeAs(advice);
		assertThat(Files.readString(Path.of("../../docs/reference/observability.md"))).contains(names);
	}

	/**
	 * Expands promtool's notation, such as {@code 0+15x80}, and keeps every fourth
	 * sample.
	 */
	private static String everyFourth(String values) {
		List<Double> samples = new ArrayList<>();
		RUN.matcher(values).results().forEach((run) -> {
			double step = (run.group(2) != null) ? Double.parseDouble(run.group(2)) : 0;
			int repeats = (run.group(3) != null) ? Integer.parseInt(run.group(3)) : 0;
			for (int i = 0; i <= repeats; i++) {
				samples.add(Double.parseDouble(run.group(1)) + i * step);
			}
		});
		return IntStream.iterate(0, (i) -> i < samples.size(), (i) -> i + 4)
			.mapToObj((i) -> samples.get(i).toString())
			.collect(Collectors.joining(" "));
	}

	private static void run(String... arguments) {
		List<String> command = new ArrayList<>(List.of("promtool"));
		command.addAll(List.of(arguments));
		ProgramResult result = ProgramResult
			.of(new ProcessBuilder(command).directory(PrometheusQuery.GRAFANA_FOLDER.toFile())
				.redirectErrorStream(true));
		assertThat(result.exitCode()).as(result::output).isZero();
	}

}
