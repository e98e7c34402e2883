package io.membership.discovery.autoconfigure;

import io.membership.discovery.internal.actuate.ServiceMeters;
import io.membership.spring.internal.spi.ClusterRuntime;
import io.membership.spring.internal.spi.MeterRegistrar;
import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration of the meters of service discovery.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipServicesAutoConfiguration.class,
		afterName = { "org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration",
				"org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration" })
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean({ MeterRegistry.class, CatalogRuntime.class })
public final class MembershipServicesMetricsAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	ServiceMeters membershipServiceMeters(CatalogRuntime runtime, ClusterRuntime member) {
		return new ServiceMeters(runtime.discovery().metrics(), MeterRegistrar.tagsOf(member));
	}

}
