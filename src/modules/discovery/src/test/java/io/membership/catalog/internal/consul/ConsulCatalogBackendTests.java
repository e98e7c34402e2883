package io.membership.catalog.internal.consul;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import ch.qos.logback.classic.Level;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceEntry;
import io.membership.testing.ConsulCluster;
import io.membership.testing.Ports;
import io.membership.testing.RecordedLog;
import io.membership.testing.RequiresProgram;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static io.membership.testing.Eventually.TIMEOUT;
import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * The backend against a real Consul with ACLs, with the least permissions that it needs.
 */
@RequiresProgram("consul")
class ConsulCatalogBackendTests {

	private static final ServiceDefinition WEB = ServiceDefinition.of("web", 80).withAddress("192.0.2.1");

	private static ConsulCluster consul;

	private static ConsulConfig config;

	private final ConsulCatalogBackend backend = new ConsulCatalogBackend(() -> "one", config);

	private final RecordedLog log = new RecordedLog(ConsulCatalogBackend.class.getName());

	@BeforeAll
	static void start(@TempDir Path folder) {
		consul = ConsulCluster.startWithAcls(folder);
		// the agent rejects new tokens until it has learned the ACL version of the server
		eventually(
				() -> config = withToken(consul.createToken("service_prefix \"web\" { policy = \"write\" }") + "\n"));
	}

	@AfterAll
	static void stop() {
		consul.close();
	}

	@AfterEach
	void removeServices() {
		this.log.close();
		consul.get("agent/services").propertyNames().forEach((id) -> consul.put("agent/service/deregister/" + id, ""));
	}

	@Test
	void aServiceIsListedAsItWasRegisteredAndReachesTheServer() {
		ServiceEntry entry = new ServiceEntry(
				WEB.withTags(List.of("a", "", "a", "b c\n", "k=\u00fc")).withMetadata(Map.of("zone", "\u00fc")),
				HealthStatus.WARNING);
		await(this.backend.register(entry));
		assertThat(await(this.backend.list())).containsExactly(entry);
		eventually(() -> {
			JsonNode found = consul.get("health/service/web").path(0);
			assertThat(found.at("/Service/Address").asString("")).isEqualTo("192.0.2.1");
			assertThat(found.path("Checks").findValuesAsString("Status")).contains("warning");
		});
		assertThat(this.log.messagesAt(Level.WARN)).isEmpty();
	}

	@Test
	void servicesOfOthersAreNotListed() {
		ConsulCatalogBackend other = new ConsulCatalogBackend(() -> "one:a", config);
		await(other.register(new ServiceEntry(WEB, HealthStatus.PASSING)));
		consul.put("agent/service/register", Map.of("ID", "one:web", "Name", "web"));
		consul.put("agent/service/register",
				Map.of("ID", "copy", "Name", "web", "Meta", Map.of("membership-member", "one")));
		assertThat(await(this.backend.list())).isEmpty();
		register(WEB.withId("a:web"));
		assertThat(await(other.list())).hasSize(1);
		assertThat(consul.get("agent/services")).hasSize(4);
	}

	@Test
	void anyIdIsRegisteredAndRemovedByTheNextRun() {
		List<String> ids = List.of("web", "Web", "WEB", "http://a//b/", "..", "/../x", "a b+c", "a?b#c%2F", "a~002f",
				"a/", "~~", "$1\\", "\u00fc\n\ud83d\ude00", "x".repeat(5000));
		ids.forEach((id) -> register(WEB.withId(id)));
		eventually(() -> assertThat(consul.get("health/service/web?passing")).hasSize(ids.size()));
		ConsulCatalogBackend next = new ConsulCatalogBackend(() -> "one", config);
		assertThat(await(next.list())).extracting((entry) -> entry.service().id())
			.containsExactlyInAnyOrderElementsOf(ids);
		ids.forEach((id) -> await(next.deregister(id)));
		assertThat(consul.get("agent/services")).isEmpty();
		await(next.deregister("web"));
	}

	@Test
	void metadataThatConsulRejectsIsRenamedOrOmittedAndLoggedOnce() {
		ServiceDefinition service = WEB.withMetadata(Map.of("management.port", "81", "a.b", "renamed", "a-b", "valid",
				"consul.version", "1", "", "empty", "k".repeat(128), "\u00e9".repeat(256), "k".repeat(129), "v", "long",
				"\u00e9".repeat(257), "membership-member", "forged"));
		register(service);
		register(service);
		assertThat(Json.parse(registered().path("Meta").toString())).isEqualTo(Map.of("management-port", "81", "a-b",
				"valid", "k".repeat(128), "\u00e9".repeat(256), "membership-member", "one"));
		assertThat(await(this.backend.list())).extracting(ServiceEntry::service).containsExactly(service);
		assertThat(this.log.messagesAt(Level.INFO)).singleElement()
			.asString()
			.contains("management.port to management-port");
		assertThat(this.log.messagesAt(Level.WARN)).singleElement()
			.asString()
			.contains("a.b", "consul.version", "[long]", "128 characters", "membership-member");
	}

