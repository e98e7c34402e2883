package io.membership.discovery.internal.cloud;

import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

import ch.qos.logback.classic.Level;
import io.membership.ConfigException;
import io.membership.catalog.CatalogInstance;
import io.membership.catalog.CatalogService;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.ServiceCatalog;
import io.membership.catalog.ServiceDefinition;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.BDDMockito;
import org.mockito.BDDMockito.BDDMyOngoingStubbing;

import org.springframework.cloud.client.ServiceInstance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.mock;

class MembershipDiscoveryClientTests {

	private final ServiceCatalog catalog = mock(ServiceCatalog.class);

	private final MembershipDiscoveryClient client = new MembershipDiscoveryClient(this.catalog, 7, Map.of());

	@Test
	void aMissingNameIsRefusedWithTheReason() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.client.getInstances(null))
			.withMessageContaining("name of a service");
	}

	@Test
	void anInstanceMatchesItsCatalogEntry() {
		ServiceDefinition service = new ServiceDefinition("stock-8443-node", "stock", "10.0.0.1", 8443,
				List.of("blue", "eu"), Map.of("secure", "true", "zone", "a"));
		given("stock", instance("node", service, HealthStatus.PASSING));
		ServiceInstance instance = this.client.getInstances("stock").get(0);
		assertThat(instance.getInstanceId()).isEqualTo("stock-8443-node");
		assertThat(instance.getServiceId()).isEqualTo("stock");
		assertThat(instance.getHost()).isEqualTo("10.0.0.1");
		assertThat(instance.getPort()).isEqualTo(8443);
		assertThat(instance.isSecure()).isTrue();
		assertThat(instance.getScheme()).isEqualTo("https");
		assertThat(instance.getUri()).isEqualTo(URI.create("https://10.0.0.1:8443"));
		assertThat(instance.getMetadata()).isEqualTo(Map.of("secure", "true", "zone", "a", "tags", "blue,eu"));
	}

	@Test
	void equalServicesOfDifferentMembersAreDifferentInstances() {
		ServiceDefinition service = ServiceDefinition.of("stock", 80).withAddress("10.0.0.1");
		given("stock", instance("a", service, HealthStatus.PASSING), instance("b", service, HealthStatus.PASSING));
		assertThat(this.client.getInstances("stock")).extracting(ServiceInstance::getInstanceId)
			.containsExactly("a:stock", "b:stock");
	}

	@Test
	void instanceIdsDifferWhenTheServiceIdContainsTheNamesOfItsMembers() {
		ServiceDefinition service = ServiceDefinition.of("catalog", 80).withId("catalog-eu-1").withAddress("10.0.0.1");
		given("catalog", instance("1", service, HealthStatus.PASSING), instance("eu-1", service, HealthStatus.PASSING));
		assertThat(this.client.getInstances("catalog")).extracting(ServiceInstance::getInstanceId)
			.containsExactly("1:catalog-eu-1", "eu-1:catalog-eu-1");
	}

	@Test
	void criticalInstancesAreOmitted() {
		ServiceDefinition service = ServiceDefinition.of("stock", 80).withAddress("10.0.0.1");
		given("stock", instance("a", service, HealthStatus.CRITICAL));
		assertThat(this.client.getInstances("stock")).isEmpty();
	}

	@Test
	void anInstanceWithAWarningIsLeftOutWhileAnotherIsPassing() {
		ServiceDefinition service = ServiceDefinition.of("stock", 80).withAddress("10.0.0.1");
		given("stock", instance("n1", service, HealthStatus.PASSING), instance("n2", service, HealthStatus.WARNING),
				instance("n3", service.withMetadata(Map.of("weight", "3")), HealthStatus.PASSING),
				instance("n4", service, HealthStatus.WARNING), instance("n5", service, HealthStatus.CRITICAL));
		assertThat(this.client.getInstances("stock")).extracting(ServiceInstance::getInstanceId)
			.containsExactly("n1:stock", "n3:stock");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", " ", "a b", "evil.example/path", "user@host", "host:80", "host?x", "::1]", "-",
			"a\u202eb", "[::1]", "stock_1", "256.0.0.1" })
	void anInstanceWithAnUnusableAddressDoesNotAffectTheOthers(String address) {
		ServiceDefinition good = ServiceDefinition.of("stock", 80).withAddress("10.0.0.1");
		given("stock", instance("a", good.withAddress(address), HealthStatus.PASSING),
				instance("b", good, HealthStatus.PASSING), instance("c",
						new ServiceDefinition("x", "stock", "10.0.0.2", 0, List.of(), Map.of()), HealthStatus.PASSING));
		assertThat(this.client.getInstances("stock")).extracting(ServiceInstance::getHost).containsExactly("10.0.0.1");
	}

	@ParameterizedTest
	@CsvSource({ "10.0.0.1, 10.0.0.1", "host, host", "a-b.example.com., a-b.example.com.", "::1, [::1]",
			"fe80::1%eth0, [fe80::1]", "2001:db8::1, [2001:db8::1]" })
	void anAddressIsWrittenAsInAUrl(String address, String host) {
		given("stock", instance("a", ServiceDefinition.of("stock", 80).withAddress(address), HealthStatus.PASSING));
		ServiceInstance instance = this.client.getInstances("stock").get(0);
		assertThat(instance.getHost()).isEqualTo(host);
		assertThat(instance.getUri()).hasToString("http://" + host + ":80").hasHost(host);
	}

	@Test
	void theListIsBuiltOncePerChangeOfItsServiceFromTheUnchangedInstances() {
		ServiceDefinition service = ServiceDefinition.of("stock", 80).withAddress("10.0.0.1");
		CatalogInstance first = instance("a", service, HealthStatus.PASSING);
		given("stock", first);
		List<ServiceInstance> before = this.client.getInstances("stock");
		assertThat(this.client.getInstances("stock")).isSameAs(before).isUnmodifiable();
		given("stock", first, instance("b", service, HealthStatus.PASSING));
		assertThat(this.client.getInstances("stock")).hasSize(2).first().isSameAs(before.get(0));
	}

	@Test
	void listsOfUnknownAndVanishedServicesAreNotKept() {
		AtomicReference<CatalogService> only = new AtomicReference<>();
		given(this.catalog.service(anyString())).willAnswer((call) -> only.get().name().equals(call.getArgument(0))
				? only.get() : new CatalogService(call.getArgument(0), List.of(), false));
		for (int i = 0; i < 1000; i++) {
			ServiceDefinition service = ServiceDefinition.of("job-" + i, 80).withAddress("10.0.0.1");
			only.set(new CatalogService(service.name(), List.of(instance("a", service, HealthStatus.PASSING)), false));
			assertThat(this.client.getInstances("job-" + i)).hasSize(1);
			assertThat(this.client.getInstances("unknown-" + i)).isEmpty();
		}
		assertThat(this.client).extracting("snapshots", InstanceOfAssertFactories.MAP).hasSizeLessThan(100);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			env=prod          | a b
			env=prod, !canary | a
			env = staging     | c
			env!=prod         | c
			canary            | b
			can               | ''
			env=test          | ''
			''                | a b
			""")
	@Verifies("discovery-selectors")
	void aSelectorIsStrictAndAppliesBeforeHealthIsCompared(String selector, String members) {
		ServiceDefinition service = ServiceDefinition.of("stock", 80).withAddress("10.0.0.1");
		ServiceDefinition prod = service.withMetadata(Map.of("env", "prod"));
		given("stock", instance("a", prod, HealthStatus.PASSING),
				instance("b", prod.withTags(List.of("eu", "canary")), HealthStatus.PASSING),
				instance("c", service.withMetadata(Map.of("env", "staging")), HealthStatus.WARNING));
		for (Map<String, String> selectors : List.of(Map.of(selector.isEmpty() ? "stock" : "default", selector),
				Map.of("default", "x", "stock", selector))) {
			assertThat(new MembershipDiscoveryClient(this.catalog, 0, selectors).getInstances("stock")
				.stream()
				.map((instance) -> instance.getInstanceId().replace(":stock", ""))
				.collect(Collectors.joining(" "))).isEqualTo(members);
		}
	}

	@ParameterizedTest
	@CsvSource({ "2147483647, 1000", "1000, 1000", "-5, 1", "x, 1" })
	void theWeightOfAnInstanceIsBounded(String value, String weight) {
		given("stock",
				instance("a",
						ServiceDefinition.of("stock", 80).withAddress("10.0.0.1").withMetadata(Map.of("weight", value)),
						HealthStatus.PASSING));
		assertThat(this.client.getInstances("stock").get(0).getMetadata()).containsEntry("weight", weight);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", ",", "!", "!!a", "!a !b", "!a;b", "a!==b", "a!=", "a!=${UNSET}", "a!='b'", "!a*" })
	void aSelectorThatWouldMatchEveryInstanceByMistakeIsRefused(String selector) {
		assertThatExceptionOfType(ConfigException.class)
			.isThrownBy(() -> new MembershipDiscoveryClient(this.catalog, 0, Map.of("default", selector)))
			.withMessageContainingAll("services.selector.default", selector);
	}

	@Test
	void aReactiveApplicationSeesTheSame() {
		given("stock", instance("a", ServiceDefinition.of("stock", 80).withAddress("10.0.0.1"), HealthStatus.PASSING));
		given(this.catalog.services()).willReturn(Set.of("stock"));
		MembershipReactiveDiscoveryClient reactive = new MembershipReactiveDiscoveryClient(this.client);
		assertThat(reactive.getInstances("stock").collectList().block()).isEqualTo(this.client.getInstances("stock"));
		assertThat(reactive.getServices().collectList().block()).containsExactly("stock");
		assertThat(this.client.getServices()).containsExactly("stock");
		assertThat(reactive.getOrder()).isEqualTo(this.client.getOrder()).isEqualTo(7);
		assertThat(reactive.description()).isEqualTo(this.client.description());
	}

	@Test
	void theMeaningOfEachSelectorIsLogged() {
		try (RecordedLog log = new RecordedLog(MembershipDiscoveryClient.class.getName(), Level.INFO)) {
			new MembershipDiscoveryClient(this.catalog, 0, Map.of("env", "staging", "default", "!canary", "mail", ""));
			assertThat(log.messages()).containsExactlyInAnyOrder(
					"membership.services.selector.env: calls to the service 'env' use only instances that match 'staging'",
					"membership.services.selector.default: calls to services without their own selector use only instances that match '!canary'",
					"membership.services.selector.mail: calls to the service 'mail' use any instance");
		}
	}

	private static CatalogInstance instance(String member, ServiceDefinition service, HealthStatus health) {
		return new CatalogInstance(member, service, health, false);
	}

	private void given(String name, CatalogInstance... instances) {
		given(this.catalog.service(name)).willReturn(new CatalogService(name, Arrays.asList(instances), false));
	}

	private static <T> BDDMyOngoingStubbing<T> given(T call) {
		return BDDMockito.given(call);
	}

}
