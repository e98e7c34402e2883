package io.membership.leadership.autoconfigure;

import io.membership.leadership.Leadership;
import io.membership.leadership.integration.IntegrationLeaderEvents;
import io.membership.leadership.integration.IntegrationRoles;
import io.membership.leadership.integration.VoterLockRegistry;
import io.membership.leadership.session.SessionKeeper;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * Auto-configuration of roles and locks for Spring Integration.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipLeadershipAutoConfiguration.class)
@ConditionalOnClass(LockRegistry.class)
@ConditionalOnBean(Leadership.class)
public final class MembershipIntegrationLocksAutoConfiguration {

	@Bean
	@ConditionalOnBooleanProperty("membership.leadership.lock-registry.enabled")
	@ConditionalOnMissingBean(LockRegistry.class)
	VoterLockRegistry membershipLockRegistry(SessionKeeper sessions) {
		return new VoterLockRegistry(sessions);
	}

	@Bean
	@ConditionalOnMissingBean
	IntegrationLeaderEvents membershipIntegrationLeaderEvents(ApplicationEventPublisher publisher) {
		return new IntegrationLeaderEvents(publisher);
	}

	@Bean
	IntegrationRoles membershipIntegrationRoles(ApplicationContext context, LeadershipRuntime runtime) {
		return new IntegrationRoles(context, runtime.candidacies());
	}

}
