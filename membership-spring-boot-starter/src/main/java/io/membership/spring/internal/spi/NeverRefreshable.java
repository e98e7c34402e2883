package io.membership.spring.internal.spi;

import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/**
 * The classes that are excluded from Spring Cloud's refresh. Immutable properties must be
 * among them, or Spring Cloud logs a stack trace for each.
 */
public final class NeverRefreshable {

	private static final String PROPERTY_NAME = "spring.cloud.refresh.never-refreshable";

	private static final String PROPERTY_SOURCE_NAME = "membershipNeverRefreshable";

	private static final String DEFAULT_EXCLUDED_CLASS = "com.zaxxer.hikari.HikariDataSource";

	private static final String CONTEXT_REFRESHER_CLASS = "org.springframework.cloud.context.refresh.ContextRefresher";

	private NeverRefreshable() {
	}

	/**
	 * Adds classes to those that the application has set, or else to Spring Cloud's
	 * default. Has no effect without Spring Cloud Context.
	 * @param classLoader the class loader of the application; {@code null} for the
	 * default
	 * @param names names of the classes, separated by commas
	 */
	public static void addClasses(ConfigurableEnvironment environment, @Nullable ClassLoader classLoader,
			String names) {
		if (ClassUtils.isPresent(CONTEXT_REFRESHER_CLASS, classLoader)) {
			String others = environment.getProperty(PROPERTY_NAME, DEFAULT_EXCLUDED_CLASS);
			environment.getPropertySources()
				.addFirst(new MapPropertySource(PROPERTY_SOURCE_NAME, Map.of(PROPERTY_NAME, others + "," + names)));
		}
	}

}
