package io.membership.repository.monitoring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.membership.testing.ProgramResult;
import io.membership.testing.PrometheusQuery;
import io.membership.testing.RequiresProgram;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static io.membership.repository.monitoring.Deployment.addressOf;
import static org.assertj.core.api.Assertions.assertThat;

/** The sample's Compose file, as Docker Compose resolves it. No container runs. */
@RequiresProgram("docker-compose")
class SampleComposeTests {

	private static JsonNode services;

	@BeforeAll
	static void resolveFile() {
		ProcessBuilder compose = new ProcessBuilder("docker-compose", "--file", "../../../sample-app/compose.yaml",
				"config", "--format", "json")
			.redirectErrorStream(true);
		compose.environment().put("GOSSIP_KEY", "unused");
		ProgramResult result = ProgramResult.of(compose);
		assertThat(result.exitCode()).as(result::output).isZero();
		services = JsonMapper.shared().readTree(result.output()).path("services");
	}

	@Test
	void everyPortIsBoundToLocalhost() {
		assertThat(services.findParents("published")).hasSize(5)
			.allMatch((port) -> "127.0.0.1".equals(port.path("host_ip").asString("")));
	}

	@Test
	void prometheusScrapesEveryMemberAndLoadsTheShippedRules() throws IOException {
		JsonNode config = readYaml("prometheus", "/etc/prometheus/prometheus.yml");
		assertThat(config.findValue("targets")).map(JsonNode::asString)
			.containsExactlyElementsOf(services.propertyNames()
				.stream()
				.filter((name) -> name.startsWith("node-"))
				.map(SampleComposeTests::addressOf)
				.toList());
		assertThat(findSource("prometheus", "/etc/prometheus/" + config.at("/rule_files/0").asString()))
			.hasSameBinaryContentAs(PrometheusQuery.GRAFANA_FOLDER.resolve("alerts.yml"));
	}

	@Test
	void grafanaIsProvisionedWithPrometheusAndTheShippedDashboard() throws IOException {
		assertThat(
				readYaml("grafana", "/etc/grafana/provisioning/datasources/membership.yml").findValuesAsString("url"))
			.containsExactly("http://" + addressOf("prometheus"));
		String folder = readYaml("grafana", "/etc/grafana/provisioning/dashboards/membership.yml").findValue("path")
			.asString();
		assertThat(findSource("grafana", folder).resolve("dashboard.json"))
			.hasSameBinaryContentAs(PrometheusQuery.GRAFANA_FOLDER.resolve("dashboard.json"));
		assertThat(services.findValuesAsString("GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH"))
			.containsExactly(folder + "/dashboard.json");
	}

	private static String addressOf(String service) {
		return service + ":" + services.path(service).at("/ports/0/target").asInt();
	}

	private static JsonNode readYaml(String service, String path) throws IOException {
		return JsonMapper.shared().valueToTree(new Yaml().load(Files.readString(findSource(service, path))));
	}

	private static Path findSource(String service, String target) {
		return services.path(service)
			.path("volumes")
			.valueStream()
			.filter((volume) -> target.equals(volume.path("target").asString()))
			.map((volume) -> Path.of(volume.path("source").asString()))
			.findFirst()
			.orElseThrow();
	}

}
