package io.membership.discovery.integration;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.membership.MemberStatus;
import io.membership.catalog.CatalogInstance;
import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceCatalog;
import io.membership.cluster.Cluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.MapPropertySource;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application whose context is stopped and started again, as a restore from a
 * checkpoint does. The beans that it has injected must work again.
 */
@Tag("ci")
class ContextRestartTests {

	private final List<ConfigurableApplicationContext> contexts = new ArrayList<>();

	@AfterEach
	void closeAll() {
		this.contexts.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void serviceDiscoveryWorksAgainAfterAPauseAndAfterAStop() throws Exception {
		ConfigurableApplicationContext stays = start("stays");
		ConfigurableApplicationContext restarts = start("restarts", "--membership.join=" + address(stays));
		Cluster cluster = restarts.getBean(Cluster.class);
		ServiceCatalog seenByOther = stays.getBean(ServiceCatalog.class);
		await("the service").until(() -> seenByOther.passing("restarts").size() == 1);

		restarts.pause();
		assertThat(restarts.getBean(LocalServices.class).services()).hasSize(1);
		assertThat(health(restarts).statusCode()).as("a registered instance responds").isEqualTo(200);
		restarts.restart();
		assertThat(seenByOther.passing("restarts").get(0).service().port()).isEqualTo(port(restarts));

		restarts.stop();
		assertThat(cluster.memberlist().isRunning()).isFalse();
		await("the leave").until(() -> stateSeenBy(stays) == MemberStatus.LEFT);
		assertThat(seenByOther.instances("restarts")).isEmpty();

		restarts.start();
		await("the return").until(() -> stateSeenBy(stays) == MemberStatus.ALIVE);
		await("the service").until(() -> seenByOther.passing("restarts").size() == 1);
		assertThat(seenByOther.passing("restarts").get(0).service().port()).isEqualTo(port(restarts));
		assertThat(health(restarts).statusCode()).isEqualTo(200);
		await("the service of the other")
			.until(() -> restarts.getBean(ServiceCatalog.class).passing("stays").size() == 1);
	}

	@Test
	void aCopyOfACheckpointStartsWithItsOwnNameAddressAndServiceId() {
		ConfigurableApplicationContext stays = start("stays");
		ConfigurableApplicationContext copy = start("copy", "--membership.join=" + address(stays));
		Cluster cluster = copy.getBean(Cluster.class);
		cluster.replaceTags(Map.of("role", "web")).join();
		ServiceCatalog catalog = stays.getBean(ServiceCatalog.class);
		await("the service").until(() -> catalog.passing("copy").size() == 1);
		copy.stop();
		// another copy keeps the name
		start("copy", "--membership.join=" + address(stays));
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

	private static String address(ConfigurableApplicationContext context) {
		return "127.0.0.1:" + context.getBean(Cluster.class).memberlist().localMember().address().getPort();
	}

	private static int port(ConfigurableApplicationContext context) {
		return ((ServletWebServerApplicationContext) context).getWebServer().getPort();
	}

	private static HttpResponse<String> health(ConfigurableApplicationContext context) throws Exception {
		return HttpClient.newHttpClient()
			.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port(context) + "/actuator/health")).build(),
					HttpResponse.BodyHandlers.ofString());
	}

	private ConfigurableApplicationContext start(String name, String... more) {
		List<String> arguments = new ArrayList<>(
				List.of("--spring.application.name=" + name, "--membership.node-name=" + name,
						"--membership.profile=local", "--membership.bind-address=127.0.0.1", "--membership.bind-port=0",
						"--server.port=0", "--server.address=127.0.0.1", "--spring.main.banner-mode=off"));
		arguments.addAll(List.of(more));
		ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
			.run(arguments.toArray(String[]::new));
		this.contexts.add(0, context);
		return context;
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
