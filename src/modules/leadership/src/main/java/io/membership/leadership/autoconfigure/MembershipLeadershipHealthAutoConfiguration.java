package io.membership.leadership.autoconfigure;

import java.util.Optional;

import io.membership.leadership.Leadership;
import io.membership.leadership.internal.actuate.LeadershipHealthIndicator;
import io.membership.leadership.internal.voter.LeaderMonitor;
import io.membership.leadership.internal.voter.VoterRunner;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration of the {@code clusterLeadership} health contributor.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipLeadershipAutoConfiguration.class,
		beforeName = "org.springframework.boot.health.autoconfigure.contributor.HealthContributorAutoConfiguration")
@ConditionalOnClass({ HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class })
@ConditionalOnEnabledHealthIndicator("clusterLeadership")
@ConditionalOnBean(Leadership.class)
public final class MembershipLeadershipHealthAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(name = "clusterLeadershipHealthIndicator")
	LeadershipHealthIndicator clusterLeadershipHealthIndicator(LeadershipRuntime runtime,
			ObjectProvider<VoterRunner> voter, LeaderMonitor monitor) {
		return new LeadershipHealthIndicator(runtime.candidacies(), Optional.ofNullable(voter.getIfAvailable()),
				monitor);
	}

}
