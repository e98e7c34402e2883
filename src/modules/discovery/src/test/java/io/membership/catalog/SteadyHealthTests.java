package io.membership.catalog;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.catalog.CatalogCluster.Node;
import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.catalog.internal.local.CheckProbe;
import io.membership.catalog.internal.local.CheckProbe.Result;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.NodeRuntime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What must not make a healthy service critical for the whole cluster. */
class SteadyHealthTests {

	private static final Duration TIME_TO_LIVE = Duration.ofSeconds(6);

	private final CatalogCluster cluster = new CatalogCluster(3);

	private Node owner;

	private Node observer;

	@BeforeEach
	void start() {
		this.cluster.form(3);
		this.owner = this.cluster.node(0);
		this.observer = this.cluster.node(1);
	}

	@Test
	void aServiceThatIsRegisteredAgainKeepsItsHealthAndTheExpiryOfItsReport() {
		ServiceRegistration registration = registration();
		this.cluster.world.await(this.owner.services.local().register(registration));
		this.cluster.world.await(this.owner.services.local().report("web", "beat", HealthStatus.PASSING, "ok"));
		this.cluster.awaitAsserted(() -> assertThat(this.observer.passing("web")).hasSize(1), 5);
		this.observer.events.clear();
		this.cluster.world.advance(Duration.ofSeconds(3));
		this.cluster.world.await(this.owner.services.local().register(registration));
		this.cluster.world.await(this.owner.services.local()
			.register(new ServiceRegistration(registration.service().withMetadata(Map.of("version", "2")),
					registration.checks(), HealthStatus.PASSING)));
		this.cluster.world.advance(Duration.ofSeconds(2));
		assertThat(this.observer.happened()).containsExactly("ServiceUpdated web/web@n0[passing]");
		this.cluster.world.advance(Duration.ofSeconds(2));
		assertThat(this.observer.passing("web")).isEmpty();
	}

	@Test
	void aServiceThatIsRegisteredAgainWithAnotherCheckWaitsForItsFirstReport() {
		this.cluster.world.await(this.owner.services.local().register(registration()));
		this.cluster.world.await(this.owner.services.local().report("web", "beat", HealthStatus.PASSING, "ok"));
		this.cluster.world.await(this.owner.services.local()
			.register(registration().withChecks(new CheckDefinition.Ttl("beat", Duration.ofSeconds(60)))));
		assertThat(health()).isEqualTo(HealthStatus.CRITICAL);
	}

	@Test
	void aServiceThatIsRegisteredAgainKeepsTheHealthThatTheApplicationHasSet() {
		LocalServices local = this.owner.services.local();
		ServiceRegistration registration = ServiceRegistration.of(ServiceDefinition.of("web", 8080));
		this.cluster.world.await(local.register(registration));
		this.cluster.world.await(local.setHealth("web", HealthStatus.CRITICAL));
		this.cluster.world.await(local.register(registration));
		assertThat(health()).isEqualTo(HealthStatus.CRITICAL);
		this.cluster.world.await(local.register(registration.withHealth(HealthStatus.WARNING)));
		assertThat(health()).isEqualTo(HealthStatus.WARNING);
		this.cluster.world.await(local.deregister("web"));
		this.cluster.world.await(local.register(registration));
		assertThat(health()).isEqualTo(HealthStatus.PASSING);
	}

	@Test
	void anHttpCheckKeepsItsIntervalWhenItsServiceIsRegisteredAgain() {
		AtomicInteger runs = new AtomicInteger();
		ServiceDiscovery services = services((check, found) -> {
			runs.incrementAndGet();
			found.accept(new Result(HealthStatus.PASSING, "ok"));
		});
		for (int i = 0; i < 60; i++) {
			this.cluster.world.await(services.local()
				.register(ServiceRegistration.of(ServiceDefinition.of("web", 8080 + i)).withChecks(tcp())));
			this.cluster.world.advance(Duration.ofSeconds(1));
		}
		assertThat(runs.get()).isBetween(5, 8);
		assertThat(services.local().service("web").orElseThrow().health()).isEqualTo(HealthStatus.PASSING);
	}

