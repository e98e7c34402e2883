package io.membership.discovery.autoconfigure;

import java.util.Map;

import io.membership.discovery.internal.properties.MembershipDiscoverySeedsProperties;
import io.membership.discovery.internal.properties.MembershipServicesProperties;
import io.membership.spring.internal.spi.NeverRefreshable;
import io.membership.spring.internal.spi.PropertyValues;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;

/**
 * Changes some Spring Cloud defaults; the application's settings take precedence.
 * <p>
 * The load balancer's zone defaults to the zone that the application registers: its
 * {@code zone} metadata, or else the member's tag. A zone in the metadata of an enabled
 * Eureka client takes precedence. The module's properties are excluded from refresh, even
 * if the application excludes additional classes.
 */
final class SpringCloudDefaultsEnvironmentPostProcessor implements EnvironmentPostProcessor, Ordered {

	private static final String LOAD_BALANCER_ZONE_PROPERTY = "spring.cloud.loadbalancer.zone";

	private static final String ZONE_TAG_PROPERTY = "membership.tags.zone";

	private static final String ZONE_METADATA_PROPERTY = "membership.services.registration.metadata.zone";

	private static final String EUREKA_CLASS = "org.springframework.cloud.netflix.eureka.EurekaInstanceConfigBean";

	private static final String LOAD_BALANCER_CLASS = "org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager";

	private static final String NEVER_REFRESHABLE_CLASSES = MembershipServicesProperties.class.getName() + ","
			+ MembershipDiscoverySeedsProperties.class.getName();

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		if (!PropertyValues.isEnabled(environment, "membership.enabled", true)) {
			return;
		}
		ClassLoader classes = application.getClassLoader();
		NeverRefreshable.addClasses(environment, classes, NEVER_REFRESHABLE_CLASSES);
		String source = environment.containsProperty(ZONE_METADATA_PROPERTY) ? ZONE_METADATA_PROPERTY
				: ZONE_TAG_PROPERTY;
		if (ClassUtils.isPresent(LOAD_BALANCER_CLASS, classes)
				&& PropertyValues.isEnabled(environment, "membership.services.enabled", true)
				&& environment.containsProperty(source) && !environment.containsProperty(LOAD_BALANCER_ZONE_PROPERTY)
				&& !eurekaSuppliesZone(environment, classes)) {
			// Prefer a placeholder, because the value may yet be decrypted or refreshed.
			// But a placeholder keeps whitespace that the registered zone does not have.
			String zone = Binder.get(environment).bind(source, String.class).orElseGet(() -> "");
			String value = zone.equals(zone.strip()) ? "${" + source + "}" : zone.strip();
			DefaultPropertiesPropertySource.addOrMerge(Map.of(LOAD_BALANCER_ZONE_PROPERTY, value),
					environment.getPropertySources());
		}
	}

	/**
	 * The property alone is not enough. It often remains in a shared configuration after
	 * the client is removed or disabled, and the load balancer would then have no zone.
	 */
	private static boolean eurekaSuppliesZone(ConfigurableEnvironment environment, ClassLoader classes) {
		return ClassUtils.isPresent(EUREKA_CLASS, classes)
				&& environment.getProperty("eureka.client.enabled", Boolean.class, true)
				&& environment.containsProperty("eureka.instance.metadata-map.zone");
	}

	@Override
	public int getOrder() {
		return LOWEST_PRECEDENCE;
	}

}
