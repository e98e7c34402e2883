package io.membership.testing;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

import tools.jackson.databind.JsonNode;

/**
 * A real Prometheus that scrapes members once a second and evaluates the alert rules as
 * often.
 */
public final class PrometheusServer extends ServerProcess {

	private final Path configFile;

	private final Path dataFolder;

	private int port = Ports.reserve();

	/**
	 * Creates a Prometheus that is not started yet.
	 * @param folder folder for its files
	 * @param targets ports of the members
	 * @throws IOException if a file cannot be written
	 */
	public PrometheusServer(Path folder, List<Integer> targets) throws IOException {
		this(folder, "metrics_path: /actuator/prometheus\n    static_configs: [{targets: [%s]}]".formatted(
				targets.stream().map((target) -> "'127.0.0.1:" + target + "'").collect(Collectors.joining(", "))));
	}

	/**
	 * Creates a Prometheus that finds its targets by HTTP service discovery.
	 * @param folder folder for its files
	 * @param discovery the URL that lists the targets
	 * @throws IOException if a file cannot be written
	 */
	public PrometheusServer(Path folder, URI discovery) throws IOException {
		this(folder, "http_sd_configs: [{url: '%s', refresh_interval: 1s}]".formatted(discovery));
	}

	private PrometheusServer(Path folder, String targets) throws IOException {
		super(folder, "prometheus");
		this.dataFolder = folder.resolve("data");
		this.configFile = Files.writeString(file("yml"), """
				global:
				  scrape_interval: 1s
				  scrape_timeout: 1s
				  evaluation_interval: 1s
				rule_files:
				  - %s
				scrape_configs:
				  - job_name: sample
				    %s
				""".formatted(PrometheusQuery.GRAFANA_FOLDER.resolve("alerts.yml").toRealPath(), targets));
	}

	@Override
	protected List<String> command() {
		return List.of("prometheus", "--config.file=" + this.configFile, "--storage.tsdb.path=" + this.dataFolder,
				"--web.listen-address=127.0.0.1:" + this.port, "--log.level=warn");
	}

	@Override
	protected boolean isReady() {
		return http().respondsWithOk("-/ready");
	}

	@Override
	protected boolean tryResetPorts() {
		this.port = Ports.reserve();
		return true;
	}

	/**
	 * Returns its address.
	 * @return the address without a path
	 */
	public String address() {
		return "http://127.0.0.1:" + this.port;
	}

	private JsonApi http() {
		return new JsonApi(address());
	}

	/**
	 * Returns the values that an expression has now; what is not a number is left out.
	 */
	public List<Double> queryValues(String expression) {
		return getApiData("query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8)).path("result")
			.valueStream()
			.map((sample) -> Double.valueOf(sample.path("value").path(1).asString().replace("+Inf", "Infinity")))
			.filter((value) -> !value.isNaN())
			.toList();
	}

	/**
	 * Returns the alerts that are pending or firing.
	 * @return their names
	 */
	public List<String> alerts() {
		return getApiData("alerts").path("alerts")
			.valueStream()
			.map((alert) -> alert.path("labels").path("alertname").asString())
			.toList();
	}

	/**
	 * Returns the alert rules that Prometheus has evaluated without an error.
	 * @return their names, as {@link PrometheusQuery#origin()} has them
	 */
	public List<String> healthyRules() {
		return getApiData("rules").path("groups")
			.valueStream()
			.flatMap((group) -> group.path("rules").valueStream())
			.filter((rule) -> "alerting".equals(rule.path("type").asString()))
			.filter((rule) -> "ok".equals(rule.path("health").asString()))
			.map((rule) -> "rule " + rule.path("name").asString())
			.toList();
	}

	private JsonNode getApiData(String path) {
		return http().get("api/v1/" + path).path("data");
	}

}
