package io.membership.discovery.integration;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.membership.ConfigException;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.LocalServices;
import io.membership.catalog.Maintenance;
import io.membership.catalog.ServiceCatalog;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;
import io.membership.discovery.autoconfigure.MembershipDiscoveryClientAutoConfiguration;
import io.membership.discovery.autoconfigure.MembershipDiscoverySeedsAutoConfiguration;
import io.membership.discovery.autoconfigure.MembershipRegistrationAutoConfiguration;
import io.membership.discovery.autoconfigure.MembershipServicesAutoConfiguration;
import io.membership.discovery.cloud.MembershipRegistration;
import io.membership.discovery.cloud.MembershipServiceRegistry;
import io.membership.discovery.internal.cloud.MembershipReactiveDiscoveryClient;
import io.membership.discovery.internal.registration.ServiceDiscoveryLifecycle;
import io.membership.discovery.internal.registration.ServiceRegistrationLifecycle;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientSpecification;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;

import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** Controls that restrict traffic, in an application that has a second registry. */
class RoutingControlTests {

	private static final String SELECTOR = "membership.services.selector.";

	private final OtherRegistry other = new OtherRegistry();

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withInitializer((starting) -> starting.getBeanFactory().registerSingleton("other", this.other))
		.withProperties("spring.application.name=shop", "membership.profile=local",
				"membership.services.registration.port=4711");

	private ConfigurableApplicationContext context;

	@ParameterizedTest
	@ValueSource(classes = { Blocking.class, Reactive.class })
	@Verifies("discovery-selectors")
	void aSelectorAppliesToAnotherRegistryAndOutranksTheZone(Class<?> supplier) {
		start(SELECTOR + "default=env=staging", SELECTOR + "orderservice=env=shared", "membership.tags.zone=east");
		this.context.getBean(LoadBalancerClientFactory.class)
			.setConfigurations(
					List.of(new LoadBalancerClientSpecification("default.test", new Class<?>[] { supplier })));
		this.other.add(1, Map.of("env", "production", "zone", "east"));
		assertThat(chosenPorts("mail")).isEmpty();
		this.other.add(2, Map.of("env", "staging"));
		this.other.add(3, Map.of("env", "shared"));
		assertThat(chosenPorts("stock")).containsExactly(2);
		assertThat(chosenPorts("ORDER-SERVICE")).containsExactly(3);
	}

	@ParameterizedTest
	@ValueSource(ints = { -1, 1 })
	void anotherRegistryDoesNotRestoreAnInstanceThatTheCatalogExcludes(int order) {
		start(SELECTOR + "stock=!canary", "membership.services.discovery-order=" + order);
		IntStream.of(1, 2, 3).forEach((port) -> this.other.add(port, Map.of()));
		register(stock(1).withTags(List.of("canary")));
		register(stock(2));
		services().startMaintenance("stock-2", Maintenance.of("new disk"));
		awaitCatalog();
		assertThat(chosenPorts("stock")).containsExactly(3);
		assertThat(chosenPorts("STOCK")).containsExactly(3);
	}

	@Test
	void metadataNamedTagsDoesNotHideTheServiceTags() {
		start(SELECTOR + "stock=!canary");
		register(stock(1).withTags(List.of("canary")).withMetadata(Map.of("tags", "blue")));
		assertThat(chosenPorts("stock")).isEmpty();
	}

	@Test
	void aServiceOfAnotherRegistryIsCachedAndBalancedAsWithoutTheModule() {
		start("spring.cloud.loadbalancer.hint.default=blue");
		this.other.add(1, Map.of("hint", "blue"));
		this.other.add(2, Map.of());
		chosenPorts("mail");
		register(stock(3));
		this.context.publishEvent(new HeartbeatEvent(this, 1));
		Set<Integer> ports = chosenPorts("mail");
		assertThat(this.other.lookups).hasValue(1);
		assertThat(ports).containsExactly(1, 2);
	}

	@Test
	void theCacheNeverDelaysAChangeOfTheCatalog() {
		start("membership.services.discovery-order=-1");
		this.other.add(1, Map.of());
		assertThat(chosenPorts("stock")).containsExactly(1);
		register(stock(2));
		assertThat(chosenPorts("stock")).containsExactly(2);
		services().deregister("stock-2");
		register(stock(3));
		assertThat(chosenPorts("stock")).containsExactly(3);
	}

	@Test
	@Verifies("discovery-status")
	void theWorstOfHealthStatusAndMaintenanceIsPublished() {
		start();
		MembershipServiceRegistry registry = this.context.getBean(MembershipServiceRegistry.class);
		MembershipRegistration registration = this.context.getBean(MembershipRegistration.class);
		String id = registration.serviceRegistration().service().id();
		Random random = new Random(1);
		boolean ready = true;
		boolean maintained = false;
		String status = "UP";
		for (int step = 0; step < 200; step++) {
			switch (random.nextInt(4)) {
				case 0 -> {
					ready = !ready;
					AvailabilityChangeEvent.publish(this.context,
							ready ? ReadinessState.ACCEPTING_TRAFFIC : ReadinessState.REFUSING_TRAFFIC);
				}
				case 1 -> {
					maintained = !maintained;
					(maintained ? services().startMaintenance(id, Maintenance.of("new disk"))
							: services().endMaintenance(id))
						.join();
				}
				case 2 -> {
					status = List.of("UP", "UP", "DOWN", "OUT_OF_SERVICE").get(random.nextInt(4));
					registry.setStatus(registration, status);
				}
				default -> registry.register(registration);
			}
			awaitCatalog();
			assertThat(this.context.getBean(ServiceCatalog.class).passing("shop")).as("step " + step)
				.hasSize((ready && !maintained && status.equals("UP")) ? 1 : 0);
		}
	}

