package io.membership.compatibility;

import java.util.HashMap;
import java.util.Map;

import io.membership.testing.ApplicationProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Applications that have another registry of Spring Cloud, as during a migration. */
@Tag("slow")
class OtherRegistryTests {

	private static final String OURS = "membership.services.registration.enabled";

	@ParameterizedTest
	@CsvSource({ "consul, Consul, spring.cloud.consul.discovery.register",
			"eureka, Eureka, eureka.client.register-with-eureka" })
	void anApplicationRegistersWhereItIsToldTo(String classPath, String prefix, String theirs) {
		try (RegistryStub registry = new RegistryStub(); Applications applications = new Applications()) {
			Map<String, Object> server = Map.of("spring.cloud.consul.port", registry.port(), "spring.cloud.consul.host",
					"127.0.0.1", "eureka.client.service-url.defaultZone",
					"http://127.0.0.1:" + registry.port() + "/eureka/",
					"eureka.client.initial-instance-info-replication-interval-seconds", 0);
			ApplicationProcess both = applications.start(classPath, DiscoveryApplication.class, server);
			ApplicationProcess onlyTheirs = applications.start(classPath, DiscoveryApplication.class,
					with(server, OURS));
			ApplicationProcess onlyOurs = applications.start(classPath, DiscoveryApplication.class,
					with(server, theirs));
			ApplicationProcess none = applications.start(classPath, DiscoveryApplication.class,
					with(server, OURS, theirs));

			assertThat(injected(both)).containsEntry("DiscoveryClient", "CompositeDiscoveryClient")
				.hasEntrySatisfying("Registration", (bean) -> assertThat(bean).startsWith(prefix))
				.hasEntrySatisfying("ServiceRegistry", (bean) -> assertThat(bean).startsWith(prefix))
				.hasEntrySatisfying("AutoServiceRegistration", (bean) -> assertThat(bean).startsWith(prefix));
			assertThat(injected(onlyTheirs)).isEqualTo(injected(both));
			assertThat(injected(onlyOurs)).containsEntry("DiscoveryClient", "CompositeDiscoveryClient")
				.containsKey("Registration");
			assertThat(injected(none)).containsEntry("DiscoveryClient", "CompositeDiscoveryClient");

			eventually(() -> assertThat(String.join("\n", registry.registrations())).contains("app-0", "app-1")
				.doesNotContain("app-2", "app-3"));
			eventually(() -> assertThat(none.http().get("services").toString()).contains("app-0", "app-2")
				.doesNotContain("app-1", "app-3"));
		}
	}

	private static Map<String, Object> with(Map<String, Object> properties, String... off) {
		Map<String, Object> all = new HashMap<>(properties);
		for (String property : off) {
			all.put(property, false);
		}
		return all;
	}

	private static Map<String, String> injected(ApplicationProcess application) {
		Map<String, String> beans = new HashMap<>();
		application.http()
			.get("injected")
			.properties()
			.forEach((bean) -> beans.put(bean.getKey(), bean.getValue().asString()));
		return beans;
	}

}
