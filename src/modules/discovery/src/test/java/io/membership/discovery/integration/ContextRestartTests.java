package io.membership.discovery.integration;

import java.net.http.HttpResponse;
import java.util.Map;

import io.membership.MemberStatus;
import io.membership.catalog.CatalogInstance;
import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceCatalog;
import io.membership.cluster.Cluster;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.MapPropertySource;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.TestApplications.http;
import static io.membership.testing.TestApplications.httpPort;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application whose context is stopped and started again, as a restore from a
 * checkpoint does. The beans that it has injected must work again.
 */
@Tag("ci")
class ContextRestartTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withWebServer()
		.withProperties("membership.profile=local");

	@Test
	void serviceDiscoveryWorksAgainAfterAPauseAndAfterAStop() {
		ConfigurableApplicationContext stays = start("stays");
		ConfigurableApplicationContext restarts = start("restarts");
		Cluster cluster = restarts.getBean(Cluster.class);
		ServiceCatalog seenByOther = stays.getBean(ServiceCatalog.class);
		await("the service").until(() -> seenByOther.passing("restarts").size() == 1);

		restarts.pause();
		assertThat(restarts.getBean(LocalServices.class).services()).hasSize(1);
		assertThat(health(restarts).statusCode()).as("a registered instance responds").isEqualTo(200);
		restarts.restart();
		assertThat(seenByOther.passing("restarts").get(0).service().port()).isEqualTo(httpPort(restarts));

		restarts.stop();
		assertThat(cluster.memberlist().isRunning()).isFalse();
		await("the leave").until(() -> stateSeenBy(stays) == MemberStatus.LEFT);
		assertThat(seenByOther.instances("restarts")).isEmpty();

		restarts.start();
		await("the return").until(() -> stateSeenBy(stays) == MemberStatus.ALIVE);
		await("the service").until(() -> seenByOther.passing("restarts").size() == 1);
		assertThat(seenByOther.passing("restarts").get(0).service().port()).isEqualTo(httpPort(restarts));
		assertThat(health(restarts).statusCode()).isEqualTo(200);
		await("the service of the other")
			.until(() -> restarts.getBean(ServiceCatalog.class).passing("stays").size() == 1);
	}

	@Test
	void aCopyOfACheckpointStartsWithItsOwnNameAddressAndServiceId() {
		ConfigurableApplicationContext stays = start("stays");
		ConfigurableApplicationContext copy = start("copy");
		Cluster cluster = copy.getBean(Cluster.class);
		cluster.replaceTags(Map.of("role", "web")).join();
		ServiceCatalog catalog = stays.getBean(ServiceCatalog.class);
		await("the service").until(() -> catalog.passing("copy").size() == 1);
		copy.stop();
		// another copy keeps the name
		start("copy");
		copy.getEnvironment()
			.getPropertySources()
			.addFirst(new MapPropertySource("restored",
					Map.of("membership.node-name", "renamed", "membership.advertise-address", "localhost")));
		ConfigurationPropertySources.attach(copy.getEnvironment());
		copy.start();
		assertThat(cluster.name()).isEqualTo("renamed");
		assertThat(cluster.config().memberlist().network().advertiseAddress()).isNotNull();
		await("both services")
			.untilAsserted(() -> assertThat(catalog.passing("copy")).extracting(CatalogInstance::member)
				.containsExactlyInAnyOrder("copy", "renamed"));
		assertThat(catalog.passing("copy")).allMatch((instance) -> instance.service().id().endsWith(instance.member()));
		assertThat(stays.getBean(Cluster.class).member("renamed").orElseThrow().tags()).containsEntry("role", "web");
		await("the other copy").until(() -> copy.getBean(ServiceCatalog.class).passing("copy").size() == 2);
		assertThat(cluster.isActive()).isTrue();
	}

	private static MemberStatus stateSeenBy(ConfigurableApplicationContext context) {
		return context.getBean(Cluster.class).member("restarts").orElseThrow().status();
	}

	private static HttpResponse<String> health(ConfigurableApplicationContext context) {
		return http(context).send("GET", "actuator/health", null);
	}

	private ConfigurableApplicationContext start(String name) {
		return this.applications.start(name, "spring.application.name=" + name);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
