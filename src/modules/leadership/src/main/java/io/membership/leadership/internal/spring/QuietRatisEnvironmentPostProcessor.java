package io.membership.leadership.internal.spring;

import java.util.Map;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Logs only errors of Apache Ratis, which otherwise writes dozens of lines for each
 * restart of a voter. This module logs what operators need to know. The application's
 * {@code logging.level} settings take precedence.
 */
final class QuietRatisEnvironmentPostProcessor implements EnvironmentPostProcessor {

	private static final String RATIS_LOG_LEVEL_PROPERTY = "logging.level.org.apache.ratis";

	/** Logs an error with its stack trace for each request that comes while it stops. */
	private static final String DIVISION_LOG_LEVEL_PROPERTY = "logging.level[org.apache.ratis.server.RaftServer$Division]";

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		if (!environment.containsProperty(RATIS_LOG_LEVEL_PROPERTY)) {
			DefaultPropertiesPropertySource.addOrMerge(
					Map.of(RATIS_LOG_LEVEL_PROPERTY, "error", DIVISION_LOG_LEVEL_PROPERTY, "off"),
					environment.getPropertySources());
		}
	}

}
