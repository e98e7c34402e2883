package io.membership.repository;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.membership.testing.KubernetesControlPlane;
import io.membership.testing.ProgramResult;
import io.membership.testing.RequiresProgram;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Renders the chart as a dependency of an umbrella chart. It generates keys only with
 * access to an API server.
 */
@RequiresProgram("kube-apiserver")
class HelmDependencyTests {

	private static final Path CHART = Path.of("../../..", "src", "deploy", "kubernetes", "chart");

	private static final String ALIASES = """
			- {name: membership-application, version: 0.1.0, alias: orders}
			- {name: membership-application, version: 0.1.0, alias: Stock_Service, condition: Stock_Service.enabled}
			""";

	private static KubernetesControlPlane kubernetes;

	@TempDir
	private Path umbrella;

	@BeforeAll
	static void start(@TempDir Path directory) {
		kubernetes = new KubernetesControlPlane(directory);
	}

	@AfterAll
	static void stop() {
		if (kubernetes != null) {
			kubernetes.close();
		}
	}

	@Test
	void eachAliasIsASeparateApplicationAndCluster() throws IOException {
		List<JsonNode> resources = render(ALIASES,
				"orders.image=a,Stock_Service.image=b,orders.autoscaling.enabled=true");
		assertThat(names(resources)).doesNotHaveDuplicates()
			.contains("Deployment/shop-orders", "Deployment/shop-stock-service", "Secret/shop-orders-gossip",
					"Secret/shop-stock-service-gossip", "Service/shop-orders-gossip",
					"HorizontalPodAutoscaler/shop-orders");
		assertThat(resources).filteredOn((resource) -> resource.path("kind").asString().equals("Deployment"))
			.allSatisfy((deployment) -> assertThat(deployment.findValuesAsString("value"))
				.contains("%1$s-gossip:7946,%1$s-peers:7946".formatted(deployment.at("/metadata/name").asString())))
			.extracting((deployment) -> deployment.at("/spec/selector"))
			.doesNotHaveDuplicates();
	}

	@Test
	void aliasesOfOneClusterShareOneKey() throws IOException {
		assertThat(names(
				render(ALIASES, "orders.image=a,Stock_Service.image=b,orders.cluster=all,Stock_Service.cluster=all")))
			.filteredOn((name) -> name.startsWith("Secret/"))
			.containsExactly("Secret/all-gossip");
	}

	@Test
	void aConditionCanEnableAnAlias() throws IOException {
		assertThat(names(render(ALIASES, "orders.image=a,Stock_Service.image=b,Stock_Service.enabled=true")))
			.contains("Deployment/shop-stock-service");
	}

	@Test
	void aDependencyWithoutAnAliasIsNamedAfterTheRelease() throws IOException {
		assertThat(names(render("- {name: membership-application, version: 0.1.0}", "membership-application.image=a")))
			.contains("Deployment/shop", "Secret/shop-gossip");
	}

	@Test
	void withoutAccessToTheClusterTheAdviceNamesTheValueOfTheAlias() throws IOException {
		String values = "orders.image=a,Stock_Service.image=b,orders.encryption.existingSecret=own";
		String advised = "Stock_Service.encryption.existingSecret=shop-stock-service-key";

		assertThat(template(ALIASES, values, "client").output()).contains("--set " + advised);
		assertThat(template(ALIASES, values + "," + advised, "client").isSuccess()).isTrue();
	}

	private ProgramResult template(String dependencies, String values, String dryRun) throws IOException {
		Files.writeString(this.umbrella.resolve("Chart.yaml"),
				"apiVersion: v2\nname: umbrella\nversion: 1.0.0\ndependencies:\n" + dependencies);
		FileSystemUtils.copyRecursively(CHART, this.umbrella.resolve("charts/membership-application"));
		return kubernetes.tryHelm("template", "shop", this.umbrella.toString(), "--dry-run=" + dryRun, "--set", values);
	}

	private List<JsonNode> render(String dependencies, String values) throws IOException {
		ProgramResult result = template(dependencies, values, "server");
		assertThat(result.isSuccess()).as(result.output()).isTrue();
		List<JsonNode> resources = new ArrayList<>();
		for (Object resource : new Yaml().loadAll(result.output())) {
			resources.add(JsonMapper.shared().valueToTree(resource));
		}
		return resources;
	}

	private static List<String> names(List<JsonNode> resources) {
		return resources.stream()
			.map((resource) -> resource.path("kind").asString() + "/" + resource.at("/metadata/name").asString())
			.toList();
	}

}
