package io.membership.repository.monitoring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.repository.monitoring.RecordedSeries.Ingestion;
import io.membership.testing.ProgramResult;
import io.membership.testing.PrometheusQuery;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What the shipped alert rules and panels make of recorded series. Only
 * {@code promtool test rules} evaluates rules in virtual time, and it prints only results
 * that it did not expect. So this class expects none, and parses the report.
 */
final class Evaluation {

	static final Duration INTERVAL = Duration.ofSeconds(30);

	private static final Pattern RESULT = Pattern.compile(
			"(?s)(?:alertname: \\w+|expr: \"[^\n]*# ([^\n]+)\"), time: (\\w+),\\s+exp:[^\n]*\\s+got:(\\[.*?\\s]|[^\n]*)");

	private static final Pattern ALERT = Pattern.compile("Labels:(.*)\\s+Annotations:(.*)");

	private static final Pattern SAMPLE = Pattern.compile("(\\{[^}]*}) ([^,\\s]+)");

	private final List<Alert> alerts = new ArrayList<>();

	private final List<Sample> samples = new ArrayList<>();

	/**
	 * Evaluates the rules up to the last of the times, and the queries of the panels at
	 * each of them.
	 */
	Evaluation(RecordedSeries series, Set<String> panels, List<Duration> times, Path folder) throws IOException {
		Path rules = PrometheusQuery.GRAFANA_FOLDER.resolve("alerts.yml");
		List<Map<String, String>> panelTests = createPanelTests(panels, times);
		Map<String, Object> test = Map.of("interval", formatSeconds(RecordedSeries.STEP), "input_series",
				series.toInputSeries(Files.readString(rules) + panelTests), "alert_rule_test",
				createAlertTests(Collections.max(times)), "promql_expr_test", panelTests);
		Path file = folder.resolve("test.json");
		JsonMapper.shared()
			.writeValue(file, Map.of("rule_files", List.of(rules.toString()), "evaluation_interval",
					formatSeconds(INTERVAL), "tests", List.of(test)));
		ProcessBuilder promtool = new ProcessBuilder("promtool", "test", "rules", file.toString())
			.redirectErrorStream(true);
		promtool.environment().put("GOGC", "400");
		String report = ProgramResult.of(promtool).output();
		RESULT.matcher(report).results().forEach(this::addResult);
		assertThat(RESULT.matcher(report).replaceAll("")).as("the rest of promtool's report")
			.matches("(Unit Testing:.*)?\\s*FAILED:\\s*");
	}

	private static List<Map<String, String>> createAlertTests(Duration end) throws IOException {
		List<Map<String, String>> tests = new ArrayList<>();
		for (PrometheusQuery rule : PrometheusQuery.ofAlertRules()) {
			for (Duration time = INTERVAL; time.compareTo(end) <= 0; time = time.plus(INTERVAL)) {
				tests.add(Map.of("alertname", rule.origin().replace("rule ", ""), "eval_time", formatSeconds(time)));
			}
		}
		return tests;
	}

	private static List<Map<String, String>> createPanelTests(Set<String> titles, List<Duration> times)
			throws IOException {
		List<Map<String, String>> tests = new ArrayList<>();
		for (JsonNode panel : PrometheusQuery.panels()) {
			String title = panel.path("title").asString();
			if (titles.contains(title)) {
				for (String query : panel.findValuesAsString("expr")) {
					String expression = query.replace("$__rate_interval", "4m").replaceAll("\\$\\w+", ".*") + " # "
							+ title;
					times.forEach((time) -> tests.add(Map.of("expr", expression, "eval_time", formatSeconds(time))));
				}
			}
		}
		return tests;
	}

	private static String formatSeconds(Duration time) {
		return time.toSeconds() + "s";
	}

	private void addResult(MatchResult result) {
		Duration time = Duration.parse("PT" + result.group(2));
		if (result.group(1) != null) {
			SAMPLE.matcher(result.group(3))
				.results()
				.forEach((sample) -> this.samples
					.add(new Sample(result.group(1), time, sample.group(1), Double.parseDouble(sample.group(2)))));
		}
		else {
			ALERT.matcher(result.group(3))
				.results()
				.forEach((alert) -> this.alerts.add(new Alert(time, alert.group(1), alert.group(2))));
		}
	}

	/**
	 * Returns when each alert was firing, by its name and its instance, if it has one.
	 */
	Map<String, NavigableSet<Duration>> firingTimes(Ingestion ingestion) {
		return alertsOf(ingestion).collect(Collectors.groupingBy(Alert::id, TreeMap::new,
				Collectors.mapping(Alert::time, Collectors.toCollection(TreeSet::new))));
	}

	/** Returns the values of a panel's series whose labels contain a text. */
	List<Double> panelValues(Ingestion ingestion, String title, String label, Duration time) {
		return this.samples.stream()
			.filter((sample) -> sample.panel().equals(title) && sample.time().equals(time)
					&& sample.labels().contains(ingestion.clusterName()) && sample.labels().contains(label))
			.map(Sample::value)
			.toList();
	}

	/** Returns the notifications that an operator has received up to a time. */
	List<String> notifications(Ingestion ingestion, Duration end) {
		Map<String, NavigableSet<Duration>> firing = firingTimes(ingestion);
		List<String> lines = new ArrayList<>();
		alertsOf(ingestion).filter((alert) -> alert.time().compareTo(end) < 0).forEach((alert) -> {
			if (!firing.get(alert.id()).contains(alert.time().minus(INTERVAL))) {
				lines.add("%s FIRING %s (%s): %s. %s".formatted(MemberLogs.formatTime(alert.time()), alert.id(),
						findLabel(alert.labels(), "severity"), findLabel(alert.annotations(), "summary"),
						findLabel(alert.annotations(), "description")));
			}
			if (!firing.get(alert.id()).contains(alert.time().plus(INTERVAL))) {
				lines.add(MemberLogs.formatTime(alert.time().plus(INTERVAL)) + " RESOLVED " + alert.id());
			}
		});
		return lines.stream().sorted().toList();
	}

	private Stream<Alert> alertsOf(Ingestion ingestion) {
		return this.alerts.stream().filter((alert) -> alert.labels().contains(ingestion.clusterName()));
	}

	private static String findLabel(String labels, String name) {
		Matcher label = Pattern.compile("\\b" + name + "=\"([^\"]*)\"").matcher(labels);
		return label.find() ? label.group(1) : "";
	}

	private record Alert(Duration time, String labels, String annotations) {

		String id() {
			return (findLabel(this.labels, "alertname") + " " + findLabel(this.labels, "instance")).strip();
		}

	}

	private record Sample(String panel, Duration time, String labels, double value) {
	}

}
