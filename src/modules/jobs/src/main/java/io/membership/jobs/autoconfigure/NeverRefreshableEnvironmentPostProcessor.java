package io.membership.jobs.autoconfigure;

import io.membership.jobs.internal.properties.JobsProperties;
import io.membership.jobs.internal.properties.QuorumProperties;
import io.membership.spring.internal.spi.NeverRefreshable;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Excludes this module's properties from Spring Cloud's refresh, which cannot rebind a
 * record.
 */
final class NeverRefreshableEnvironmentPostProcessor implements EnvironmentPostProcessor {

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		NeverRefreshable.addClasses(environment, application.getClassLoader(),
				JobsProperties.class.getName() + "," + QuorumProperties.class.getName());
	}

}
