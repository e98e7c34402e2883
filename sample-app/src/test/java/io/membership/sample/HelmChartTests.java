package io.membership.sample;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.LintResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The chart, rendered by Helm's own code, which the tests have for one platform. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
@Tag("slow")
class HelmChartTests {

	private static final Path FOLDER = Path.of("..", "src", "deploy", "kubernetes").toAbsolutePath().normalize();

	private static final String IMAGE = "registry.example/orders:1.0.0";

	private final Helm chart = new Helm(FOLDER.resolve("chart"));

	@Test
	void theChartRendersTheManifestsOfTheExample() throws IOException {
		assertThat(resources(this.chart.template().withName("orders").set("image", IMAGE).call()))
			.isEqualTo(resources(Files.readString(FOLDER.resolve("orders.yaml"))));
	}

	@Test
	void eachValueChangesWhatItDescribes() {
		Map<String, JsonNode> resources = resources(this.chart.template()
			.withName("shop")
			.set("image", IMAGE)
			.set("replicas", 5)
			.set("port", 9000)
			.set("secret", "own")
			.set("env.MEMBERSHIP_TAGS_ROLE", "web")
			.set("resources.limits.memory", "1Gi")
			.call());
		JsonNode deployment = resources.get("Deployment shop");
		JsonNode container = deployment.at("/spec/template/spec/containers/0");

		assertThat(deployment.at("/spec/replicas").asInt()).isEqualTo(5);
		assertThat(container.at("/ports/0/containerPort").asInt()).isEqualTo(9000);
		assertThat(container.at("/env/2/valueFrom/secretKeyRef/name").asString()).isEqualTo("own");
		assertThat(container.at("/env/5").toString())
			.isEqualTo("{\"name\":\"MEMBERSHIP_TAGS_ROLE\",\"value\":\"web\"}");
		assertThat(container.at("/resources/limits/memory").asString()).isEqualTo("1Gi");
		assertThat(resources.get("NetworkPolicy shop").at("/spec/ingress/1/ports/0/port").asInt()).isEqualTo(9000);
	}

	@Test
	void withoutAnImageTheChartSaysWhatToSet() {
		assertThatThrownBy(() -> this.chart.template().withName("orders").call())
			.hasMessageContaining("Set image to the image of the application.");
	}

	@Test
	void helmFindsNoFaultInTheChart() {
		LintResult result = this.chart.lint().strict().call();
		assertThat(result.isFailed()).as("%s", result.getMessages()).isFalse();
	}

	/** The resources by kind and name. */
	private static Map<String, JsonNode> resources(String manifests) {
		Map<String, JsonNode> resources = new TreeMap<>();
		for (Object manifest : new Yaml().loadAll(manifests)) {
			JsonNode resource = JsonMapper.shared().valueToTree(manifest);
			resources.put(resource.path("kind").asString() + " " + resource.at("/metadata/name").asString(), resource);
		}
		return resources;
	}

}
