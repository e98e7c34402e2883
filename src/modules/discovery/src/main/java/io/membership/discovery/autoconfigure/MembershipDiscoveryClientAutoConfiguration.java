package io.membership.discovery.autoconfigure;

import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceCatalog;
import io.membership.discovery.cloud.MembershipRegistration;
import io.membership.discovery.cloud.MembershipServiceRegistry;
import io.membership.discovery.internal.cloud.CatalogHeartbeat;
import io.membership.discovery.internal.cloud.DefaultMembershipRegistration;
import io.membership.discovery.internal.cloud.InstanceListSupplierPostProcessor;
import io.membership.discovery.internal.cloud.MembershipAutoServiceRegistration;
import io.membership.discovery.internal.cloud.MembershipDiscoveryClient;
import io.membership.discovery.internal.cloud.MembershipReactiveDiscoveryClient;
import io.membership.discovery.internal.cloud.UnusableInstances;
import io.membership.discovery.internal.properties.MembershipServicesProperties;
import io.membership.discovery.internal.registration.ApplicationService;
import io.membership.spring.internal.spi.ClusterRuntime;
import io.membership.spring.internal.spi.ConditionalOnSwitch;
import reactor.core.publisher.Flux;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.serviceregistry.RegistrationLifecycle;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientSpecification;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;

/**
 * Auto-configuration of Spring Cloud's service discovery on top of the catalog, if Spring
 * Cloud Commons is on the class path.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = { MembershipServicesAutoConfiguration.class, MembershipRegistrationAutoConfiguration.class },
		beforeName = { "org.springframework.cloud.client.CommonsClientAutoConfiguration",
				"org.springframework.cloud.client.ReactiveCommonsClientAutoConfiguration",
				"org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClientAutoConfiguration",
				"org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationAutoConfiguration",
				"org.springframework.cloud.client.serviceregistry.ServiceRegistryAutoConfiguration" })
@ConditionalOnClass(DiscoveryClient.class)
@ConditionalOnSingleCandidate(ServiceCatalog.class)
@ConditionalOnDiscoveryEnabled
public final class MembershipDiscoveryClientAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnSwitch(name = "spring.cloud.discovery.blocking.enabled", matchIfMissing = true)
	MembershipDiscoveryClient membershipDiscoveryClient(ServiceCatalog catalog,
			MembershipServicesProperties properties) {
		return new MembershipDiscoveryClient(catalog, properties.discoveryOrder(), properties.selector());
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnBean(ClusterRuntime.class)
	CatalogHeartbeat membershipCatalogHeartbeat(ApplicationEventPublisher events, ClusterRuntime runtime) {
		return new CatalogHeartbeat(events, runtime.node());
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnBean(CatalogRuntime.class)
	UnusableInstances membershipUnusableInstances() {
		return new UnusableInstances();
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(Flux.class)
	@ConditionalOnSwitch(name = "spring.cloud.discovery.reactive.enabled", matchIfMissing = true)
	static class ReactiveConfiguration {

		@Bean
		@ConditionalOnMissingBean
		MembershipReactiveDiscoveryClient membershipReactiveDiscoveryClient(ServiceCatalog catalog,
				MembershipServicesProperties properties, ObjectProvider<MembershipDiscoveryClient> blocking) {
			return new MembershipReactiveDiscoveryClient(blocking.getIfUnique(
					() -> new MembershipDiscoveryClient(catalog, properties.discoveryOrder(), properties.selector())));
		}

	}

	/**
	 * Declares its beans as {@code @Fallback}, because Spring Cloud injects each of these
	 * types as a single bean, and the starters of Consul and Eureka define them too.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnSingleCandidate(LocalServices.class)
	static class RegistryConfiguration {

		@Bean
		@Fallback
		@ConditionalOnMissingBean
		MembershipServiceRegistry membershipServiceRegistry(CatalogRuntime catalog) {
			return new MembershipServiceRegistry(catalog.localServices().get());
		}

		@Bean
		@Fallback
		@ConditionalOnMissingBean
		@ConditionalOnBean(ApplicationService.class)
		MembershipRegistration membershipRegistration(ApplicationService service, ClusterRuntime runtime) {
			return new DefaultMembershipRegistration(service::registration, service.metadataOverrides(),
					runtime.node());
		}

		@Bean
		@Fallback
		@ConditionalOnMissingBean
		@ConditionalOnBean(ApplicationService.class)
		MembershipAutoServiceRegistration membershipAutoServiceRegistration(
				ObjectProvider<MembershipServiceRegistry> registry, ObjectProvider<MembershipRegistration> registration,
				CatalogRuntime catalog, ApplicationService service, ClusterRuntime runtime,
				ObjectProvider<RegistrationLifecycle<MembershipRegistration>> lifecycles,
				ApplicationEventPublisher events) {
			// The registry and the registration are missing if a test has replaced them
			// with mocks of their interfaces.
			return new MembershipAutoServiceRegistration(
					registry.getIfAvailable(() -> membershipServiceRegistry(catalog)),
					registration.getIfAvailable(() -> membershipRegistration(service, runtime)),
					lifecycles.orderedStream().toList(), events);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(LoadBalancerCacheManager.class)
	static class LoadBalancerConfiguration {

		/** The {@code default.} prefix applies it to all services. */
		@Bean
		LoadBalancerClientSpecification membershipLoadBalancerClientSpecification() {
			return new LoadBalancerClientSpecification("default.membership",
					new Class<?>[] { InstanceListSupplierPostProcessor.class });
		}

	}

}
