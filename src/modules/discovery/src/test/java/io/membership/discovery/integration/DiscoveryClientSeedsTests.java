package io.membership.discovery.integration;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.membership.Addresses;
import io.membership.MemberStatus;
import io.membership.discovery.autoconfigure.MembershipDiscoveryClientAutoConfiguration;
import io.membership.discovery.autoconfigure.MembershipDiscoverySeedsAutoConfiguration;
import io.membership.discovery.autoconfigure.MembershipServicesAutoConfiguration;
import io.membership.discovery.internal.cloud.DiscoveryClientSeeds;
import io.membership.discovery.internal.cloud.OtherRegistries;
import io.membership.gossip.Memberlist;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.internal.spi.ClusterRuntime;
import io.membership.spring.internal.spi.SeedProviderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.context.ApplicationContext;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Seeds from the discovery client of another registry. */
class DiscoveryClientSeedsTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(MembershipAutoConfiguration.class,
				MembershipDiscoverySeedsAutoConfiguration.class))
		.withPropertyValues("spring.application.name=orders", "membership.encryption.required=false",
				"membership.bind-address=127.0.0.1", "membership.bind-port=0", "membership.leave.on-shutdown=false");

	@Test
	void aMemberPublishesItsAddressAndAnotherJoinsIt() {
		Instance registration = new Instance("192.0.2.1", new HashMap<>());
		ApplicationContextRunner listed = this.runner.withBean(DiscoveryClient.class,
				() -> new Registry(List.of(registration)));
		listed.withBean(Registration.class, () -> registration)
			.withPropertyValues("membership.node-name=a", "membership.seeds.discovery-client=true", "server.port=0")
			.run((first) -> {
				assertThat(registration.getMetadata()).containsEntry("membership-address",
						Addresses.format(member(first).localMember().address()));
				listed.withPropertyValues("membership.node-name=b", "membership.seeds.discovery-client=stock,orders")
					.run((second) -> eventually(
							() -> assertThat(member(second).count(MemberStatus.ALIVE)).isEqualTo(2)));
			});
	}

	@Test
	void aRandomServerPortDoesNotHideTheSeedsOfARegistryOtherThanEureka() {
		Registry registry = new Registry(List.of(new Instance("a", Map.of())));
		new ApplicationContextRunner().withClassLoader(new FilteredClassLoader("com.netflix"))
			.withPropertyValues("server.port=0")
			.withBean(DiscoveryClient.class, () -> registry)
			.run((context) -> assertThat(
					new DiscoveryClientSeeds(new OtherRegistries(context), List.of("orders")).seeds())
				.containsExactly("a"));
	}

	@Test
	void withoutThePublishedAddressTheNamedPortOrTheHostAloneIsUsed() {
		Registry registry = new Registry(List.of(new Instance("a", Map.of("membership-address", "10.0.0.1:1")),
				new Instance("b", Map.of("port.gossip", "2")), new Instance("c", Map.of("port.gossip", "junk")),
				new Instance("d", Map.of())));
		new ApplicationContextRunner().withBean("working", DiscoveryClient.class, () -> registry).run((context) -> {
			OtherRegistries others = new OtherRegistries(context);
			assertThat(new DiscoveryClientSeeds(others, List.of("orders")).seeds()).containsExactly("10.0.0.1:1", "b:2",
					"c", "d");

		});
	}

	@ParameterizedTest
	@CsvSource({ "true, orders, unused", "TRUE, orders, unused", "order_service, orders, unused",
			"true, order_service, orders", "true, order_service, 'shop, orders'" })
	void theApplicationIsFoundUnderTheNameThatTheRegistryUses(String property, String serviceId, String eurekaName) {
		Registry registry = new Registry(List.of(new Instance("a", Map.of("membership-address", "127.0.0.1:1"))));
		Instance registration = new Instance("b", new HashMap<>());
		registration.setServiceId(serviceId);
		this.runner.withBean(DiscoveryClient.class, () -> registry)
			.withBean(Registration.class, () -> registration)
			.withPropertyValues("spring.application.name=order_service",
					"membership.seeds.discovery-client=" + property, "eureka.instance.virtualHostName=" + eurekaName)
			.run((context) -> {
				assertThat(context.getBeanProvider(SeedProviderFactory.class)
					.stream()
					.map(SeedProviderFactory::create)
					.filter(DiscoveryClientSeeds.class::isInstance)).singleElement()
					.satisfies((provider) -> assertThat(provider.seeds()).containsExactly("127.0.0.1:1"));
				assertThat(new DiscoveryClientSeeds(new OtherRegistries(context), List.of("stock")).seeds()).isEmpty();
			});
	}

	@Test
	void startupFailsIfTheCatalogIsTheOnlyRegistry() {
		this.runner
			.withConfiguration(AutoConfigurations.of(MembershipServicesAutoConfiguration.class,
					MembershipDiscoveryClientAutoConfiguration.class, CompositeDiscoveryClientAutoConfiguration.class))
			.withPropertyValues("membership.seeds.discovery-client=orders")
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContaining("requires a blocking DiscoveryClient of another registry"));
	}

	private static Memberlist member(ApplicationContext context) {
		return context.getBean(ClusterRuntime.class).node().memberlist();
	}

	private static final class Instance extends DefaultServiceInstance implements Registration {

		private Instance(String host, Map<String, String> metadata) {
			super(host, "orders", host, 8080, false, metadata);
		}

	}

	private record Registry(List<ServiceInstance> orders) implements DiscoveryClient {

		@Override
		public String description() {
			return "registry";
		}

		@Override
		public List<ServiceInstance> getInstances(String service) {
			return service.equals("orders") ? this.orders : List.of();
		}

		@Override
		public List<String> getServices() {
			return List.of("orders");
		}

	}

}
