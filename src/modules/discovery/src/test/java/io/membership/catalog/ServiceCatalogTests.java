package io.membership.catalog;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.Subscription;
import io.membership.catalog.internal.CatalogMetrics;
import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.testing.ExpectedError;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

/** The figures and events that readers get from the catalog. */
class ServiceCatalogTests {

	private final CatalogCluster cluster = new CatalogCluster(2);

	private final ServiceCatalog catalog;

	ServiceCatalogTests() {
		this.cluster.form(2);
		this.catalog = this.cluster.node(1).services.catalog();
		register(ServiceDefinition.of("web", 80));
	}

	@Test
	void aLookupReturnsTheSameObjectsUntilThatServiceChanges() {
		CatalogService web = this.catalog.service("web");
		CatalogService unknown = this.catalog.service("unknown");
		register(ServiceDefinition.of("db", 5432));
		assertThat(this.catalog.service("web")).isSameAs(web);
		assertThat(this.catalog.instances("web")).isSameAs(web.instances());
		assertThat(this.catalog.passing("web")).isSameAs(web.passing());
		assertThat(this.catalog.service("unknown")).isSameAs(unknown);
		register(ServiceDefinition.of("web", 81));
		assertThat(this.catalog.passing("web").get(0).service().port()).isEqualTo(81);
		assertThat(web.passing().get(0).service().port()).isEqualTo(80);
	}

	@Test
	@Verifies("discovery-local-lookup")
	void aLookupCausesNoTraffic() {
		assertThat(bytesSentWithLookups(List.of("web", "unknown"))).isEqualTo(bytesSentWithLookups(List.of()));
	}

	private static long bytesSentWithLookups(List<String> services) {
		CatalogCluster pair = new CatalogCluster(2);
		pair.form(2);
		pair.node(0).register("web", 80);
		for (int second = 0; second < 20; second++) {
			pair.world.advance(Duration.ofSeconds(1));
			services.forEach(pair.node(1)::passing);
		}
		return pair.node(1).services.components().channel().metrics().bytesSent();
	}

	@Test
	void instancesAndTrafficAreCounted() {
		CatalogMetrics metrics = this.cluster.node(1).services.metrics();
		assertThat(this.catalog.count(HealthStatus.PASSING)).isOne()
			.isEqualTo(metrics.instanceCount(HealthStatus.PASSING));
		assertThat(this.catalog.count(HealthStatus.CRITICAL)).isZero();
		assertThat(this.cluster.node(1).services.components().channel().metrics().bytesReceived()).isPositive();
		assertThat(this.cluster.node(0).services.components().channel().metrics().bytesSent()).isPositive();
	}

	@Test
	void aFailingCheckTakesOnlyItsOwnServiceOutOfRotation() {
		for (CatalogCluster.Node node : this.cluster.nodes) {
			node.services.local()
				.register(ServiceRegistration.of(ServiceDefinition.of("db", 5432))
					.withChecks(new CheckDefinition.Ttl("silent", Duration.ofSeconds(1))));
		}
		this.cluster.world.advance(Duration.ofSeconds(5));
		assertThat(this.catalog.instances("db")).hasSize(2);
		assertThat(this.catalog.passing("db")).isEmpty();
		assertThat(this.catalog.count(HealthStatus.PASSING)).isOne();
	}

	@Test
	void anInstanceThatChangesItsNameLeavesOneServiceAndEntersAnother() {
		List<CatalogEvent> events = this.cluster.node(1).events;
		events.clear();
		register(ServiceDefinition.of("shop", 80).withId(ServiceDefinition.of("web", 80).id()));
		assertThat(events)
			.extracting((event) -> event.getClass().getSimpleName() + " " + event.instance().service().name())
			.containsExactly("ServiceDeregistered web", "ServiceRegistered shop");
	}

	@Test
	void aListenerReceivesTheCurrentInstancesAndNothingAfterItUnsubscribes() {
		List<CatalogEvent> events = new ArrayList<>();
		Subscription subscription = this.catalog.subscribe(events::add);
		this.cluster.world.advance(Duration.ofSeconds(1));
		subscription.close();
		register(ServiceDefinition.of("db", 5432));
		assertThat(events).extracting((event) -> event.instance().service().name()).containsExactly("web");
	}

	@Test
	@ExpectedError("has thrown an exception")
	void aBusyListenerLearnsOfAnInstanceThatCameAndWentEvenIfItThrows() {
		List<String> events = new ArrayList<>();
		Subscription subscription = this.catalog.subscribePaused((event) -> {
			events.add(event.getClass().getSimpleName() + " " + event.instance().service().name());
			throw new IllegalStateException("expected");
		});
		register(ServiceDefinition.of("db", 5432));
		this.cluster.node(0).services.local().deregister("db");
		register(ServiceDefinition.of("old", 1).withId("renamed"));
		register(ServiceDefinition.of("new", 1).withId("renamed"));
		subscription.resume();
		this.cluster.world.advance(Duration.ofSeconds(1));
		assertThat(events).containsExactly("ServiceRegistered web", "ServiceRegistered db", "ServiceDeregistered db",
				"ServiceRegistered old", "ServiceDeregistered old", "ServiceRegistered new");
	}

	@Test
	void theHealthAndItsReasonSurviveARestartAndAnotherRegistration() {
		ServiceDiscovery services = this.cluster.node(0).services;
		this.cluster.world.await(services.local().setHealth("web", HealthStatus.CRITICAL, "disk full"));
		services.close();
		this.cluster.world.advance(Duration.ofSeconds(1));
		services.start();
		this.cluster.world.advance(Duration.ofSeconds(5));
		assertThat(this.catalog.instances("web").get(0).reason()).contains("disk full");
		register(ServiceDefinition.of("web", 80));
		assertThat(this.catalog.passing("web")).isEmpty();
	}

	@Test
	void aRegistrationWithoutHealthOrRulesIsRejected() {
		ServiceRegistration registration = ServiceRegistration.of(ServiceDefinition.of("db", 5432));
		assertThatNullPointerException().isThrownBy(() -> registration.withHealth(null)).withMessage("health");
		assertThatNullPointerException().isThrownBy(() -> registration.withRules(null)).withMessage("rules");
	}

	@Test
	void theCatalogIsBrieflyMarkedStaleAfterAStall() {
		assertThat(this.catalog.isStale()).isFalse();
		this.cluster.node(1).member.pause(Duration.ofSeconds(1));
		this.cluster.world.advance(Duration.ofMillis(1100));
		assertThat(this.catalog.isStale()).isTrue();
		assertThat(this.catalog.service("web").stale()).isTrue();
		this.cluster.world.advance(Duration.ofSeconds(1));
		assertThat(this.catalog.service("web").stale()).isFalse();
	}

	@Test
	void syncsStopWithServiceDiscovery() {
		CatalogMetrics metrics = this.cluster.node(0).services.metrics();
		long syncs = metrics.syncCount(CatalogMetrics.SyncKind.FULL, CatalogMetrics.SyncOutcome.SUCCESS);
		this.cluster.node(0).services.close();
		this.cluster.world.advance(Duration.ofMinutes(3));
		assertThat(metrics.syncCount(CatalogMetrics.SyncKind.FULL, CatalogMetrics.SyncOutcome.SUCCESS))
			.isEqualTo(syncs);
		assertThat(metrics.lastFullSyncAge()).isBetween(Duration.ofMinutes(3), Duration.ofMinutes(4));
	}

	private void register(ServiceDefinition service) {
		this.cluster.node(0).services.local().register(ServiceRegistration.of(service));
		this.cluster.world.advance(Duration.ofSeconds(5));
	}

}
