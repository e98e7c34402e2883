package io.membership.spring.autoconfigure.actuate;

import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.internal.actuate.ClusterHealthIndicator;
import io.membership.spring.internal.spi.ClusterRuntime;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration of the {@code cluster} health contributor.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipAutoConfiguration.class,
		beforeName = "org.springframework.boot.health.autoconfigure.contributor.HealthContributorAutoConfiguration")
@ConditionalOnClass({ HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class })
@ConditionalOnEnabledHealthIndicator("cluster")
@ConditionalOnSingleCandidate(ClusterRuntime.class)
public final class MembershipHealthContributorAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(name = { "clusterHealthIndicator", "clusterHealthContributor" })
	ClusterHealthIndicator clusterHealthIndicator(ClusterRuntime runtime) {
		return new ClusterHealthIndicator(runtime.node());
	}

}
