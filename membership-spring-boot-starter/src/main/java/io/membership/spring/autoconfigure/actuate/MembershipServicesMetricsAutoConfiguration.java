package io.membership.spring.autoconfigure.actuate;

import io.membership.spring.autoconfigure.ClusterBeans;
import io.membership.spring.autoconfigure.MembershipProperties;
import io.membership.spring.autoconfigure.discovery.CatalogRuntime;
import io.membership.spring.autoconfigure.discovery.MembershipAdditionalServicesAutoConfiguration;
import io.membership.spring.autoconfigure.discovery.MembershipServicesAutoConfiguration;
import io.membership.spring.metrics.ServiceMeters;
import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Auto-configuration of the meters of service discovery.
 *
 * @since 0.1.0
 */
@AutoConfiguration(
		after = { MembershipServicesAutoConfiguration.class, MembershipAdditionalServicesAutoConfiguration.class },
		afterName = { "org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration",
				"org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration" })
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean(MeterRegistry.class)
@Import(MembershipServicesMetricsAutoConfiguration.Meters.class)
public final class MembershipServicesMetricsAutoConfiguration {

	static final class Meters implements ImportBeanDefinitionRegistrar {

		@Override
		public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
			for (ClusterBeans beans : ClusterBeans.all(registry)) {
				if (beans.has(CatalogRuntime.class)) {
					beans.defineUnqualified(Meters.class, "services");
				}
			}
		}

		static ServiceMeters services(CatalogRuntime runtime, MembershipProperties properties) {
			return new ServiceMeters(runtime.discovery().metrics(), ClusterNameTag.of(properties, runtime.cluster()));
		}

	}

}
