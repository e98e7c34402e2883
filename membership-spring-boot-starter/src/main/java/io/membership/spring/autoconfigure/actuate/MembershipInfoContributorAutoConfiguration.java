package io.membership.spring.autoconfigure.actuate;

import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.internal.actuate.ClusterInfoContributor;
import io.membership.spring.internal.spi.ClusterRuntime;

import org.springframework.boot.actuate.autoconfigure.info.ConditionalOnEnabledInfoContributor;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration of the {@code cluster} info contributor.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipAutoConfiguration.class)
@ConditionalOnClass({ InfoContributor.class, ConditionalOnEnabledInfoContributor.class })
@ConditionalOnEnabledInfoContributor("cluster")
@ConditionalOnSingleCandidate(ClusterRuntime.class)
public final class MembershipInfoContributorAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	ClusterInfoContributor membershipClusterInfoContributor(ClusterRuntime runtime) {
		return new ClusterInfoContributor(runtime.node());
	}

}
