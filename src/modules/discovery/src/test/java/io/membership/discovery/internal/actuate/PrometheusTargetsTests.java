package io.membership.discovery.internal.actuate;

import java.util.List;
import java.util.Map;

import io.membership.catalog.CatalogInstance;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.ServiceCatalog;
import io.membership.catalog.ServiceDefinition;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class PrometheusTargetsTests {

	private static final Map<String, String> SCRAPED = Map.of("prometheus-path", "/metrics");

	@Test
	void aTargetHasThePortThePathAndTheSchemeOfTheActuator() {
		assertThat(
				targets(passing("::1", Map.of("prometheus-path", "/m", "management.port", "9090", "secure", "true"))))
			.containsExactly(Map.of("targets", List.of("[::1]:9090"), "labels",
					Map.of("__scheme__", "https", "__metrics_path__", "/m", "service", "stock", "member", "node",
							"__meta_membership_health", "passing", "__meta_membership_tags", ",blue,",
							"__meta_membership_metadata_prometheus_path", "/m",
							"__meta_membership_metadata_management_port", "9090", "__meta_membership_metadata_secure",
							"true")));
	}

	@Test
	void instancesWithoutAValidEndpointAreLeftOut() {
		assertThat(
				targets(passing("a", Map.of()), passing("b/x", SCRAPED), passing("c", Map.of("prometheus-path", "/?a")),
						passing("d", Map.of("prometheus-path", "/m", "management.port", "80/x"))))
			.isEmpty();
	}

	@Test
	void unreadyAndStaleInstancesAreScrapedOnceAndFailedOnesAreNot() {
		assertThat(targets(passing("twice", SCRAPED), passing("twice", SCRAPED),
				new CatalogInstance("n", service("unready", SCRAPED), HealthStatus.CRITICAL, false),
				new CatalogInstance("n", service("stale", SCRAPED), HealthStatus.CRITICAL, true, HealthStatus.PASSING),
				new CatalogInstance("n", service("failed", SCRAPED), HealthStatus.CRITICAL, false,
						HealthStatus.PASSING)))
			.extracting((group) -> group.get("targets"))
			.containsExactly(List.of("stale:80"), List.of("twice:80"), List.of("unready:80"));
	}

	private static List<Map<String, Object>> targets(CatalogInstance... instances) {
		ServiceCatalog catalog = mock(ServiceCatalog.class);
		given(catalog.instances("stock")).willReturn(List.of(instances));
		return new PrometheusTargets(catalog, List.of("stock"), false);
	}

	private static CatalogInstance passing(String address, Map<String, String> metadata) {
		return new CatalogInstance("node", service(address, metadata), HealthStatus.PASSING, false);
	}

	private static ServiceDefinition service(String address, Map<String, String> metadata) {
		return new ServiceDefinition("stock", "stock", address, 80, List.of("blue"), metadata);
	}

}
