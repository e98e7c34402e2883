package io.membership.spring.integration;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.MemberStatus;
import io.membership.cluster.Cluster;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnUserEvent;
import io.membership.spring.event.MemberJoinedEvent;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.MapPropertySource;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.TestApplications.http;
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
	void everythingWorksAgainAfterAStopAndAStart() {
		ConfigurableApplicationContext stays = start("stays");
		ConfigurableApplicationContext restarts = start("restarts");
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
		ConfigurableApplicationContext copy = start("copy");
		Cluster cluster = copy.getBean(Cluster.class);
		cluster.replaceTags(Map.of("role", "web")).join();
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
		await("the copy").until(() -> stays.getBean(Cluster.class).member("renamed").isPresent());
		assertThat(stays.getBean(Cluster.class).member("renamed").orElseThrow().tags()).containsEntry("role", "web");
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
