package io.membership.discovery.integration;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.catalog.LocalServices;
import io.membership.testing.ConsulAgent;
import io.membership.testing.ConsulCluster;
import io.membership.testing.JsonApi;
import io.membership.testing.RequiresProgram;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application that registers in Consul while its servers fail. If its probes depended
 * on them, one election would restart all applications at once.
 */
@RequiresProgram("consul")
class ConsulElectionTests {

	private static final Duration TIME_TO_LIVE = Duration.ofSeconds(3);

	private static ConsulCluster consul;

	/**
	 * As with the defaults, a request times out before Consul stops waiting for a leader.
	 */
	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withWebServer()
		.withProperties("spring.application.name=shop", "membership.profile=local",
				"membership.services.consul.timeout=1s", "membership.services.sync.retry-interval=1s",
				"membership.services.consul.time-to-live=" + TIME_TO_LIVE);

	private final ScheduledExecutorService prober = Executors.newSingleThreadScheduledExecutor();

	private final Set<String> probeResults = ConcurrentHashMap.newKeySet();

	private final AtomicInteger probeRounds = new AtomicInteger();

	@BeforeAll
	static void startConsul(@TempDir Path folder) {
		consul = ConsulCluster.start(folder, 3);
	}

	@AfterAll
	static void stopConsul() {
		consul.close();
	}

	@AfterEach
	void stopProbing() {
		this.prober.shutdownNow();
	}

	@Test
	void anApplicationStaysLiveAndReadyWhileTheServersLoseTheirLeaderAndThenTheirMajority() {
		ApplicationContext shop = this.applications.start("one", "membership.services.registration.tags=before",
				"membership.services.consul.url=" + consul.agent().url());
		this.prober.scheduleWithFixedDelay(() -> probe(shop), 0, 100, TimeUnit.MILLISECONDS);
		awaitRegistration(shop, "before");
		assertAlwaysLiveAndReady();

		ConsulAgent first = killLeader();
		setTag(shop, "election");
		awaitRegistration(shop, "election");
		assertAlwaysLiveAndReady();

		ConsulAgent second = killLeader();
		setTag(shop, "outage");
		JsonApi survivor = new JsonApi(
				consul.servers().stream().filter(ConsulAgent::isRunning).findFirst().orElseThrow().url());
		await("an outage that outlasts the time to live").during(TIME_TO_LIVE.multipliedBy(2))
			.untilAsserted(() -> assertThat(survivor.send("GET", "v1/catalog/service/shop", null).body())
				.contains("No cluster leader"));
		assertAlwaysLiveAndReady();

		first.start();
		second.start();
		awaitRegistration(shop, "outage");
		result(shop.getBean(LocalServices.class).whenInSync(), "the sync");
		assertAlwaysLiveAndReady();
	}

	private void probe(ApplicationContext application) {
		for (String probe : List.of("liveness", "readiness")) {
			try {
				int status = TestApplications.http(application)
					.send("GET", "actuator/health/" + probe, null)
					.statusCode();
				this.probeResults.add(probe + " " + status);
			}
			catch (RuntimeException ex) {
				this.probeResults.add(probe + " " + ex);
			}
		}
		this.probeRounds.incrementAndGet();
	}

	/** Waits for another whole round, so that a probe that hangs fails too. */
	private void assertAlwaysLiveAndReady() {
		int rounds = this.probeRounds.get();
		await("the probes to respond").until(() -> this.probeRounds.get() > rounds + 1);
		assertThat(this.probeResults).containsOnly("liveness 200", "readiness 200");
	}

	private static ConsulAgent killLeader() {
		ConsulAgent leader = await("a leader")
			.until(() -> consul.servers().stream().filter(ConsulAgent::isLeader).findFirst(), Optional::isPresent)
			.orElseThrow();
		leader.kill();
		return leader;
	}

	private static void setTag(ApplicationContext application, String tag) {
		LocalServices local = application.getBean(LocalServices.class);
		result(local.update(local.services().get(0).service().withTags(List.of(tag))), "the update");
	}

	/** Only a leader with a majority answers a consistent read. */
	private static void awaitRegistration(ApplicationContext application, String tag) {
		eventually(() -> {
			JsonNode instances = consul.get("health/service/shop?consistent");
			assertThat(instances).hasSize(1);
			JsonNode service = instances.path(0).path("Service");
			assertThat(service.path("Address").asString()).isEqualTo("127.0.0.1");
			assertThat(service.path("Port").asInt()).isEqualTo(TestApplications.httpPort(application));
			assertThat(service.path("Tags").values()).map((value) -> value.asString()).containsExactly(tag);
			assertThat(instances.path(0).path("Checks").values()).as("the checks of the node and the service")
				.map((check) -> check.path("Status").asString())
				.containsExactly("passing", "passing");
		});
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
