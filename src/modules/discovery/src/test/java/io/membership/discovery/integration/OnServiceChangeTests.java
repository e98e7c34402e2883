package io.membership.discovery.integration;

import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.membership.catalog.CatalogService;
import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceCatalog;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;
import io.membership.cluster.Cluster;
import io.membership.discovery.OnServiceChange;
import io.membership.discovery.ServiceEvent;
import io.membership.discovery.autoconfigure.MembershipServiceChangeAutoConfiguration;
import io.membership.discovery.autoconfigure.MembershipServicesAutoConfiguration;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.autoconfigure.actuate.MembershipObservationAutoConfiguration;
import io.micrometer.observation.ObservationRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.MDC;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.env.MapPropertySource;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(OutputCaptureExtension.class)
class OnServiceChangeTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(MembershipAutoConfiguration.class, MembershipObservationAutoConfiguration.class,
						MembershipServicesAutoConfiguration.class, MembershipServiceChangeAutoConfiguration.class))
		.withBean(Watcher.class)
		.withPropertyValues("membership.bind-address=127.0.0.1", "membership.bind-port=0", "membership.profile=local",
				"membership.node-name=self");

	@Test
	void aMethodReceivesTheChangesOfItsServiceWithTheMemberInTheLoggingContext() {
		this.runner.run((context) -> {
			register(context, "stock");
			register(context, "shop");
			eventually(() -> assertThat(context.getBean(Watcher.class).calls).containsExactly("shop has 1 on self"));
		});
	}

	@Test
	void aMethodReceivesTheInstancesThatArriveBeforeTheContextIsRefreshed() {
		this.runner.withPropertyValues("membership.node-name=seed").run((seed) -> {
			register(seed, "shop");
			int port = seed.getBean(Cluster.class).memberlist().localMember().address().getPort();
			this.runner.withPropertyValues("membership.join=127.0.0.1:" + port)
				.withInitializer((context) -> context.addApplicationListener((event) -> {
					if (event instanceof ContextRefreshedEvent) {
						seed.getBean(LocalServices.class)
							.register(ServiceRegistration.of(ServiceDefinition.of("shop", 81).withId("late")));
						eventually(
								() -> assertThat(context.getBean(ServiceCatalog.class).instances("shop")).hasSize(2));
					}
				}))
				.run((context) -> eventually(() -> assertThat(context.getBean(Watcher.class).calls).hasSize(2)));
		});
	}

	@Test
	void aMethodIsStillCalledWhileTheShutdownCompletesRequests() {
		this.runner.withPropertyValues("membership.node-name=seed").run((seed) -> {
			int port = seed.getBean(Cluster.class).memberlist().localMember().address().getPort();
			this.runner.withPropertyValues("membership.join=127.0.0.1:" + port).run((context) -> {
				context.publishEvent(new ContextClosedEvent(context.getSourceApplicationContext()));
				// A member that is leaving cannot register a service itself
				register(seed, "shop");
				eventually(() -> assertThat(context.getBean(Watcher.class).calls).hasSize(1));
			});
		});
	}

	@Test
	void aCallIsObserved() {
		Queue<String> observed = new ConcurrentLinkedQueue<>();
		ObservationRegistry registry = ObservationRegistry.create();
		registry.observationConfig().observationHandler((context) -> true).observationFilter((context) -> {
			observed.add(context.getName());
			context.getLowCardinalityKeyValues().forEach((key) -> observed.add(key.getKey() + "=" + key.getValue()));
			return context;
		});
		this.runner.withBean(ObservationRegistry.class, () -> registry).run((context) -> {
			register(context, "shop");
			eventually(() -> assertThat(observed).containsExactlyInAnyOrder("membership.message.process", "name=shop",
					"type=service-change", "method=OnServiceChangeTests.Watcher.changed"));
		});
	}

	@Test
	void aMethodThatMemberlistsProtocolNeverCallsIsRefusedUnlessDiscoveryIsSwitchedOff() {
		this.runner.withPropertyValues("membership.protocol=memberlist")
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("Watcher.changed", "no service catalog"));
		this.runner.withPropertyValues("membership.protocol=memberlist", "membership.services.enabled=false")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void discoveryCanBeSwitchedOffByANumberInYaml() {
		this.runner
			.withInitializer((context) -> context.getEnvironment()
				.getPropertySources()
				.addFirst(new MapPropertySource("yaml", Map.of("membership.services.enabled", 0))))
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void aMethodThatReturnsAValueFailsStartup() {
		this.runner.withBean(Returning.class)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContaining("@OnServiceChange and returns a value"));
	}

	private static void register(ApplicationContext context, String service) {
		context.getBean(LocalServices.class).register(ServiceRegistration.of(ServiceDefinition.of(service, 80))).join();
	}

	static class Watcher {

		private final Queue<String> calls = new ConcurrentLinkedQueue<>();

		@OnServiceChange("shop")
		void changed(CatalogService service, ServiceEvent event) {
			this.calls.add(event.getServiceName() + " has " + service.instances().size() + " on "
					+ MDC.get("membership.member"));
		}

	}

	static class Returning {

		@OnServiceChange
		String changed() {
			return "ignored";
		}

	}

}
