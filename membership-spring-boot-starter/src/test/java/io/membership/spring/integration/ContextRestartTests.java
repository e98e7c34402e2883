package io.membership.spring.integration;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.MemberStatus;
import io.membership.cluster.Cluster;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnUserEvent;
import io.membership.spring.event.MemberJoinedEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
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
	void everythingWorksAgainAfterAStopAndAStart() throws Exception {
		ConfigurableApplicationContext stays = start("stays");
		ConfigurableApplicationContext restarts = start("restarts", "--membership.join=" + address(stays));
		Cluster cluster = restarts.getBean(Cluster.class);
		Application application = restarts.getBean(Application.class);
		await("the events").until(() -> application.joined.size() == 2);

		restarts.stop();
		assertThat(cluster.memberlist().isRunning()).isFalse();
		await("the leave").until(() -> stateSeenBy(stays) == MemberStatus.LEFT);

		restarts.start();
		await("the return").until(() -> stateSeenBy(stays) == MemberStatus.ALIVE);
		assertThat(health(restarts).statusCode()).isEqualTo(200);
		stays.getBean(ClusterTemplate.class).publish("deploy", "v2");
		await("the user event").until(() -> application.deployed.contains("v2"));
		await("the own join").until(() -> application.joined.size() == 3);
		assertThat(application.joined).containsOnlyOnce("stays").endsWith("restarts");
	}

	@Test
	void aCopyOfACheckpointStartsWithItsOwnNameAndAddress() {
		ConfigurableApplicationContext stays = start("stays");
		ConfigurableApplicationContext copy = start("copy", "--membership.join=" + address(stays));
		Cluster cluster = copy.getBean(Cluster.class);
		cluster.replaceTags(Map.of("role", "web")).join();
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
		await("the copy").until(() -> stays.getBean(Cluster.class).member("renamed").isPresent());
		assertThat(stays.getBean(Cluster.class).member("renamed").orElseThrow().tags()).containsEntry("role", "web");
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

		final List<String> joined = new CopyOnWriteArrayList<>();

		final List<String> deployed = new CopyOnWriteArrayList<>();

		@EventListener
		void joined(MemberJoinedEvent event) {
			this.joined.add(event.getMember().name());
		}

		@OnUserEvent("deploy")
		void deployed(String version) {
			this.deployed.add(version);
		}

	}

}
