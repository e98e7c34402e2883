package io.membership.leadership.autoconfigure;

import io.membership.spring.autoconfigure.NeverRefreshable;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Lets a refresh by Spring Cloud leave the properties of this artifact alone, like those
 * of the starter.
 */
final class NeverRefreshableEnvironmentPostProcessor implements EnvironmentPostProcessor {

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		NeverRefreshable.add(environment, application.getClassLoader(), MembershipLeadershipProperties.class.getName());
	}

}
