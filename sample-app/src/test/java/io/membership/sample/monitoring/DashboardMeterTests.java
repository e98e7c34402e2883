package io.membership.sample.monitoring;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.sample.AllMeters;
import io.membership.spring.metrics.ClusterMeter;
import io.membership.spring.metrics.MeterDefinition;
import io.membership.spring.metrics.MeterTag;
import io.membership.testing.PrometheusQuery;
import io.micrometer.core.instrument.Meter;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/** The dashboard and the alert rules against the list of all meters. */
class DashboardMeterTests {

	private static final Pattern SERIES = Pattern.compile("(membership_[a-z_]+)(?:\\{([^}]*)})?");

	private static final Pattern MATCHER = Pattern.compile("([a-z]+)(?:=|!=|=~|!~)\"([^\"]*)\"");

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
	void everyLabelValueThatIsAskedForExists() throws IOException {
		for (PrometheusQuery query : queries()) {
			Matcher series = SERIES.matcher(query.expression());
			while (series.find()) {
				Map<String, List<String>> tags = METERS.get(series.group(1))
					.tags()
					.stream()
					.collect(Collectors.toMap(MeterTag::key, MeterTag::values));
				Matcher matcher = MATCHER.matcher((series.group(2) != null) ? series.group(2) : "");
				while (matcher.find()) {
					if (!Set.of("job", "cluster", "instance").contains(matcher.group(1))) {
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
	void everyMeterIsOnTheDashboard() throws IOException {
		Set<MeterDefinition> shown = PrometheusQuery.ofDashboard()
			.stream()
			.filter((query) -> !query.isOfLeadership())
			.flatMap((query) -> seriesIn(query).stream())
			.map(METERS::get)
			.collect(Collectors.toSet());
		assertThat(shown).containsExactlyInAnyOrderElementsOf(AllMeters.list());
	}

	@Test
	void everyPanelUsesTheDataSourceJobAndMemberThatAreChosen() throws IOException {
		JsonNode dashboard = PrometheusQuery.dashboard();
		assertThat(dashboard.path("templating").path("list").valueStream().map((it) -> it.path("name").asString()))
			.containsExactly("datasource", "cluster", "job", "instance");
		for (JsonNode panel : PrometheusQuery.panels()) {
			for (JsonNode target : panel.path("targets")) {
				assertThat(target.path("datasource").path("uid").asString()).isEqualTo("${datasource}");
				assertThat(target.path("expr").asString())
					.contains(panel.path("description").asString("").contains("whole cluster") ? "cluster=~\"$cluster\""
							: "job=~\"$job\", cluster=~\"$cluster\", instance=~\"$instance\"");
			}
		}
	}

	@Test
	void panelsHaveTheirOwnNumberAndPlace() throws IOException {
		List<JsonNode> panels = PrometheusQuery.panels();
		assertThat(panels).extracting((panel) -> panel.path("id").asInt()).doesNotHaveDuplicates();
		for (JsonNode row : panels) {
			assertThat(row.path("panels").valueStream()).extracting(
					(panel) -> panel.path("gridPos").path("x").asInt() + "," + panel.path("gridPos").path("y").asInt())
				.doesNotHaveDuplicates();
		}
	}

	@Test
	void onlyTheOverviewIsOpenAndItHasAtMostADozenPanels() throws IOException {
		assertThat(PrometheusQuery.panels()).filteredOn((panel) -> "row".equals(panel.path("type").asString()))
			.extracting((row) -> row.path("collapsed").asBoolean())
			.startsWith(false)
			.filteredOn((collapsed) -> !collapsed)
			.hasSize(1);
		assertThat(PrometheusQuery.dashboard().path("panels").valueStream())
			.filteredOn((panel) -> !"row".equals(panel.path("type").asString()))
			.hasSizeBetween(1, 12);
	}

	@Test
	void wholeNumbersAreShownAsSuch() throws IOException {
		assertThat(PrometheusQuery.panels())
			.filteredOn((panel) -> panel.path("targets").toString().contains("offset $__interval"))
			.isNotEmpty()
			.allSatisfy((panel) -> assertThat(panel.path("fieldConfig").path("defaults").path("decimals").asInt(-1))
				.isZero());
	}

	@Test
	void noQueryInventsASeriesWithoutLabels() throws IOException {
		assertThat(queries()).noneMatch((query) -> query.expression().contains("vector("));
	}

	private static List<PrometheusQuery> queries() throws IOException {
		return Stream.of(PrometheusQuery.ofDashboard(), PrometheusQuery.ofAlertRules(), PrometheusQuery.ofAlertTests())
			.flatMap(List::stream)
			.filter((query) -> !query.isOfLeadership() && !query.expression().contains("ALERTS{"))
			.toList();
	}

	private static Set<String> seriesIn(PrometheusQuery query) {
		return SERIES.matcher(query.expression())
			.results()
			.map((result) -> result.group(1))
			.collect(Collectors.toCollection(TreeSet::new));
	}

	private static Stream<String> series(MeterDefinition meter) {
		if (meter.type() != Meter.Type.TIMER) {
			return Stream.of(meter.prometheusName());
		}
		Stream<String> suffixes = Stream.of("_count", "_sum", "_max");
		return (true ? Stream.concat(suffixes, Stream.of("_bucket")) : suffixes)
			.map(meter.prometheusName()::concat);
	}

}
