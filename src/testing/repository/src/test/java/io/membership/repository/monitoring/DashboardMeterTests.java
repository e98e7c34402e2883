package io.membership.repository.monitoring;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.repository.AllMeters;
import io.membership.spring.internal.metrics.ClusterMeters;
import io.membership.spring.internal.spi.MeterDefinition;
import io.membership.testing.PrometheusQuery;
import io.micrometer.core.instrument.Meter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** The dashboards and the alert rules against the list of all meters. */
@Tag("checks")
class DashboardMeterTests {

	private static final Pattern SERIES = Pattern
		.compile("\\b(?!membership_(?:cluster|member|job)\\b)(membership_[a-z_]+)(?:\\{([^}]*)})?");

	private static final Pattern MATCHER = Pattern.compile("([a-z_]+)(?:=|!=|=~|!~)\"([^\"]*)\"");

	private static final Map<String, MeterDefinition> METERS = AllMeters.list()
		.stream()
		.flatMap((meter) -> series(meter).map((series) -> Map.entry(series, meter)))
		.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

	@Test
	void everySeriesOfTheDashboardAndTheRulesIsAMeter() throws IOException {
		for (PrometheusQuery query : queries()) {
			assertThat(seriesIn(query)).as(query.toString()).isNotEmpty().isSubsetOf(METERS.keySet());
		}
	}

	@Test
	void everyQueriedLabelValueExists() throws IOException {
		for (PrometheusQuery query : queries()) {
			Matcher series = SERIES.matcher(query.expression());
			while (series.find()) {
				Map<String, List<String>> tags = METERS.get(series.group(1))
					.tags()
					.entrySet()
					.stream()
					.collect(Collectors.toMap((tag) -> tag.getKey().replace('.', '_'), Map.Entry::getValue));
				Matcher matcher = MATCHER.matcher((series.group(2) != null) ? series.group(2) : "");
				while (matcher.find()) {
					if (!Set.of("job", "instance", "cluster", "membership_cluster").contains(matcher.group(1))) {
						assertThat(tags).as(query.toString()).containsKey(matcher.group(1));
						// the application chooses the values of a tag that lists none
						assertThat(tags.get(matcher.group(1))).as(query.toString())
							.satisfiesAnyOf((values) -> assertThat(values).isEmpty(),
									(values) -> assertThat(List.of(matcher.group(2).split("\\|")))
										.allMatch(values::contains));
					}
				}
			}
		}
	}

	@Test
	void noTagHasTheNameOfACommonTargetLabel() {
		assertThat(AllMeters.list()).flatExtracting((meter) -> meter.tags().keySet())
			.doesNotContain("app", "application", "cluster", "container", "endpoint", "env", "instance", "job",
					"member", "name", "namespace", "node", "pod", "region", "service", "zone");
	}

	@Test
	void theMainDashboardNeedsNoOptionalModule() {
		JsonNode panels = JsonMapper.shared()
			.readTree(PrometheusQuery.GRAFANA_FOLDER.resolve("dashboard.json"))
			.path("panels");
		assertThat(panels).isNotEmpty();
		assertThat(seriesIn(new PrometheusQuery("all", panels.findValuesAsString("expr").toString())))
			.extracting(METERS::get)
			.isSubsetOf(ClusterMeters.DEFINITIONS);
	}

	@Test
	void everyPanelUsesTheSelectedDataSourceAndCluster() throws IOException {
		for (JsonNode dashboard : PrometheusQuery.dashboards()) {
			assertThat(dashboard.at("/templating/list").valueStream().map((it) -> it.path("name").asString()))
				.containsExactly("datasource", "cluster", "member");
		}
		for (JsonNode panel : PrometheusQuery.panels()) {
			assertThat(panel.at("/datasource/uid").asString()).isEqualTo("${datasource}");
			assertThat(panel.findValuesAsString("expr")).isNotEmpty()
				.allMatch((expression) -> expression.contains("membership_cluster=~\"$cluster\""));
		}
	}

	@Test
	void panelsHaveUniqueIdsAndPositions() throws IOException {
		for (JsonNode dashboard : PrometheusQuery.dashboards()) {
			assertThat(dashboard.path("panels")).extracting((panel) -> panel.path("id").asInt())
				.doesNotHaveDuplicates();
			assertThat(dashboard.path("panels"))
				.extracting((panel) -> panel.at("/gridPos/x") + "," + panel.at("/gridPos/y"))
				.doesNotHaveDuplicates();
		}
	}

	@Test
	void noQueryInventsASeriesWithoutLabels() throws IOException {
		assertThat(queries()).noneMatch((query) -> query.expression().contains("vector("));
	}

	private static List<PrometheusQuery> queries() throws IOException {
		return Stream.of(PrometheusQuery.ofDashboards(), PrometheusQuery.ofAlertRules(), PrometheusQuery.ofAlertTests())
			.flatMap(List::stream)
			.filter((query) -> !query.expression().contains("(ALERTS{"))
			.toList();
	}

	private static Set<String> seriesIn(PrometheusQuery query) {
		return SERIES.matcher(query.expression())
			.results()
			.map((result) -> result.group(1))
			.collect(Collectors.toCollection(TreeSet::new));
	}

	private static Stream<String> series(MeterDefinition meter) {
		return (meter.type() != Meter.Type.TIMER) ? Stream.of(meter.prometheusName())
				: Stream.of("_count", "_sum", "_max", "_bucket").map(meter.prometheusName()::concat);
	}

}
