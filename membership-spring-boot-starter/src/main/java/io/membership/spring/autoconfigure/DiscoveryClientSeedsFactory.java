package io.membership.spring.autoconfigure;

import java.util.List;

import io.membership.ConfigException;
import io.membership.seeds.AnnouncingSeedProvider;
import io.membership.spring.discovery.cloud.DiscoveryClientSeeds;
import io.membership.spring.discovery.cloud.OtherRegistries;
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
		MembershipProperties from = this.context.getBean(MembershipProperties.class);
		List<String> services = PropertyValues.withText(from.seeds().discoveryClient())
			.stream()
			.filter((service) -> !service.equals("false"))
			.map((service) -> service.equals("true")
					? this.context.getEnvironment().getProperty("spring.application.name", "application") : service)
			.toList();
		if (services.isEmpty()) {
			return null;
		}
		if (!ClassUtils.isPresent("org.springframework.cloud.client.discovery.DiscoveryClient",
				this.context.getClassLoader())) {
			throw noClient();
		}
		OtherRegistries others = new OtherRegistries(this.context);
		this.registries = others;
		return new DiscoveryClientSeeds(others, services);
	}

	@Override
	public void afterSingletonsInstantiated() {
		OtherRegistries others = this.registries;
		if (others != null && !others.hasClient()) {
			throw noClient();
		}
	}

	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		OtherRegistries others = this.registries;
		if (others != null && this.context.equals(event.getApplicationContext())) {
			others.started();
		}
	}

	private static ConfigException noClient() {
		return new ConfigException(PROPERTY, "it requires a blocking DiscoveryClient of another registry.",
				"Add Spring Cloud's starter for Eureka, Consul or Kubernetes, or remove the property.");
	}

}
