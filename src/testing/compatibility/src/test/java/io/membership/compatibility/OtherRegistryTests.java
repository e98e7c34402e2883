package io.membership.compatibility;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

import io.membership.testing.ApplicationProcess;
import io.membership.testing.ConsulCluster;
import io.membership.testing.RequiresProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import org.springframework.web.client.RestClient;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Applications that have another registry of Spring Cloud, as during a migration. */
@Tag("slow")
class OtherRegistryTests {

	private static final String OURS = "membership.services.registration.enabled";

	@Test
	@RequiresProgram("consul")
	void anApplicationRegistersWithConsulOrTheClusterAsConfigured(@TempDir Path folder) {
		try (ConsulCluster consul = ConsulCluster.start(folder)) {
			assertRegistrations("consul", "Consul", "spring.cloud.consul.discovery.register",
					Map.of("spring.cloud.consul.host", "127.0.0.1", "spring.cloud.consul.port",
							consul.agent().httpPort(), "spring.cloud.consul.discovery.hostname", "127.0.0.1"),
					() -> consul.get("catalog/services").propertyNames());
		}
	}

	@Test
	void anApplicationRegistersWithEurekaOrTheClusterAsConfigured() {
		try (Applications servers = new Applications()) {
			ApplicationProcess eureka = startEureka(servers);
			assertRegistrations("eureka", "Eureka", "eureka.client.register-with-eureka", clientOf(eureka),
					() -> List.of(registry(eureka)));
		}
	}

	/** Follows the migration guide, with a caller at each of its three steps. */
	@Test
	void noStepOfTheMigrationFromEurekaChoosesAnExcludedInstance() {
		try (Applications applications = new Applications()) {
			ApplicationProcess eureka = startEureka(applications);
			Map<String, Object> properties = new HashMap<>(clientOf(eureka));
			properties.putAll(Map.of("spring.application.name", "stock", "eureka.instance.hostname", "localhost",
					"eureka.instance.metadata-map.env", "production", "spring.cloud.loadbalancer.cache.ttl", "1s",
					"eureka.client.initial-instance-info-replication-interval-seconds", 1));
			ApplicationProcess production = applications.start("eureka", StockApplication.class,
					with(properties, "membership.enabled"));
			eventually(() -> assertThat(registry(eureka)).contains("production"));

			properties
				.putAll(Map.of("membership.join", "", "membership.cluster-name", "shop", "membership.encryption.keys",
						Base64.getEncoder().encodeToString("migration-secret".getBytes(StandardCharsets.UTF_8)),
						"membership.seeds.discovery-client", "stock", "membership.seeds.retry.max-delay", "2s",
						"membership.services.discovery-order", 1, "membership.services.selector.default", "env=staging",
						"membership.services.registration.metadata.env", "staging", "eureka.instance.metadata-map.env",
						"staging", "management.endpoint.clusterservices.access", "unrestricted"));
			ApplicationProcess staging = applications.start("eureka", DiscoveryApplication.class, properties);

			properties.putAll(Map.of("spring.application.name", "orders", "membership.services.discovery-order", -1));
			properties.put("spring.cloud.loadbalancer.cache.ttl", "1h");
			ApplicationProcess switched = applications.start("eureka", DiscoveryApplication.class, properties);
			eventually(() -> assertThat(switched.http().get("catalog").toString()).contains("stock"));

			properties.putAll(Map.of("membership.seeds.discovery-client", "", "membership.join", staging.address()));
			ApplicationProcess migrated = applications.start("eureka", DiscoveryApplication.class,
					with(properties, "eureka.client.enabled"));

			for (boolean maintenance : List.of(false, true, false)) {
				staging.actuator().post("clusterservices", Map.of("maintenance", maintenance, "reason", "test"));
				for (ApplicationProcess caller : List.of(staging, switched, migrated)) {
					List<String> all = new CopyOnWriteArrayList<>();
					eventually(() -> {
						List<String> chosen = caller.http().get("calls").valueStream().map(JsonNode::asString).toList();
						all.addAll(chosen);
						assertThat(chosen).isEqualTo(maintenance ? List.of() : List.of("" + staging.httpPort()));
					});
					assertThat(all).doesNotContain("" + production.httpPort());
				}
			}
		}
	}

	/** The client supplies the zone without a server, so the instances are static. */
	@ParameterizedTest
	@CsvSource({ "true, 1001", "false, 1002" })
	void theZoneOfEurekaOverridesTheTagOnlyWhileItsClientIsEnabled(boolean enabled, String port) {
		String stock = "spring.cloud.discovery.client.simple.instances.stock";
		Map<String, Object> properties = Map.of("eureka.client.enabled", enabled,
				"spring.cloud.loadbalancer.configurations", "zone-preference", "eureka.instance.metadata-map.zone",
				"east", "membership.tags.zone", "west", stock + "[0].uri", "http://localhost:1001",
				stock + "[0].metadata.zone", "east", stock + "[1].uri", "http://localhost:1002",
				stock + "[1].metadata.zone", "west");
		try (Applications applications = new Applications()) {
			ApplicationProcess caller = applications.start("eureka", DiscoveryApplication.class,
					with(properties, "eureka.client.register-with-eureka", "eureka.client.fetch-registry"));
			assertThat(caller.http().get("calls").valueStream().map(JsonNode::asString)).containsExactly(port);
		}
	}