	@Test
	void disablingSpringCloudDiscoveryDisablesTheRegistration() {
		start("spring.cloud.discovery.enabled=false");
		awaitCatalog();
		assertThat(services().services()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			selector.default=!canary !beta      | enabled=true
			selector.stock.env=staging          | enabled=true
			selector.default=env=staging        | enabled=false
			registration.health-group=readiness | registration.follow-readiness=false
			""")
	void aRestrictionThatWouldHaveNoEffectFailsStartup(String restriction, String setting) {
		assertThatThrownBy(() -> start("membership.services." + restriction, "membership.services." + setting))
			.hasStackTraceContaining(ConfigException.class.getName())
			.hasStackTraceContaining("services." + restriction.split("=")[0]);
	}

	@Test
	void theLifecyclesTolerateRepeatedCallsAndARestartKeepsTheStatus() {
		start();
		SmartLifecycle discovery = this.context.getBean(ServiceDiscoveryLifecycle.class);
		SmartLifecycle registration = this.context.getBean(ServiceRegistrationLifecycle.class);
		discovery.start();
		registration.start();
		assertThat(discovery.isRunning()).isTrue();
		register(stock(1));
		services().setStatus("stock-1", HealthStatus.CRITICAL).join();
		this.context.stop();
		registration.stop();
		discovery.stop();
		assertThat(List.of(discovery, registration)).noneMatch(SmartLifecycle::isRunning);
		this.context.start();
		awaitCatalog();
		assertThat(chosenPorts("shop")).containsExactly(4711);
		assertThat(services().service("stock-1").orElseThrow().health()).isEqualTo(HealthStatus.CRITICAL);
	}

	private void start(String... properties) {
		this.context = this.applications.run(properties);
	}

	private static ServiceDefinition stock(int port) {
		return ServiceDefinition.of("stock", port).withId("stock-" + port);
	}

	private void register(ServiceDefinition service) {
		services().register(ServiceRegistration.of(service));
		awaitCatalog();
	}

	private void awaitCatalog() {
		result(services().whenInSync(), "the catalog");
	}

	private LocalServices services() {
		return this.context.getBean(LocalServices.class);
	}

	private Set<Integer> chosenPorts(String service) {
		LoadBalancerClientFactory clients = this.context.getBean(LoadBalancerClientFactory.class);
		return IntStream.range(0, 10)
			.mapToObj((call) -> Mono.from(clients.getInstance(service).choose()).block().getServer())
			.filter(Objects::nonNull)
			.map(ServiceInstance::getPort)
			.collect(Collectors.toCollection(TreeSet::new));
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ MembershipAutoConfiguration.class, MembershipServicesAutoConfiguration.class,
			MembershipRegistrationAutoConfiguration.class, MembershipDiscoveryClientAutoConfiguration.class,
			MembershipDiscoverySeedsAutoConfiguration.class, CompositeDiscoveryClientAutoConfiguration.class,
			LoadBalancerAutoConfiguration.class })
	static class Application {

		@Bean(autowireCandidate = false)
		@ConditionalOnBooleanProperty(name = "spring.cloud.loadbalancer.cache.enabled", matchIfMissing = true)
		LoadBalancerCacheManager cacheManager() {
			return new CacheWithoutExpiry();
		}

	}

	static class CacheWithoutExpiry extends ConcurrentMapCacheManager implements LoadBalancerCacheManager {

	}

	static class Blocking {

		@Bean
		@Primary
		ServiceInstanceListSupplier supplier(ConfigurableApplicationContext context) {
			return ServiceInstanceListSupplier.builder()
				.withBlockingDiscoveryClient()
				.withCaching()
				.withZonePreference()
				.build(context);
		}

	}

	static class Reactive {

		@Bean
		ReactiveDiscoveryClient client(MembershipReactiveDiscoveryClient catalog, OtherRegistry other) {
			ReactiveDiscoveryClient reactive = mock(ReactiveDiscoveryClient.class);
			given(reactive.getInstances(anyString())).willReturn(Flux.fromIterable(other.instances));
			return new ReactiveCompositeDiscoveryClient(new ArrayList<>(List.of(catalog, reactive)));
		}

		@Bean
		@Primary
		ServiceInstanceListSupplier supplier(ConfigurableApplicationContext context) {
			return ServiceInstanceListSupplier.builder()
				.withDiscoveryClient()
				.withCaching()
				.withZonePreference()
				.build(context);
		}

	}

	/** Lists the same instances for every service. */
	static class OtherRegistry implements DiscoveryClient {

		private final List<ServiceInstance> instances = new CopyOnWriteArrayList<>();

		private final AtomicInteger lookups = new AtomicInteger();

		void add(int port, Map<String, String> metadata) {
			this.instances.add(new DefaultServiceInstance("other-" + port, "any", "127.0.0.1", port, false, metadata));
		}

		@Override
		public String description() {
			return "other";
		}

		@Override
		public List<ServiceInstance> getInstances(String service) {
			this.lookups.incrementAndGet();
			return List.copyOf(this.instances);
		}

		@Override
		public List<String> getServices() {
			return List.of();
		}

	}

}
