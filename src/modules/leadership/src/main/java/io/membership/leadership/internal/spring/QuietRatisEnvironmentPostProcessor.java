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

	private static final String LEVEL = "logging.level.org.apache.ratis";

	/** Logs an error with its stack trace for each request that comes while it stops. */
	private static final String DIVISION = "logging.level[org.apache.ratis.server.RaftServer$Division]";

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		if (!environment.containsProperty(LEVEL)) {
			DefaultPropertiesPropertySource.addOrMerge(Map.of(LEVEL, "error", DIVISION, "off"),
					environment.getPropertySources());
		}
	}

}
