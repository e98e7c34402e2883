package io.membership.spring.autoconfigure;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

import io.membership.ConfigException;
import io.membership.seeds.AnnouncingSeedProvider;
import io.membership.spring.Clusters;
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

	private final Map<String, OtherRegistries> registries = new ConcurrentHashMap<>();

	DiscoveryClientSeedsFactory(ApplicationContext context) {
		this.context = context;
	}

	@Override
	public @Nullable AnnouncingSeedProvider create(String cluster) {
		MembershipProperties all = this.context.getBean(MembershipProperties.class);
		MembershipProperties from = cluster.equals(Clusters.PRIMARY) ? all
				: Objects.requireNonNull(all.clusters().get(cluster));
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
		this.registries.put(cluster, others);
		return new DiscoveryClientSeeds(others, services, cluster);
	}

	@Override
	public void afterSingletonsInstantiated() {
		this.registries.forEach((cluster, others) -> {
			if (!others.hasClient()) {
				throw cluster.equals(Clusters.PRIMARY) ? noClient() : noClient().within("clusters." + cluster);
			}
		});
	}

	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		if (this.context.equals(event.getApplicationContext())) {
			this.registries.values().forEach(OtherRegistries::started);
		}
	}

	private static ConfigException noClient() {
		return new ConfigException(PROPERTY, "it requires a blocking DiscoveryClient of another registry.",
				"Add Spring Cloud's starter for Eureka, Consul or Kubernetes, or remove the property.");
	}

}
