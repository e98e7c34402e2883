package io.membership.testing;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A PromQL expression of the dashboard or of the alert rules.
 *
 * @param origin the panel or rule that it belongs to
 * @param expression the expression, ready to be evaluated
 */
public record PrometheusQuery(String origin, String expression) {

	/** The folder of the dashboard and the alert rules. */
	public static final Path GRAFANA_FOLDER = findGrafanaFolder();

	private static Path findGrafanaFolder() {
		for (Path root = Path.of("").toAbsolutePath(); root != null; root = root.getParent()) {
			Path found = root.resolve("src/deploy/grafana");
			if (Files.exists(found)) {
				return found;
			}
		}
		throw new IllegalStateException("The tests do not run in the folder of the project");
	}

	/**
	 * Returns the expressions of all dashboards.
	 * @return one for each target of a panel
	 * @throws IOException if a dashboard cannot be read
	 */
	public static List<PrometheusQuery> ofDashboards() throws IOException {
		List<PrometheusQuery> queries = new ArrayList<>();
		for (JsonNode panel : panels()) {
			for (JsonNode target : panel.path("targets")) {
				queries.add(new PrometheusQuery("panel '" + panel.path("title").asString() + "'",
						substituteVariables(target.path("expr").asString())));
			}
		}
		return queries;
	}

	/**
	 * Returns all dashboards.
	 * @return their JSON
	 * @throws IOException if a dashboard cannot be read
	 */
	public static List<JsonNode> dashboards() throws IOException {
		try (Stream<Path> files = Files.list(GRAFANA_FOLDER)) {
			return files.filter((file) -> file.toString().endsWith(".json"))
				.sorted()
				.map(JsonMapper.shared()::readTree)
				.toList();
		}
	}

	/**
	 * Returns the panels of all dashboards.
	 * @return their JSON
	 * @throws IOException if a dashboard cannot be read
	 */
	public static List<JsonNode> panels() throws IOException {
		return dashboards().stream().flatMap((dashboard) -> dashboard.path("panels").valueStream()).toList();
	}

	/** As Grafana fills the variables in when everything is selected. */
	private static String substituteVariables(String expression) {
		return expression.replace("$cluster", ".*").replace("$member", ".*").replace("$__rate_interval", "30s");
	}

	/**
	 * Returns the expressions of the alert rules.
	 * @return one for each rule
	 * @throws IOException if the rules cannot be read
	 */
	public static List<PrometheusQuery> ofAlertRules() throws IOException {
		List<PrometheusQuery> queries = new ArrayList<>();
		for (JsonNode group : readYaml("alerts.yml").path("groups")) {
			for (JsonNode rule : group.path("rules")) {
				if (rule.has("alert")) {
					queries.add(new PrometheusQuery("rule " + rule.path("alert").asString(),
							rule.path("expr").asString().strip()));
				}
			}
		}
		return queries;
	}

	/**
	 * Returns the series that the tests of the alert rules feed.
	 * @return one for each series
	 * @throws IOException if the tests cannot be read
	 */
	public static List<PrometheusQuery> ofAlertTests() throws IOException {
		List<PrometheusQuery> queries = new ArrayList<>();
		for (JsonNode test : readYaml("alerts-test.yml").path("tests")) {
			for (JsonNode series : test.path("input_series")) {
				queries.add(new PrometheusQuery("test '" + test.path("name").asString() + "'",
						series.path("series").asString()));
			}
		}
		return queries;
	}

	private static JsonNode readYaml(String file) throws IOException {
		try (Reader reader = Files.newBufferedReader(GRAFANA_FOLDER.resolve(file))) {
			return JsonMapper.shared().valueToTree(new Yaml().load(reader));
		}
	}

	/**
	 * Returns a copy whose comparisons yield 0 or 1 instead of filtering: it returns data
	 * exactly if both sides of every comparison, and of every {@code unless}, do.
	 * @return the changed query
	 */
	public PrometheusQuery withBoolComparisons() {
		return new PrometheusQuery(this.origin,
				this.expression.replaceAll("\\s(==|!=|<=|>=|<|>) ", " $1 bool ").replaceAll("\\bunless\\b", "and"));
	}

	@Override
	public String toString() {
		return this.origin + ": " + this.expression;
	}

}
