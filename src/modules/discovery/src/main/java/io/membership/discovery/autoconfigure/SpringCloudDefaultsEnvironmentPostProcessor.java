package io.membership.discovery.autoconfigure;

import java.util.Map;

import io.membership.discovery.internal.properties.MembershipDiscoverySeedsProperties;
import io.membership.discovery.internal.properties.MembershipServicesProperties;
import io.membership.spring.internal.context.NeverRefreshable;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;

/**
 * Changes some Spring Cloud defaults; the application's settings take precedence.
 * <p>
 * The load balancer's cache is off: it would keep a list of instances for 35 seconds,
 * although the catalog is in memory and more recent. Its health checks fetch the list
 * repeatedly instead of once. The zone of callers is the tag {@code zone} of the member,
 * as for instances. The module's properties are excluded from refresh, even if the
 * application excludes additional classes.
 */
final class SpringCloudDefaultsEnvironmentPostProcessor implements EnvironmentPostProcessor, Ordered {

	static final String LOAD_BALANCER_CACHE_PROPERTY = "spring.cloud.loadbalancer.cache.enabled";

	private static final String REFETCH_INSTANCES_PROPERTY = "spring.cloud.loadbalancer.health-check.refetch-instances";

	static final String LOAD_BALANCER_ZONE_PROPERTY = "spring.cloud.loadbalancer.zone";

	private static final String ZONE_TAG_PROPERTY = "membership.tags.zone";

	private static final String LOAD_BALANCER_CLASS = "org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager";

	private static final String NEVER_REFRESHABLE_CLASSES = MembershipServicesProperties.class.getName() + ","
			+ MembershipDiscoverySeedsProperties.class.getName();

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		if (!environment.getProperty("membership.enabled", Boolean.class, true)) {
			return;
		}
		ClassLoader classes = application.getClassLoader();
		NeverRefreshable.addClasses(environment, classes, NEVER_REFRESHABLE_CLASSES);
		if (ClassUtils.isPresent(LOAD_BALANCER_CLASS, classes)
				&& environment.getProperty("membership.services.enabled", Boolean.class, true)) {
			setDefault(environment, LOAD_BALANCER_CACHE_PROPERTY, "false");
			if (environment.containsProperty(ZONE_TAG_PROPERTY)) {
				// resolved later, so that a wrong value is reported for the tag
				setDefault(environment, LOAD_BALANCER_ZONE_PROPERTY, "${" + ZONE_TAG_PROPERTY + "}");
			}
			setDefault(environment, REFETCH_INSTANCES_PROPERTY, "true");
			setDefault(environment, REFETCH_INSTANCES_PROPERTY + "-interval", "5s");
		}
	}

	/**
	 * Sources that are added later, such as a property file, precede the defaults too.
	 */
	private static void setDefault(ConfigurableEnvironment environment, String name, String value) {
		if (!environment.containsProperty(name)) {
			DefaultPropertiesPropertySource.addOrMerge(Map.of(name, value), environment.getPropertySources());
		}
	}

	@Override
	public int getOrder() {
		return LOWEST_PRECEDENCE;
	}

}