	@Test
	void aPauseDoesNotExpireTheReportsOfAnApplicationThatKeepsReporting() {
		this.cluster.world.await(this.owner.services.local().register(registration()));
		beat();
		this.cluster.awaitAsserted(() -> assertThat(this.observer.passing("web")).hasSize(1), 5);
		for (int i = 0; i < 20; i++) {
			this.cluster.world.advance(Duration.ofMillis(7300));
			// others may take the member for failed meanwhile, but it does not blame its
			// service
			this.owner.events.clear();
			this.owner.member.pause(Duration.ofMillis(6000 + 100 * i));
			this.cluster.world.advance(Duration.ofSeconds(12));
			assertThat(this.owner.happened()).isEmpty();
		}
	}

	@Test
	void aPauseDoesNotKeepTheReportOfAnApplicationThatIsSilent() {
		this.cluster.world.await(this.owner.services.local().register(registration()));
		this.cluster.world.await(this.owner.services.local().report("web", "beat", HealthStatus.PASSING, "ok"));
		this.owner.member.pause(Duration.ofSeconds(8));
		this.cluster.world.advance(Duration.ofSeconds(22));
		assertThat(health()).isEqualTo(HealthStatus.CRITICAL);
	}

	@Test
	void aCheckThatTimesOutDuringAPauseRunsAgainBeforeItCounts() {
		AtomicInteger runs = new AtomicInteger();
		Node node = this.cluster.startWithoutCatalog("checking");
		ServiceDiscovery services = new ServiceDiscovery(node.cluster, CatalogConfig.DEFAULT, (check, found) -> {
			boolean hangs = runs.incrementAndGet() == 3;
			InternalCluster.of(node.cluster)
				.runtime()
				.schedule(hangs ? Duration.ofSeconds(1).toNanos() : 0, () -> found
					.accept(new Result(hangs ? HealthStatus.CRITICAL : HealthStatus.PASSING, "as the run demands")));
		});
		services.start();
		node.member.join(this.observer.member);
		services.local().register(ServiceRegistration.of(ServiceDefinition.of("db", 5432)).withChecks(tcp()));
		this.cluster.awaitAsserted(() -> assertThat(this.observer.passing("db")).hasSize(1), 30);
		this.observer.events.clear();
		this.cluster.awaitAsserted(() -> assertThat(runs.get()).isEqualTo(3), 30);
		node.member.pause(Duration.ofSeconds(3));
		this.cluster.world.advance(Duration.ofSeconds(30));
		assertThat(runs.get()).isGreaterThan(3);
		assertThat(this.observer.happened()).isEmpty();
	}

	private ServiceDiscovery services(CheckProbe probe) {
		Node node = this.cluster.startWithoutCatalog("checking");
		ServiceDiscovery services = new ServiceDiscovery(node.cluster, CatalogConfig.DEFAULT, probe);
		services.start();
		return services;
	}

	/** The thread of the application takes a moment until it runs. */
	private void beat() {
		NodeRuntime runtime = InternalCluster.of(this.owner.cluster).runtime();
		runtime.schedule(Duration.ofMillis(20).toNanos(),
				() -> this.owner.services.local().report("web", "beat", HealthStatus.PASSING, "ok"));
		runtime.schedule(Duration.ofSeconds(2).toNanos(), this::beat);
	}

	private HealthStatus health() {
		return this.owner.services.local().service("web").orElseThrow().health();
	}

	private static ServiceRegistration registration() {
		return ServiceRegistration.of(ServiceDefinition.of("web", 8080))
			.withChecks(new CheckDefinition.Ttl("beat", TIME_TO_LIVE));
	}

	private static CheckDefinition tcp() {
		return new CheckDefinition.Tcp("port", "127.0.0.1", 80, Duration.ofSeconds(10), Duration.ofSeconds(1));
	}

}
