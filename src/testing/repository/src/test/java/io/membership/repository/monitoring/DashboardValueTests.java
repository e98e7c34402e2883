package io.membership.repository.monitoring;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.membership.gossip.internal.MemberlistMetrics.QueueKind;
import io.membership.repository.AllMeters;
import io.membership.spring.internal.spi.MeterDefinition;
import io.membership.testing.JsonApi;
import io.membership.testing.ProgramResult;
import io.membership.testing.PrometheusQuery;
import io.membership.testing.PrometheusServer;
import io.membership.testing.RequiresProgram;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tags;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

/**
 * The values of the dashboards in a real Prometheus that holds ten minutes of synthetic
 * data. Two clusters behave identically: {@code fast} is one application that is scraped
 * every 15 seconds, and {@code slow} is two applications that are scraped every minute,
 * one of them by two jobs. All targets have the label {@code cluster="prod-eu"}.
 */
@RequiresProgram("prometheus")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DashboardValueTests {

	private static final long START = 1_700_000_040;

	private static final int END = 600;

	private static final double NO_SAMPLE = -1;

	/** The default scrape interval of a Grafana data source, in seconds. */
	private static final int DATA_SOURCE_INTERVAL = 15;

	private static final Pattern LABEL = Pattern.compile("\\{\\{(\\w+)}}");

	private final StringBuilder samples = new StringBuilder();

	private PrometheusServer prometheus;

	@BeforeAll
	void backfill(@TempDir Path folder) throws Exception {
		List.of(new Member("fast", "orders", "a", 15, 3), new Member("fast", "orders", "b", 15, 11),
				new Member("slow", "orders", "a", 60, 7), new Member("slow", "billing", "b", 60, 41),
				new Member("slow", "pods", "b", 60, 23))
			.forEach(this::scrape);
		Member unnamed = new Member("", "legacy", "c", 60, 20);
		add(unnamed, "membership_members", ",status=\"alive\"", (time) -> 7);
		add(unnamed, "membership_info", ",membership_member=\"node-c\"", (time) -> 1);
		add(unnamed, "membership_heartbeat_age_seconds", "", (time) -> 0);
		Member renamed = new Member("renamed", "orders", "d", 60, 20);
		add(renamed, "membership_heartbeat_age_seconds", "", (time) -> 0);
		add(renamed, "membership_health_score", "", (time) -> 1);
		add(renamed, "membership_info", ",membership_member=\"before\"", (time) -> 1);
		add(renamed, "membership_info", ",membership_member=\"after\"", (time) -> 1);
		addRejections();
		Path file = Files.writeString(folder.resolve("samples.txt"), this.samples + "# EOF\n");
		ProgramResult result = ProgramResult.of(new ProcessBuilder("promtool", "tsdb", "create-blocks-from",
				"openmetrics", file.toString(), folder.resolve("data").toString())
			.redirectErrorStream(true));
		assertThat(result.exitCode()).as(result::output).isZero();
		this.prometheus = new PrometheusServer(folder, List.of());
		this.prometheus.start();
	}

	@AfterAll
	void stop() {
		if (this.prometheus != null) {
			this.prometheus.close();
		}
	}

	@Test
	void noValueDependsOnTheScrapeIntervalTheApplicationsOrAnotherCluster() throws IOException {
		for (JsonNode panel : PrometheusQuery.panels()) {
			for (JsonNode target : panel.path("targets")) {
				Map<String, Double> fast = values(target, "fast", END);
				assertThat(fast).as("%s", target).isNotEmpty();
				Map<String, Double> expected = new TreeMap<>(fast);
				fast.forEach((labels, value) -> expected.put(labels.replace("fast", "slow"), value));
				assertThat(values(target, "fast|slow", END)).as("%s", target).isEqualTo(expected);
			}
		}
	}

	@Test
	void everyLineHasAUniqueName() throws IOException {
		for (JsonNode panel : PrometheusQuery.panels()) {
			if ("timeseries".equals(panel.path("type").asString())) {
				List<String> names = new ArrayList<>();
				for (JsonNode target : panel.path("targets")) {
					for (JsonNode series : query(target, "fast|slow", END)) {
						names.add(LABEL.matcher(target.path("legendFormat").asString())
							.replaceAll((label) -> series.path("metric").path(label.group(1)).asString("?")));
					}
				}
				assertThat(names).as(panel.path("title").asString())
					.doesNotHaveDuplicates()
					.noneMatch((name) -> name.isBlank() || name.contains("?"));
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "fast", "slow" })
	void theOverviewCountsEachMemberOnce(String cluster) throws IOException {
		assertThat(values(target("Alive"), cluster, END)).containsOnly(entry(cluster, 2.0));
		assertThat(values(target("Suspect"), cluster, END)).containsOnly(entry(cluster, 0.0));
		assertThat(values(target("Failed"), cluster, END)).containsOnly(entry(cluster, 1.0));
		assertThat(values(target("Views differ by"), cluster, END)).containsOnly(entry(cluster, 0.0));
		assertThat(values(target("Members without a quorum"), cluster, END)).containsOnly(entry(cluster, 1.0));
		assertThat(values(target("Jobs without an owner"), cluster, END)).containsOnly(entry(cluster, 1.0));
		assertThat(values(target("Job owners"), cluster, END)).containsOnly(entry(cluster + " billing node-a", 1.0));
	}

	@ParameterizedTest
	@ValueSource(strings = { "fast", "slow" })
	void theTotalsAddUpTheBroadcastQueuesAndThePanelShowsEach(String cluster) throws IOException {
		int queues = QueueKind.values().length;
		assertThat(values(target("Queued broadcasts"), cluster, END)).containsOnly(entry(cluster, 2.0 * queues));
		assertThat(values(target("Members", 2), cluster, END).values()).hasSize(2).containsOnly((double) queues);
		assertThat(values(target("Broadcast queue"), cluster, END)).hasSize(2 * queues)
			.containsEntry(cluster + " node-b event", 1.0);
	}

	@ParameterizedTest
	@ValueSource(strings = { "fast", "slow" })
	void theMapsOfAMemberAreAddedUpAgainstTheirCommonLimit(String cluster) throws IOException {
		assertThat(values(target("Memory usage", 1), cluster, END)).containsOnly(entry(cluster + " node-a", 0.75),
				entry(cluster + " node-b", 0.9));
		assertThat(values(target("Map limit used"), cluster, END)).containsOnly(entry(cluster, 0.9));
		assertThat(values(target("Usage by map"), cluster, END)).containsOnly(entry("billing " + cluster, 0.4),
				entry("tokens " + cluster, 0.5));
	}

	@ParameterizedTest
	@ValueSource(strings = { "fast", "slow" })
	void aMemberWithTwoChannelsToFetchIsCountedOnce(String cluster) throws IOException {
		assertThat(values(target("Members catching up"), cluster, END)).containsOnly(entry(cluster, 1.0));
		assertThat(values(target("Channels catching up"), cluster, END)).containsOnly(entry(cluster + " node-a", 0.0),
				entry(cluster + " node-b", 2.0));
	}

	@Test
	void aClusterWithoutANameIsShownSeparately() throws IOException {
		assertThat(values(target("Alive"), ".*", END)).containsOnly(entry("fast", 2.0), entry("slow", 2.0),
				entry("", 7.0));
	}

	@ParameterizedTest
	@ValueSource(strings = { "fast", "slow" })
	void ratesAndCountsAreSummedOverTheMembers(String cluster) throws IOException {
		assertThat(values(target("Member events"), cluster, END)).as("all members count the same events")
			.containsEntry("failed " + cluster, 300.0);
		assertThat(values(target("Traffic"), cluster, END)).containsEntry("in " + cluster, 2.0);
		assertThat(values(target("Undelivered messages"), cluster, END)).containsEntry(cluster + " lost", 600.0);
	}

	@Test
	void theFirstBurstOfRejectedPacketsIsShownForFiveMinutes() throws IOException {
		assertThat(values(target("Rejected traffic and errors"), "drops", END)).containsOnly(
				entry("drops recent", 50.0), entry("drops old", 0.0), entry("drops at_startup", 7.0),
				entry("drops before_outage", 0.0));
	}

	@Test
	void aMemberThatRestartsUnderANewNameBreaksNoQuery() throws IOException {
		Map<String, Double> scores = values(target("Health score"), "renamed", END);
		assertThat(scores).hasSize(1).containsValue(1.0);
	}

	@Test
	@RequiresProgram("npm")
	void grafanaTransformsTheResultsIntoTables() throws IOException {
		ProgramResult result = GrafanaChecks.transformations(PrometheusQuery.GRAFANA_FOLDER, this.prometheus.address(),
				START + END);
		assertThat(result.exitCode()).as(result::output).isZero();
		JsonNode members = JsonMapper.shared().readTree(result.output()).findValue("Members");
		assertThat(members.propertyNames()).startsWith("Member", "Cluster", "Application", "Instance", "Sees alive");
		assertThat(members.path("Member").valueStream().map(JsonNode::asString)).contains("node-a", "node-b", "node-c");
		assertThat(members.path("Sees alive").valueStream().filter(JsonNode::isNumber).map(JsonNode::asInt))
			.containsExactlyInAnyOrder(2, 2, 2, 2, 7);
	}

	@Test
	@RequiresProgram("npm")
	void aTransformationOfAMissingColumnIsReported(@TempDir Path folder) throws IOException {
		Files.writeString(folder.resolve("a.json"), """
				{"panels": [{"title": "Typo",
				  "targets": [{"refId": "A", "expr": "membership_members", "format": "table", "instant": true}],
				  "transformations": [{"id": "organize", "options": {"renameByName": {"instanse": "Member"}}}]}]}""");
		ProgramResult result = GrafanaChecks.transformations(folder, this.prometheus.address(), START + END);
		assertThat(result.isSuccess()).isFalse();
		assertThat(result.output()).contains("a.json, panel 'Typo': 'organize' refers to the column 'instanse'");
	}

	/** The counter of a reason appears with its first burst. */
	private void addRejections() {
		Member steady = new Member("drops", "orders", "e", 60, 20);
		add(steady, "membership_info", "", (time) -> 1);
		add(steady, "membership_drops_total", ",reason=\"old\"", (time) -> (time > 200) ? 50 : NO_SAMPLE);
		add(steady, "membership_drops_total", ",reason=\"recent\"", (time) -> (time > 400) ? 50 : NO_SAMPLE);
		add(new Member("drops", "orders", "f", 60, 500), "membership_drops_total", ",reason=\"at_startup\"",
				(time) -> 7);
		add(new Member("drops", "orders", "g", 60, -100), "membership_drops_total", ",reason=\"before_outage\"",
				(time) -> (time < 0 || time > 400) ? 50 : NO_SAMPLE);
	}

	/**
	 * Gauges are 1 and counters rise by 1 per second, unless a test needs other values.
	 */
	private void scrape(Member member) {
		boolean first = member.instance().equals("a");
		for (MeterDefinition meter : AllMeters.list()) {
			String name = meter.prometheusName();
			for (String tags : labels(meter, member)) {
				if (meter.type() == Meter.Type.TIMER) {
					add(member, name + "_count", tags, (time) -> 1000 + time);
					add(member, name + "_max", tags, (time) -> 1);
					add(member, name + "_bucket", tags + ",le=\"0.1\"", (time) -> 1000 + time);
					add(member, name + "_bucket", tags + ",le=\"+Inf\"", (time) -> 1000 + time);
					continue;
				}
				add(member, name, tags, switch (name) {
					case "membership_members" -> (time) -> tags.contains("alive") ? 2 : tags.contains("failed") ? 1 : 0;
					case "membership_quorum", "membership_job_owner" -> (time) -> first ? 1 : 0;
					case "membership_memory_usage_ratio" -> (_) -> 0.01;
					case "membership_map_usage" -> (_) -> first ? 0.25 : 0.4;
					case "membership_channel_caught_up" -> (_) -> first ? 1 : 0;
					default -> (time) -> (meter.type() == Meter.Type.COUNTER) ? 1000 + time : 1;
				});
			}
		}
		add(member, "membership_map_usage", ",map=\"tokens\"", (_) -> 0.5);
		add(member, "membership_channel_caught_up", ",channel=\"digested\"", (_) -> first ? 1 : 0);
		add(member, "membership_channel_size_bytes", ",channel=\"digested\"", (_) -> Double.NaN);
		add(member, "membership_job_owner", ",membership_job=\"orphan\"", (time) -> 0);
		add(member, "ALERTS", ",alertname=\"MembershipAlone\",severity=\"critical\",alertstate=\"firing\"",
				(time) -> 1);
	}

	private static List<String> labels(MeterDefinition meter, Member member) {
		Tags open = Tags.empty();
		for (Map.Entry<String, List<String>> tag : meter.tags().entrySet()) {
			if (tag.getValue().isEmpty()) {
				open = open.and(tag.getKey(), meter.name().endsWith(".info") ? "node-" + member.instance() : "billing");
			}
		}
		return meter.tagCombinations()
			.stream()
			.map(open::and)
			.map((tags) -> tags.stream()
				.map((tag) -> ",%s=\"%s\"".formatted(tag.getKey().replace('.', '_'), tag.getValue()))
				.collect(Collectors.joining()))
			.toList();
	}

	private void add(Member member, String name, String tags, IntToDoubleFunction value) {
		String series = "%s{cluster=\"prod-eu\",job=\"%s\",instance=\"%s\"%s%s} ".formatted(name, member.job(),
				member.instance(), member.cluster().isEmpty() ? "" : ",membership_cluster=\"" + member.cluster() + "\"",
				tags);
		for (int time = member.firstScrape(); time <= END; time += member.interval()) {
			double sample = value.applyAsDouble(time);
			if (sample != NO_SAMPLE) {
				this.samples.append(series).append(sample).append(' ').append(START + time).append('\n');
			}
		}
	}

	private static JsonNode target(String title) throws IOException {
		return target(title, 0);
	}

	private static JsonNode target(String title, int index) throws IOException {
		return PrometheusQuery.panels()
			.stream()
			.filter((panel) -> title.equals(panel.path("title").asString()))
			.findFirst()
			.orElseThrow()
			.path("targets")
			.path(index);
	}

	/** Returns the rounded values by their label values, without the job. */
	private Map<String, Double> values(JsonNode target, String cluster, int time) {
		Map<String, Double> values = new TreeMap<>();
		for (JsonNode series : query(target, cluster, time)) {
			Map<String, String> labels = new TreeMap<>();
			series.path("metric").forEachEntry((key, value) -> labels.put(key, value.asString()));
			labels.keySet().removeAll(List.of("job", "__name__"));
			double value = Double.parseDouble(series.path("value").path(1).asString());
			assertThat(value).as("%s", target).isFinite();
			assertThat(values.put(String.join(" ", labels.values()), Math.round(value * 1000) / 1000.0))
				.as("a second series that differs only in its job: %s", target)
				.isNull();
		}
		return values;
	}

	/**
	 * Sets the intervals as Grafana does for a short time range: from the query's minimum
	 * step.
	 */
	private JsonNode query(JsonNode target, String cluster, int time) {
		int step = "1m".equals(target.path("interval").asString("")) ? 60 : DATA_SOURCE_INTERVAL;
		String expression = target.path("expr")
			.asString()
			.replace("$cluster", cluster)
			.replace("$member", ".*")
			.replace("$__rate_interval", (4 * step) + "s");
		return new JsonApi(this.prometheus.address())
			.get("api/v1/query?time=" + (START + time) + "&query="
					+ URLEncoder.encode(expression, StandardCharsets.UTF_8))
			.path("data")
			.path("result");
	}

	private record Member(String cluster, String job, String instance, int interval, int firstScrape) {
	}

}
