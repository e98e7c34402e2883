package io.membership.spring.integration;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.catalog.CatalogInstance;
import io.membership.catalog.CatalogService;
import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceCatalog;
import io.membership.cluster.Cluster;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.OnServiceChange;
import io.membership.spring.OnUserEvent;
import io.membership.spring.actuate.ClusterServicesDescriptor;
import io.membership.spring.actuate.ClusterServicesEndpoint;
import io.membership.spring.event.MemberJoinedEvent;
import io.membership.spring.event.MembershipEvent;
import io.membership.spring.event.NamedClusterEvent;
import io.membership.spring.event.ServiceEvent;
import io.membership.spring.event.UserEvent;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.MDC;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.CompositeHealthContributor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * An application in two clusters, {@code primary} and {@code wan}, and another one that
 * is a member of the second.
 */
@ExtendWith(OutputCaptureExtension.class)
class SeveralClustersTests {

	private static final Deque<ConfigurableApplicationContext> contexts = new ArrayDeque<>();

	private static ConfigurableApplicationContext far;

	private static ConfigurableApplicationContext both;

	@BeforeAll
	static void start() {
		far = start(Application.class, "far");
		int port = far.getBean(Cluster.class).memberlist().localMember().address().getPort();
		both = start(Listeners.class, "both", "membership.clusters.wan.node-name=both-wan",
				"membership.clusters.wan.bind-address=127.0.0.1", "membership.clusters.wan.bind-port=0",
				"membership.clusters.wan.profile=local", "membership.clusters.wan.join=127.0.0.1:" + port,
				"membership.clusters.wan.services.registration.name=gateway",
				"membership.clusters.wan.services.registration.port=8443",
				"management.endpoints.web.exposure.include=clusterservices");
		await("the cluster wan").until(() -> both.getBean(Listeners.class).wan.members().size() == 2);
	}

