package io.membership.spring.autoconfigure.cloud;

import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.internal.context.PropertyRefresher;
import io.membership.spring.internal.properties.MembershipProperties;
import io.membership.spring.internal.spi.ClusterRuntime;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * Auto-configuration of a member whose tags and keys follow the environment, if Spring
 * Cloud Context is on the class path: its {@code refresh} endpoint changes them without a
 * restart.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipAutoConfiguration.class)
@ConditionalOnClass(EnvironmentChangeEvent.class)
@ConditionalOnSingleCandidate(ClusterRuntime.class)
public final class MembershipRefreshAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	RefreshListener membershipRefresh(MembershipProperties properties, Environment environment,
			ClusterRuntime runtime) {
		return new RefreshListener(new PropertyRefresher(properties, environment, runtime.node()));
	}

	/** Applies the properties that have changed. */
	record RefreshListener(PropertyRefresher properties)
			implements
				ApplicationListener<EnvironmentChangeEvent>,
				AopInfrastructureBean {

		@Override
		public void onApplicationEvent(EnvironmentChangeEvent event) {
			this.properties.refresh();
		}

	}

}
