package io.membership.repository;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.membership.spring.internal.properties.MembershipProperties;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.context.LifecycleProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.core.env.StandardEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/** The plain Kubernetes manifest agrees with the starter's properties and defaults. */
@Tag("checks")
class KubernetesTests {

	private static final Path SRC = Path.of("../../..", "src");

	private final List<JsonNode> manifests = new ArrayList<>();

	@BeforeEach
	void read() throws IOException {
		try (Reader reader = Files.newBufferedReader(SRC.resolve("deploy/kubernetes/orders.yaml"))) {
			new Yaml().loadAll(reader).forEach((it) -> this.manifests.add(JsonMapper.shared().valueToTree(it)));
		}
	}

	@Test
	void membersReachEachOtherAtTheDefaultPortOverUdpAndTcp() {
		int port = bound(new StandardEnvironment()).bindPort();
		String[] both = { port + "/UDP", port + "/TCP" };

		assertThat(ports(manifest("Service").at("/spec/ports"), "port")).containsExactly(both);
		assertThat(ports(container().path("ports"), "containerPort")).contains(both);
		assertThat(ports(manifest("NetworkPolicy").at("/spec/ingress/0/ports"), "port")).containsExactly(both);
	}

	@Test
	void theVariablesOfTheContainerConfigureTheMember() {
		StandardEnvironment environment = new StandardEnvironment();
		for (JsonNode variable : container().path("env")) {
			TestPropertyValues.of(variable.path("name").asString() + "=" + variable.path("value").asString("a-key"))
				.applyTo(environment, TestPropertyValues.Type.SYSTEM_ENVIRONMENT);
		}
		MembershipProperties properties = bound(environment);

		assertThat(properties.join())
			.containsExactlyElementsOf(this.manifests.stream()
				.filter((it) -> it.at("/spec/publishNotReadyAddresses").asBoolean(false))
				.map((it) -> it.at("/metadata/name").asString() + ":" + properties.bindPort())
				.toList())
			.hasSize(2);
		assertThat(properties.encryption().keys()).containsExactly("a-key");
		assertThat(properties.encryption().required()).isTrue();
		assertThat(properties.clusterName()).isEqualTo("orders.default");
	}

	@Test
	@Verifies("kubernetes-termination")
	void aPodHasTimeForThePreStopDelayTheGracefulShutdownAndTheLeave() {
		Duration shutdown = new LifecycleProperties().getTimeoutPerShutdownPhase();
		Duration leave = bound(new StandardEnvironment()).leave().timeout();
		long delay = container().at("/lifecycle/preStop/sleep/seconds").asLong();

		assertThat(delay).isPositive();
		assertThat(manifest("Deployment").at("/spec/template/spec/terminationGracePeriodSeconds").asLong())
			.isGreaterThan(delay + shutdown.plus(leave).toSeconds());
	}

	/** The first manifest of this kind. */
	private JsonNode manifest(String kind) {
		return this.manifests.stream()
			.filter((it) -> it.path("kind").asString().equals(kind))
			.findFirst()
			.orElseThrow();
	}

	private JsonNode container() {
		return manifest("Deployment").at("/spec/template/spec/containers/0");
	}

	private static Stream<String> ports(JsonNode ports, String name) {
		return ports.valueStream().map((it) -> it.path(name).asInt() + "/" + it.path("protocol").asString("TCP"));
	}

	private static MembershipProperties bound(StandardEnvironment environment) {
		return Binder.get(environment).bindOrCreate("membership", MembershipProperties.class);
	}

}