	@Test
	void keysThatClientsActOnAreKeptIfThereAreTooMany() {
		Map<String, String> metadata = new HashMap<>(Map.of("secure", "true", "management.port", "81"));
		IntStream.range(0, 640).forEach((i) -> metadata.put("a" + i, "v"));
		register(WEB.withMetadata(metadata));
		assertThat(registered().path("Meta").propertyNames()).hasSize(64).contains("secure", "management-port");
		assertThat(this.log.messagesAt(Level.WARN)).singleElement().asString().contains("569 more", "64 keys");
	}

	@Test
	void aWeightIsOrdinaryMetadataAndConsulsDefaultWeightsAreNotADifference() {
		ServiceDefinition service = WEB.withMetadata(Map.of("weight", "7"));
		register(service);
		assertThat(registered().at("/Meta/weight").asString()).isEqualTo("7");
		assertThat(registered().at("/Weights/Passing").asInt()).isEqualTo(1);
		assertThat(await(this.backend.list())).extracting(ServiceEntry::service).containsExactly(service);
	}

	@Test
	void anIpv6AddressHasNoBrackets() {
		register(WEB.withAddress("[2001:db8::1]"));
		assertThat(registered().path("Address").asString()).isEqualTo("2001:db8::1");
	}

	@Test
	void aNameOrAddressThatMeansSomethingElseInConsulIsReported() {
		register(ServiceDefinition.of("web app", 80));
		assertThat(this.log.messagesAt(Level.WARN)).singleElement().asString().contains("DNS label", "no address");
		assertThatThrownBy(() -> register(ServiceDefinition.of("Consul", 80))).hasMessageContaining("reserved");
		assertThatThrownBy(() -> register(WEB.withAddress("0.0.0.0"))).hasMessageContaining("Invalid service address");
	}

	@Test
	void anEditedServiceIsListedAsDifferent() {
		register(WEB);
		consul.put("agent/service/register", Map.of("ID", "one:web", "Name", "web", "Address", WEB.address(), "Port",
				80, "Meta", Map.of("membership-member", "one"), "Tags", List.of("edited")));
		assertThat(await(this.backend.list())).extracting(ServiceEntry::service).hasSize(1).doesNotContain(WEB);
	}

	@Test
	void maintenanceOfTheServiceAndTheNodeSurvivesChangesAndHeartbeats() {
		register(WEB);
		assertThat(consul.agent().run("maint", "-enable", "-service=one:web").isSuccess()).isTrue();
		assertThat(consul.agent().run("maint", "-enable").isSuccess()).isTrue();
		try {
			for (HealthStatus health : List.of(HealthStatus.WARNING, HealthStatus.CRITICAL, HealthStatus.PASSING)) {
				ServiceEntry entry = new ServiceEntry(WEB.withTags(List.of(health.text())), health);
				await(this.backend.register(entry));
				await(this.backend.confirm(entry));
				assertThat(await(this.backend.list())).containsExactly(entry);
				assertThat(consul.get("agent/checks").propertyNames()).contains("_node_maintenance",
						"_service_maintenance:one:web");
			}
		}
		finally {
			consul.agent().run("maint", "-disable");
		}
	}

	@Test
	@Verifies("discovery-consul")
	void aDeniedRequestFailsWithTheReasonAndWithoutTheToken() {
		assertThatThrownBy(() -> register(ServiceDefinition.of("db", 80)))
			.hasMessageContainingAll("403", "Permission denied")
			.hasMessageNotContaining(config.token());
		assertThatThrownBy(() -> await(new ConsulCatalogBackend(() -> "one", withToken("s3cret\n")).list()))
			.hasMessageContainingAll("403", "ACL not found")
			.hasMessageNotContaining("s3cret");
	}

	@Test
	void anAgentThatIsDownIsAFailure() {
		ConsulConfig down = ConsulConfig.of(URI.create("http://127.0.0.1:" + Ports.reserve() + "/"));
		assertThatThrownBy(() -> await(new ConsulCatalogBackend(() -> "one", down).list()))
			.hasRootCauseInstanceOf(IOException.class);
	}

	private void register(ServiceDefinition service) {
		await(this.backend.register(new ServiceEntry(service, HealthStatus.PASSING)));
	}

	private static JsonNode registered() {
		return consul.get("agent/service/one:web");
	}

	private static <T> T await(CompletableFuture<T> future) {
		return result(future, "the response of Consul");
	}

	private static ConsulConfig withToken(String token) {
		return new ConsulConfig(URI.create(consul.agent().url()), token, TIMEOUT, Duration.ofHours(1), Duration.ZERO);
	}

}
