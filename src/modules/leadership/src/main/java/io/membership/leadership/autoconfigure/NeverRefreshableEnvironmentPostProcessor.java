package io.membership.leadership.autoconfigure;

import io.membership.leadership.internal.properties.MembershipLeadershipProperties;
import io.membership.spring.internal.context.NeverRefreshable;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Excludes this module's properties from Spring Cloud's refresh, like those of the
 * starter.
 */
final class NeverRefreshableEnvironmentPostProcessor implements EnvironmentPostProcessor {

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		NeverRefreshable.addClasses(environment, application.getClassLoader(),
				MembershipLeadershipProperties.class.getName());
	}

}
