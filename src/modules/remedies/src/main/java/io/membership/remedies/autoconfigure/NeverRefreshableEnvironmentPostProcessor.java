package io.membership.remedies.autoconfigure;

import io.membership.spring.autoconfigure.NeverRefreshable;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;

/** Excludes the immutable properties of this module from a Spring Cloud refresh. */
final class NeverRefreshableEnvironmentPostProcessor implements EnvironmentPostProcessor {

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		NeverRefreshable.add(environment, application.getClassLoader(), MembershipRemediesProperties.class.getName());
	}

}
