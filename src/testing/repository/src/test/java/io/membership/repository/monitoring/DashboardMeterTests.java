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

import io.membership.channel.internal.metrics.StateMeters;
import io.membership.channel.internal.metrics.TopicMeters;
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
import static org.assertj.core.api.Assertions.entry;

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

	/**
	 * The gauges that need no alert, each with the gauges whose alerts cover its limit.
	 * The list is empty if no limit on the value can stop a write.
	 */
	private static final Map<String, List<String>> GAUGES_WITHOUT_ALERT = Map.ofEntries(
			entry("membership.broadcast.queue.depth", List.of("membership.memory.usage")),
			entry("membership.broadcast.queue.bytes", List.of("membership.memory.usage")),
			entry("membership.map.entries", List.of("membership.map.usage")),
			entry("membership.channel.size", List.of("membership.channel.usage", "membership.map.usage")),
			entry("membership.services.instances", List.of("membership.services.omitted")),
			entry("membership.info", List.of()), entry("membership.push.pull.age", List.of()),
			entry("membership.channel.caught.up", List.of()), entry("membership.quorum", List.of()));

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
	void everyMeterOfTheChannelsModuleHasAPanel() throws IOException {
		assertThat(metersIn(PrometheusQuery.ofDashboards())).containsAll(StateMeters.DEFINITIONS)
			.containsAll(TopicMeters.DEFINITIONS);
	}

	@Test
	void everyGaugeHasAnAlertUnlessItIsKnownNotToMeasureALimit() throws IOException {
		List<MeterDefinition> alerted = metersIn(PrometheusQuery.ofAlertRules());

		assertThat(AllMeters.list()).filteredOn((meter) -> meter.type() == Meter.Type.GAUGE && !alerted.contains(meter))
			.extracting(MeterDefinition::name)
			.as("gauges without an alert; if one measures a limit that can stop writes, add a rule to alerts.yml")
			.containsExactlyInAnyOrderElementsOf(GAUGES_WITHOUT_ALERT.keySet());
		GAUGES_WITHOUT_ALERT.values()
			.forEach((limits) -> assertThat(alerted).extracting(MeterDefinition::name).containsAll(limits));
	}

	/** The usage of maps only adds lines to a panel that works without them. */
	@Test
	void theMainDashboardNeedsNoOptionalModule() {
		JsonNode panels = JsonMapper.shared()
			.readTree(PrometheusQuery.GRAFANA_FOLDER.resolve("dashboard.json"))
			.path("panels");
		assertThat(panels).isNotEmpty();
		assertThat(seriesIn(new PrometheusQuery("all", panels.findValuesAsString("expr").toString())))
			.filteredOn((series) -> !series.equals("membership_map_usage"))
			.extracting(METERS::get)
			.isSubsetOf(ClusterMeters.DEFINITIONS);
		assertThat(panels).noneMatch((panel) -> panel.at("/targets/0/expr").asString().contains("membership_map_"));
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

	private static List<MeterDefinition> metersIn(List<PrometheusQuery> queries) {
		return queries.stream().flatMap((query) -> seriesIn(query).stream()).map(METERS::get).toList();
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