	@Test
	void membersFindEachOtherThroughEureka() {
		try (Applications servers = new Applications()) {
			ApplicationProcess eureka = startEureka(servers);
			assertJoin("eureka", clientOf(eureka));
		}
	}

	@Test
	@RequiresProgram("consul")
	void membersFindEachOtherThroughConsul(@TempDir Path folder) {
		try (ConsulCluster consul = ConsulCluster.start(folder)) {
			assertJoin("consul", Map.of("spring.cloud.consul.host", "127.0.0.1", "spring.cloud.consul.port",
					consul.agent().httpPort(), "spring.cloud.consul.discovery.hostname", "127.0.0.1"));
		}
	}

	/** The gossip ports differ, and the second member has a random HTTP port. */
	private static void assertJoin(String classPath, Map<String, Object> server) {
		try (Applications applications = new Applications()) {
			Map<String, Object> properties = new HashMap<>(server);
			properties.putAll(Map.of("membership.join", "", "membership.seeds.retry.max-delay", "2s",
					"membership.seeds.discovery-client", "app-1"));
			ApplicationProcess first = applications.launch(classPath, DiscoveryApplication.class, properties);
			properties.putAll(Map.of("membership.seeds.discovery-client", "none", "server.port", 0));
			ApplicationProcess second = applications.start(classPath, DiscoveryApplication.class, properties);
			first.awaitReady();
			eventually(() -> assertThat(first.http().get("catalog").toString()).contains("app-0", "app-1"));
			second.process().terminate();
			second.process().awaitExit();
			assertThat(second.log()).doesNotContain("Cannot add membership-address");
		}
	}

	private static ApplicationProcess startEureka(Applications servers) {
		return servers.start("eureka-server", EurekaServerApplication.class,
				Map.of("membership.enabled", false, "eureka.client.register-with-eureka", false,
						"eureka.client.fetch-registry", false, "eureka.server.use-read-only-response-cache", false,
						"eureka.server.wait-time-in-ms-when-sync-empty", 0,
						// Otherwise it replicates to whatever listens on port 8761.
						"eureka.client.service-url.defaultZone", "http://127.0.0.1:${server.port}/eureka/"));
	}

	private static String registry(ApplicationProcess eureka) {
		return RestClient.create()
			.get()
			.uri("http://127.0.0.1:" + eureka.httpPort() + "/eureka/apps")
			.retrieve()
			.body(String.class);
	}

	private static Map<String, Object> clientOf(ApplicationProcess eureka) {
		return Map.of("eureka.client.service-url.defaultZone", "http://127.0.0.1:" + eureka.httpPort() + "/eureka/",
				"eureka.client.registry-fetch-interval-seconds", 1);
	}

	private static void assertRegistrations(String classPath, String prefix, String theirs, Map<String, Object> server,
			Supplier<Collection<String>> registrations) {
		try (Applications applications = new Applications()) {
			ApplicationProcess both = applications.start(classPath, DiscoveryApplication.class, server);
			ApplicationProcess onlyTheirs = applications.start(classPath, DiscoveryApplication.class,
					with(server, OURS));
			ApplicationProcess onlyOurs = applications.start(classPath, DiscoveryApplication.class,
					with(server, theirs));
			ApplicationProcess none = applications.start(classPath, DiscoveryApplication.class,
					with(server, OURS, theirs));

			assertThat(injected(both)).containsEntry("DiscoveryClient", "CompositeDiscoveryClient")
				.hasEntrySatisfying("Registration", (bean) -> assertThat(bean).startsWith(prefix))
				.hasEntrySatisfying("ServiceRegistry", (bean) -> assertThat(bean).startsWith(prefix))
				.hasEntrySatisfying("AutoServiceRegistration", (bean) -> assertThat(bean).startsWith(prefix));
			assertThat(injected(onlyTheirs)).isEqualTo(injected(both));
			assertThat(injected(onlyOurs)).containsEntry("DiscoveryClient", "CompositeDiscoveryClient")
				.containsKey("Registration");
			assertThat(injected(none)).containsEntry("DiscoveryClient", "CompositeDiscoveryClient");

			eventually(() -> assertThat(String.join("\n", registrations.get())).contains("app-0", "app-1")
				.doesNotContain("app-2", "app-3"));
			eventually(() -> assertThat(none.http().get("catalog").toString()).contains("app-0", "app-2")
				.doesNotContain("app-1", "app-3"));
			assertThat(none.http().get("services").toString()).contains("app-0", "app-2").doesNotContain("app-3");
		}
	}

	private static Map<String, Object> with(Map<String, Object> properties, String... off) {
		Map<String, Object> all = new HashMap<>(properties);
		for (String property : off) {
			all.put(property, false);
		}
		return all;
	}

	private static Map<String, String> injected(ApplicationProcess application) {
		Map<String, String> beans = new HashMap<>();
		application.http()
			.get("injected")
			.properties()
			.forEach((bean) -> beans.put(bean.getKey(), bean.getValue().asString()));
		return beans;
	}

}
