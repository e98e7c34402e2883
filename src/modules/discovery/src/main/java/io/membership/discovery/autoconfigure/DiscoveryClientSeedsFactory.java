package io.membership.discovery.autoconfigure;

import java.util.List;

import io.membership.ConfigException;
import io.membership.discovery.internal.cloud.DiscoveryClientSeeds;
import io.membership.discovery.internal.cloud.OtherRegistries;
import io.membership.discovery.internal.properties.MembershipDiscoverySeedsProperties;
import io.membership.internal.spi.AnnouncingSeedProvider;
import io.membership.spring.internal.spi.PropertyValues;
import io.membership.spring.internal.spi.SeedProviderFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.util.ClassUtils;

/** Maps the property {@code seeds.discovery-client} to a seed provider. */
final class DiscoveryClientSeedsFactory implements SeedProviderFactory, SmartInitializingSingleton,
		ApplicationListener<ContextRefreshedEvent>, AopInfrastructureBean {

	private static final String PROPERTY = "seeds.discovery-client";

	private final ApplicationContext context;

	private volatile @Nullable OtherRegistries registries;

	DiscoveryClientSeedsFactory(ApplicationContext context) {
		this.context = context;
	}

	@Override
	public @Nullable AnnouncingSeedProvider create() {
		MembershipDiscoverySeedsProperties from = this.context.getBean(MembershipDiscoverySeedsProperties.class);
		List<String> services = from.discoveryClient()
			.stream()
			.filter((service) -> !PropertyValues.isBoolean(service, false))
			.map((service) -> PropertyValues.isBoolean(service, true)
					? this.context.getEnvironment().getProperty("spring.application.name", "application") : service)
			.toList();
		if (services.isEmpty()) {
			return null;
		}
		if (!ClassUtils.isPresent("org.springframework.cloud.client.discovery.DiscoveryClient",
				this.context.getClassLoader())) {
			throw missingClientException();
		}
		OtherRegistries others = new OtherRegistries(this.context);
		this.registries = others;
		return new DiscoveryClientSeeds(others, services);
	}

	@Override
	public void afterSingletonsInstantiated() {
		OtherRegistries others = this.registries;
		if (others != null && !others.hasClient()) {
			throw missingClientException();
		}
	}

	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		OtherRegistries others = this.registries;
		if (others != null && this.context.equals(event.getApplicationContext())) {
			others.onContextRefreshed();
		}
	}

	private static ConfigException missingClientException() {
		return new ConfigException(PROPERTY, "it requires a blocking DiscoveryClient of another registry.",
				"Add Spring Cloud's starter for Eureka, Consul or Kubernetes, or remove the property.");
	}

}
