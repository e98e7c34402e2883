package io.membership.leadership.autoconfigure;

import io.membership.leadership.Leadership;
import io.membership.leadership.session.SessionKeeper;
import io.membership.leadership.shedlock.VoterLockProvider;
import net.javacrumbs.shedlock.core.LockProvider;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration of ShedLock's {@link LockProvider}.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipLeadershipAutoConfiguration.class)
@ConditionalOnClass(LockProvider.class)
@ConditionalOnBooleanProperty("membership.leadership.shedlock.enabled")
@ConditionalOnBean(Leadership.class)
public final class MembershipShedLockAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(LockProvider.class)
	VoterLockProvider membershipLockProvider(SessionKeeper sessions) {
		return new VoterLockProvider(sessions);
	}

}
