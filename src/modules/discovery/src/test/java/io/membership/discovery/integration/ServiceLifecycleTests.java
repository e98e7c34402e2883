package io.membership.discovery.integration;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

import io.membership.MemberStatus;
import io.membership.catalog.CatalogInstance;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceCatalog;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;
import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.cluster.Cluster;
import io.membership.discovery.ServiceRegisteredEvent;
import io.membership.gossip.ArrivalState;
import io.membership.gossip.SeedProvider;
import io.membership.spring.autoconfigure.MemberlistConfigCustomizer;
import io.membership.spring.internal.spi.ClusterRuntime;
import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import jakarta.servlet.http.HttpServletResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.TestApplications.http;
import static io.membership.testing.TestApplications.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Service discovery from the start of real applications to their shutdown. */
@Tag("interop")
@ExtendWith(OutputCaptureExtension.class)
class ServiceLifecycleTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("spring.application.name=${membership.node-name}", "server.address=127.0.0.1", "server.port=0");

	@Test
	@Verifies("discovery-startup")
	void anApplicationHasTheCatalogBeforeItsWebServerStarts() {
		startRepeatedly(2);
	}

	@Test
	@Tag("slow")
	void anApplicationHasTheCatalogInEachOfManyStarts() {
		startRepeatedly(20);
	}

	private void startRepeatedly(int starts) {
		ConfigurableApplicationContext seed = this.applications.start("seed");
		ConfigurableApplicationContext stock = this.applications.start("stock",
				"membership.services.registration.port=4711");
		await("stock").until(() -> catalog(seed).passing("stock").size() == 1);
		for (int i = 0; i < starts; i++) {
			try (ConfigurableApplicationContext shop = this.applications.withWebServer()
				.start("shop", joining((i % 2 == 0) ? seed : stock))) {
				assertThat(shop.getBean(Application.class).stocksAtStart).as("start " + i).isOne();
			}
		}
	}

	@Test
	@Verifies("discovery-startup")
	void anApplicationWhoseSeedsAreDownStartsAsTheFirstOfItsCluster() {
		ConfigurableApplicationContext shop = this.applications.start("shop", "membership.join=127.0.0.1:1");
		assertThat(shop.getBean(ClusterRuntime.class).node().memberlist().arrivalState()).isEqualTo(ArrivalState.FIRST);
	}

	@Test
	@Verifies("discovery-startup")
	void startupWaitsUntilTheSearchForTheClusterHasEnded() {
		AtomicBoolean failed = new AtomicBoolean();
		SeedProvider failingOnce = () -> {
			if (!failed.getAndSet(true)) {
				throw new IllegalStateException("provoked by the test");
			}
			return List.of();
		};
		MemberlistConfigCustomizer seeds = (config) -> config
			.withSeeds((join) -> join.withProvider(failingOnce).withGrace(Duration.ofSeconds(2)));
		ConfigurableApplicationContext shop = this.applications
			.withInitializer((it) -> it.registerBean(MemberlistConfigCustomizer.class, () -> seeds))
			.start("shop", "membership.encryption.required=false");
		assertThat(shop.getBean(ClusterRuntime.class).node().memberlist().arrivalState()).isEqualTo(ArrivalState.FIRST);
	}

	@ParameterizedTest
	@ValueSource(strings = { "management.server.port=0", "membership.leave.on-shutdown=false", "child" })
	void aRequestInProgressDuringTheShutdownSeesANewInstance(String variant) {
		ConfigurableApplicationContext other = this.applications.start("other");
		boolean child = variant.equals("child");
		ConfigurableApplicationContext shop = child
				? this.applications.start("shop", "membership.services.registration.port=4711")
				: this.applications.withWebServer().start("shop", variant);
		ConfigurableApplicationContext web = child
				? this.applications.withWebServer().withParent(shop).startAlone("shop") : shop;
		Application application = web.getBean(Application.class);
		Application listener = shop.getBean(Application.class);
		await("shop").until(() -> catalog(other).passing("shop").size() == 1);
		URI uri = URI.create(http(web).baseUrl());
		CompletableFuture<HttpResponse<String>> response = HttpClient.newHttpClient()
			.sendAsync(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
		await("the request").until(application.requested::isDone);

		Thread closing = new Thread(shop::close);
		closing.start();
		try {
			await("the deregistration").until(() -> catalog(other).instances("shop").isEmpty());
			if (variant.startsWith("management")) {
				await("the announcement").until(() -> status(other, "shop") == MemberStatus.LEAVING);
			}
			other.getBean(LocalServices.class).register(ServiceRegistration.of(ServiceDefinition.of("stock", 4712)));
			await("the event").until(() -> listener.registered.contains("stock"));
		}
		finally {
			application.released.complete(true);
		}
		assertThat(response.join().body()).isEqualTo("1");
		await("the shutdown").until(() -> !closing.isAlive());
		assertThat(status(other, "shop") == MemberStatus.LEFT).isEqualTo(!variant.contains("on-shutdown"));
	}

	@Test
	void aChildContextWithAConfiguredPortHasDeregisteredEverywhereWhenItIsClosed() {
		ConfigurableApplicationContext other = this.applications.start("other");
		ConfigurableApplicationContext parent = this.applications.start("shop",
				"membership.services.registration.port=4711");
		ConfigurableApplicationContext child = this.applications.withWebServer().withParent(parent).startAlone("shop");
		await("shop").until(() -> catalog(other).passing("shop").size() == 1);
		child.close();
		assertThat(catalog(other).instances("shop")).isEmpty();
	}

	@Test
	void aMemberThatDoesNotLeaveHasDeregisteredEverywhereWhenItIsClosed() {
		ConfigurableApplicationContext other = this.applications.start("other");
		ConfigurableApplicationContext shop = this.applications.start("shop",
				"membership.services.registration.port=4711", "membership.leave.on-shutdown=false");
		await("shop").until(() -> catalog(other).passing("shop").size() == 1);
		shop.close();
		assertThat(catalog(other).instances("shop")).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "readiness", "traffic" })
	@Verifies("discovery-unhealthy")
	void anInstanceFollowsItsHealthGroupAndItsLiveness(String group) {
		ConfigurableApplicationContext stock = this.applications.withWebServer()
			.start("stock", "management.endpoint.health.group." + group + ".include=readinessState,database,cluster",
					"membership.services.registration.health-group=" + (group.equals("readiness") ? "" : group),
					"membership.services.registration.health-interval=20ms");
		ServiceCatalog catalog = catalog(stock);
		Application application = stock.getBean(Application.class);
		await("passing").until(() -> catalog.passing("stock").size() == 1);

		application.database = Health.down().build();
		await("critical").until(() -> catalog.passing("stock").isEmpty());
		assertThat(catalog.instances("stock")).extracting(CatalogInstance::reason)
			.containsExactly(Optional.of("health group " + group + " is DOWN"));

		application.database = Health.unknown().build();
		await("passing").until(() -> catalog.passing("stock").size() == 1);
		AvailabilityChangeEvent.publish(stock, LivenessState.BROKEN);
		eventually(() -> assertThat(catalog.instances("stock")).extracting(CatalogInstance::health)
			.containsExactly(HealthStatus.CRITICAL));
		AvailabilityChangeEvent.publish(stock, LivenessState.CORRECT);
		await("passing").until(() -> catalog.passing("stock").size() == 1);
	}

	@Test
	void aHealthGroupThatDoesNotExistFailsStartup(CapturedOutput output) {
		assertThatThrownBy(() -> this.applications.withWebServer()
			.start("stock", "membership.services.registration.health-group=typo")).isNotNull();
		assertThat(output).contains("membership.services.registration.health-group").contains("no group 'typo'");
	}

	@Test
	void aValueThatIsInvalidInAUriIsHiddenFromSpringCloudAndReported(CapturedOutput output) {
		ConfigurableApplicationContext context = this.applications.start("orders",
				"spring.application.name=Order Service", "membership.services.registration.port=4711");
		List<ServiceDefinition> services = new ArrayList<>(List.of(ServiceDefinition.of("stock", 0),
				ServiceDefinition.of("stock", 1).withId("host").withAddress("a b"),
				ServiceDefinition.of("stock", 2).withId("good")));
		List.of("a/b", "a_b", "{a}", "a:1", "::1", "[::1]", "a@b", "a%20b", "a?", "a*", "b\u00e4r", "a\nb", "..")
			.forEach((name) -> services.add(ServiceDefinition.of(name, 1)));
		services.forEach((service) -> context.getBean(LocalServices.class).register(ServiceRegistration.of(service)));

		ServiceCatalog catalog = context.getBean(ServiceDiscovery.class).catalog();
		eventually(() -> assertThat(catalog.services())
			.containsAll(services.stream().map(ServiceDefinition::name).toList()));
		eventually(() -> assertThat(catalog.instances("stock")).hasSize(3));
		eventually(() -> assertThat(output).contains("An instance is hidden from Spring Cloud"));
		assertThat(context.getBean(DiscoveryClient.class).getServices()).containsExactly("stock");
		eventually(() -> assertThat(context.getBean(DiscoveryClient.class).getInstances("stock")).hasSize(1));
		assertThat(output).contains("Spring Cloud cannot call this application, because its name 'Order Service'");
	}

	private static ServiceCatalog catalog(ConfigurableApplicationContext context) {
		return context.getBean(ServiceCatalog.class);
	}

	private static MemberStatus status(ConfigurableApplicationContext context, String member) {
		return context.getBean(Cluster.class).member(member).orElseThrow().status();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@RestController
	static class Application {

		private final CompletableFuture<Boolean> requested = new CompletableFuture<>();

		private final CompletableFuture<Boolean> released = new CompletableFuture<>();

		private final Queue<String> registered = new ConcurrentLinkedQueue<>();

		private volatile Health database = Health.up().build();

		private volatile int stocksAtStart = -1;

		@Autowired
		private ServiceCatalog catalog;

		@Bean
		HealthIndicator databaseHealthIndicator() {
			return () -> this.database;
		}

		@GetMapping("/")
		void stocks(HttpServletResponse response) throws IOException {
			this.requested.complete(true);
			this.released.join();
			// Graceful shutdown waits for the servlet, but not for a buffered response.
			try (PrintWriter body = response.getWriter()) {
				body.print(this.catalog.passing("stock").size());
			}
		}

		@EventListener(WebServerInitializedEvent.class)
		void started() {
			this.stocksAtStart = this.catalog.passing("stock").size();
		}

		@EventListener
		void registered(ServiceRegisteredEvent event) {
			this.registered.add(event.getServiceName());
		}

	}

}