	@AfterAll
	static void close() {
		contexts.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void theNameOfAClusterQualifiesItsBeans() {
		Listeners beans = both.getBean(Listeners.class);
		assertThat(beans.primary.members()).extracting(ClusterMember::name).containsExactly("both");
		assertThat(beans.wan.members()).extracting(ClusterMember::name).containsExactly("both-wan", "far");
		assertThat(both.getBean(Cluster.class)).isSameAs(beans.primary);
		eventually(() -> assertThat(beans.wanTemplate.query("where", null, Duration.ofMillis(500)))
			.extracting((answer) -> new String(answer.payload(), StandardCharsets.UTF_8))
			.containsExactly("wan"));
	}

	@Test
	void aListenerHearsAnotherClusterOnlyIfItAsks() {
		Listeners listeners = both.getBean(Listeners.class);
		eventually(() -> assertThat(listeners.additionalJoins).contains("wan: far"));
		far.getBean(Cluster.class).publish("deploy", new byte[0], false).join();
		listeners.primary.publish("deploy", new byte[0], false).join();
		eventually(() -> assertThat(listeners.userEvents).containsExactlyInAnyOrder("default: primary", "wan: wan",
				"both: primary", "both: wan", "listener: primary"));
		assertThat(listeners.joins).containsOnly("both");
	}

	@Test
	void theMetersOfEachClusterHaveItsTag() {
		MeterRegistry registry = both.getBean(MeterRegistry.class);
		assertThat(alive(registry, "primary")).isEqualTo(1);
		assertThat(alive(registry, "wan")).isEqualTo(2);
		List<Meter> meters = registry.getMeters()
			.stream()
			.filter((meter) -> meter.getId().getName().startsWith("membership."))
			.toList();
		assertThat(meters).allSatisfy((meter) -> assertThat(meter.getId().getTag("cluster")).isIn("primary", "wan"));
		assertThat(names(meters, "wan")).containsExactlyInAnyOrderElementsOf(names(meters, "primary"));
		eventually(() -> assertThat(registry.get("membership.probe.round.trip").tag("cluster", "wan").timer().count())
			.isPositive());
	}

	@Test
	void eachClusterHasItsOwnHealth() {
		CompositeHealthContributor health = both.getBean("clusterHealthIndicator", CompositeHealthContributor.class);
		Health wan = Objects
			.requireNonNull(((HealthIndicator) Objects.requireNonNull(health.getContributor("wan"))).health());
		assertThat(wan.getStatus()).isEqualTo(Status.UP);
		assertThat(wan.getDetails()).containsEntry("alive", 2).containsKeys("healthScore", "pushPullAgeMs");
		Health primary = Objects
			.requireNonNull(((HealthIndicator) Objects.requireNonNull(health.getContributor("primary"))).health());
		assertThat(primary.getDetails()).containsEntry("alive", 1);
	}

	@Test
	void theApplicationIsRegisteredInTheClusterThatAsksForIt() {
		eventually(() -> assertThat(far.getBean(ServiceCatalog.class).passing("gateway")).singleElement()
			.extracting(CatalogInstance::member, (instance) -> instance.service().port())
			.containsExactly("both-wan", 8443));
		assertThat(both.getBean(LocalServices.class).services()).isEmpty();
		eventually(() -> assertThat(both.getBean(Listeners.class).services).contains("wan: gateway", "watched: gateway")
			.doesNotContain("not of primary: gateway"));
	}

	@Test
	void theEndpointShowsTheServicesOfTheClusterThatARequestNames() {
		ClusterServicesEndpoint endpoint = both.getBean(ClusterServicesEndpoint.class);
		eventually(() -> assertThat(endpoint.services(true, "wan").catalog().services())
			.extracting(ClusterServicesDescriptor.ServiceDescriptor::name)
			.containsExactly("gateway"));
		assertThat(endpoint.services(null, null).catalog().services()).isEmpty();
		assertThat(endpoint.register("local", "extra", null, null, 90, null, null, "wan")).isTrue();
		assertThat(both.getBean(LocalServices.class).services()).isEmpty();
		assertThat(endpoint.deregister("local", "extra", "wan")).isTrue();
		assertThatThrownBy(() -> endpoint.services(null, "lan")).hasMessageContaining("There is no cluster 'lan'");
	}

	@Test
	void logLinesNameTheCluster(CapturedOutput output) {
		try (ConfigurableApplicationContext third = start(Application.class, "third", "membership.join=127.0.0.1:"
				+ far.getBean(Cluster.class).memberlist().localMember().address().getPort())) {
			await("the member").until(() -> both.getBean(Listeners.class).wan.member("third").isPresent());
			eventually(() -> assertThat(output.toString().lines())
				.anyMatch((line) -> line.contains("membership-wan]") && line.contains("third")));
		}
		assertThat(both.getBean(Listeners.class).scopes).contains("wan on membership-wan");
	}

	private static double alive(MeterRegistry registry, String cluster) {
		return registry.get("membership.members").tags("cluster", cluster, "status", "alive").gauge().value();
	}

	private static List<String> names(List<Meter> meters, String cluster) {
		return meters.stream()
			.filter((meter) -> cluster.equals(meter.getId().getTag("cluster")))
			.map((meter) -> meter.getId().getName())
			// these begin with the first message
			.filter((name) -> !name.startsWith("membership.message."))
			.toList();
	}

	private static ConfigurableApplicationContext start(Class<?> application, String name, String... properties) {
		ConfigurableApplicationContext context = new SpringApplicationBuilder(application).web(WebApplicationType.NONE)
			.run(Stream
				.concat(Stream.of("membership.node-name=" + name, "membership.bind-address=127.0.0.1",
						"membership.bind-port=0", "membership.profile=local", "spring.main.banner-mode=off",
						"spring.jmx.enabled=false"), Arrays.stream(properties))
				.map("--"::concat)
				.toArray(String[]::new));
		contexts.push(context);
		return context;
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Listeners {

		private final Queue<String> joins = new ConcurrentLinkedQueue<>();

		private final Queue<String> additionalJoins = new ConcurrentLinkedQueue<>();

		private final Queue<String> userEvents = new ConcurrentLinkedQueue<>();

		private final Queue<String> services = new ConcurrentLinkedQueue<>();

		private final Queue<String> scopes = new ConcurrentLinkedQueue<>();

		@Autowired
		private Cluster primary;

		@Autowired
		@Qualifier("wan")
		private Cluster wan;

		@Autowired
		@Qualifier("wan")
		private ClusterTemplate wanTemplate;

		@EventListener
		void joined(MemberJoinedEvent event) {
			this.joins.add(event.getMember().name());
		}

		@EventListener(condition = "event.clusterName == 'wan'")
		void joinedAdditional(NamedClusterEvent<MemberJoinedEvent> event) {
			this.additionalJoins.add(event.getClusterName() + ": " + event.getEvent().getMember().name());
		}

		@EventListener
		void changedAdditional(NamedClusterEvent<? extends MembershipEvent> event) {
			this.scopes.add(MDC.get("cluster") + " on " + Thread.currentThread().getName());
		}

		@EventListener
		void serviceAdditional(NamedClusterEvent<? extends ServiceEvent> event) {
			this.services.add(event.getClusterName() + ": " + event.getEvent().getServiceName());
		}

		@OnServiceChange(value = "gateway", cluster = "wan")
		void gateway(CatalogService gateway) {
			this.services.add("watched: " + gateway.name());
		}

		@OnServiceChange("gateway")
		void gatewayOfPrimary(CatalogService gateway) {
			this.services.add("not of primary: " + gateway.name());
		}

		@EventListener
		void listener(UserEvent event) {
			this.userEvents.add("listener: " + event.getClusterName());
		}

		@OnUserEvent("deploy")
		void byDefault(UserEvent event) {
			this.userEvents.add("default: " + event.getClusterName());
		}

		@OnUserEvent(value = "deploy", cluster = "wan")
		void ofWan(UserEvent event) {
			this.userEvents.add("wan: " + event.getClusterName());
		}

		@OnUserEvent(value = "deploy", cluster = { "primary", "wan" })
		void ofBoth(UserEvent event) {
			this.userEvents.add("both: " + event.getClusterName());
		}

		@OnQuery("where")
		String here() {
			return "primary";
		}

		@OnQuery(value = "where", cluster = "wan")
		String there() {
			return "wan";
		}

	}

}
