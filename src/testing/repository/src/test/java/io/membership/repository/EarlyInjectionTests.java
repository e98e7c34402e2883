package io.membership.repository;

import java.util.List;
import java.util.stream.Stream;

import io.membership.bus.cache.ClusterCaches;
import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceCatalog;
import io.membership.cluster.Cluster;
import io.membership.gossip.Memberlist;
import io.membership.jobs.Owners;
import io.membership.jobs.Quorum;
import io.membership.spring.ClusterTemplate;
import io.membership.testing.TestApplications;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.BoundConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A bean post-processor, such as that of Apache Shiro, can depend on this library's beans
 * through a service. Spring Boot does not post-process what these create that early.
 */
@Tag("ci")
class EarlyInjectionTests {

	private static final List<Class<?>> INJECTABLE_TYPES = List.of(ClusterTemplate.class, Cluster.class,
			Memberlist.class, Owners.class, Quorum.class, ServiceCatalog.class, LocalServices.class,
			ClusterCaches.class);

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("spring.config.name=none", "membership.remote-events.caches=prices",
				"spring.autoconfigure.exclude=org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration");

	@Test
	void theInjectableBeansCreateNoOtherBeansSoObservationsAreStillRecorded() {
		ConfigurableApplicationContext context = this.applications.start("early");
		Observation.start("checkout", context.getBean(ObservationRegistry.class)).stop();
		context.getBean(ClusterTemplate.class).publish("deploy", "v2").join();
		MeterRegistry meters = context.getBean(MeterRegistry.class);
		assertThat(context.getBean(EarlyUser.class).createdBeans())
			.filteredOn((name) -> !name.startsWith("membership") && !name.startsWith("io.membership."))
			.isSubsetOf(BoundConfigurationProperties.class.getName());
		assertThat(meters.find("checkout").timer()).isNotNull();
		eventually(() -> assertThat(meters.find("membership.message.send").timer()).isNotNull());
	}

	record EarlyUser(List<String> createdBeans) implements BeanPostProcessor {
	}

	@EnableAutoConfiguration
	static class Application {

		@Bean
		static EarlyUser earlyUser(ConfigurableListableBeanFactory beans) {
			List<String> existing = List.of(beans.getSingletonNames());
			INJECTABLE_TYPES.forEach(beans::getBean);
			return new EarlyUser(
					Stream.of(beans.getSingletonNames()).filter((name) -> !existing.contains(name)).toList());
		}

	}

}
