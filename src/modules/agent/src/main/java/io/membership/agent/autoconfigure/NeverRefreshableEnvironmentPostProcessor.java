package io.membership.agent.autoconfigure;

import io.membership.agent.internal.properties.MembershipAgentProperties;
import io.membership.spring.internal.spi.NeverRefreshable;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Excludes {@link MembershipAgentProperties} from Spring Cloud's refresh, which cannot
 * rebind a record.
 */
final class NeverRefreshableEnvironmentPostProcessor implements EnvironmentPostProcessor {

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		NeverRefreshable.addClasses(environment, application.getClassLoader(),
				MembershipAgentProperties.class.getName());
	}

}
