package io.membership.bus.autoconfigure;

import io.membership.bus.internal.properties.RemoteEventsProperties;
import io.membership.spring.internal.spi.NeverRefreshable;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Excludes {@link RemoteEventsProperties} from Spring Cloud's refresh, which cannot
 * rebind a record.
 */
final class NeverRefreshableEnvironmentPostProcessor implements EnvironmentPostProcessor {

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		NeverRefreshable.addClasses(environment, application.getClassLoader(), RemoteEventsProperties.class.getName());
	}

}
