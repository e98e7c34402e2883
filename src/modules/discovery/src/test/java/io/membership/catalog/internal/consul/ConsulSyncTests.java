package io.membership.catalog.internal.consul;

import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.membership.catalog.CatalogConfig;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceEntry;
import io.membership.catalog.ServiceRegistration;
import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalCluster;
import io.membership.testing.ConsulCluster;
import io.membership.testing.RequiresProgram;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A member and a real Consul while one of them fails. The periodic full sync is too rare
 * to help.
 */
@RequiresProgram("consul")
class ConsulSyncTests {

	private static ConsulCluster consul;

	private final NettyTransportFactory transports = new NettyTransportFactory();

	private Cluster cluster;

	private ServiceDiscovery services;

	@BeforeAll
	static void startConsul(@TempDir Path folder) {
		consul = ConsulCluster.start(folder);
	}

	@AfterAll
	static void stopConsul() {
		consul.close();
	}

	@BeforeEach
	void startMember() throws Exception {
		MemberlistConfig gossip = MemberlistConfig.local("one")
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0));
		this.cluster = InternalCluster.create(ClusterConfig.of(gossip), this.transports);
		this.cluster.start();
		Duration day = Duration.ofDays(1);
		ConsulConfig config = new ConsulConfig(URI.create(consul.agent().url() + "/"), null, Duration.ofSeconds(5),
				Duration.ofSeconds(3), Duration.ofMinutes(1));
		this.services = ServiceDiscovery.create(this.cluster,
				CatalogConfig.DEFAULT.withSync(new CatalogConfig.Sync(day, day, Duration.ofSeconds(10)))
					.withBackends(List.of(new ConsulCatalogBackend(() -> "one", config))));
		this.services.start();
	}

	@AfterEach
	void stopMember() {
		this.services.close();
		this.cluster.close();
		this.transports.close();
	}

	@Test
	void theServiceOfAMemberThatStopsWithoutDeregisteringTurnsCritical() {
		register("killed", HealthStatus.PASSING);
		awaitPassing("killed", 1);
		assertThat(consul.get("agent/service/one:killed").path("Address").asString()).isEqualTo("127.0.0.1");
		this.services.close();
		awaitPassing("killed", 0);
		assertThat(consul.get("catalog/service/killed")).hasSize(1);
	}

	@Test
	@Verifies("discovery-consul")
	void anAgentThatRestartsWithoutItsDataGetsTheServicesAndTheChangesItMissed() {
		register("kept", HealthStatus.PASSING);
		register("dropped", HealthStatus.PASSING);
		awaitPassing("dropped", 1);
		consul.agent().kill();
		this.services.local().deregister("dropped");
		register("added", HealthStatus.PASSING);
		consul.agent().useEmptyDataFolder();
		consul.agent().start();
		result(this.services.local().whenInSync(), "the sync");
		eventually(
				() -> assertThat(consul.get("agent/services").propertyNames()).containsOnly("one:kept", "one:added"));
		awaitPassing("added", 1);
		awaitPassing("dropped", 0);
	}

	@Test
	void aHeartbeatRestoresAServiceThatTheAgentHasLost() {
		register("lost", HealthStatus.PASSING);
		result(this.services.local().whenInSync(), "the sync");
		assertThat(consul.agent().run("services", "deregister", "-id=one:lost").isSuccess()).isTrue();
		eventually(() -> assertThat(consul.get("agent/services").propertyNames()).contains("one:lost"));
	}

	@Test
	@Tag("slow")
	void changesWhileTheServerIsDownReachItWhenItReturns() {
		register("before", HealthStatus.PASSING);
		awaitPassing("before", 1);
		consul.server().kill();
		this.services.local().deregister("before");
		register("during", HealthStatus.PASSING);
		result(this.services.local().whenInSync(), "the sync");
		consul.server().start();
		awaitPassing("during", 1);
		eventually(() -> assertThat(consul.get("catalog/service/before")).isEmpty());
	}

	/** Consul waits at least a minute, and looks for such services every 30 seconds. */
	@Test
	@Tag("slow")
	void consulRemovesAnAbandonedServiceButNotTheCriticalOneOfARunningMember() {
		register("unhealthy", HealthStatus.CRITICAL);
		result(this.services.local().whenInSync(), "the sync");
		assertThat(consul.agent().run("maint", "-enable", "-service=one:unhealthy").isSuccess()).isTrue();
		ConsulConfig config = new ConsulConfig(URI.create(consul.agent().url()), null, Duration.ofMinutes(1),
				Duration.ofSeconds(3), Duration.ofMinutes(1));
		result(new ConsulCatalogBackend(() -> "two", config).register(
				new ServiceEntry(ServiceDefinition.of("abandoned", 80).withAddress("192.0.2.1"), HealthStatus.PASSING)),
				"the registration");
		await("the removal").until(() -> !consul.get("agent/services").has("two:abandoned"));
		assertThat(consul.get("agent/checks").propertyNames()).contains("_service_maintenance:one:unhealthy");
	}

	private void register(String name, HealthStatus health) {
		result(this.services.local()
			.register(ServiceRegistration.of(ServiceDefinition.of(name, 80)).withHealth(health)), "the registration");
	}

	private static void awaitPassing(String name, int instances) {
		eventually(() -> assertThat(consul.get("health/service/" + name + "?passing")).hasSize(instances));
	}

}
