package io.membership.remedies.autoconfigure;

import io.membership.remedies.Remedies;
import io.membership.remedies.actuate.ClusterRemediesEndpoint;

import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration for the {@code clusterremedies} endpoint.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipRemediesAutoConfiguration.class)
@ConditionalOnClass({ WebEndpoint.class, ConditionalOnAvailableEndpoint.class })
@ConditionalOnSingleCandidate(Remedies.class)
public final class MembershipRemediesEndpointAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnAvailableEndpoint
	ClusterRemediesEndpoint membershipClusterRemediesEndpoint(RemediesRuntime runtime) {
		return new ClusterRemediesEndpoint(runtime.remedies());
	}

}
