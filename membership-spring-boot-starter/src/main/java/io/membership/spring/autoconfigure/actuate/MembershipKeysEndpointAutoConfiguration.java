package io.membership.spring.autoconfigure.actuate;

import io.membership.cluster.Cluster;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.internal.actuate.ClusterKeysEndpoint;
import io.membership.spring.internal.spi.ClusterRuntime;

import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration of the {@code clusterkeys} endpoint.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipAutoConfiguration.class)
@ConditionalOnClass({ WebEndpoint.class, ConditionalOnAvailableEndpoint.class })
@ConditionalOnSingleCandidate(Cluster.class)
@ConditionalOnBean(ClusterRuntime.class)
public final class MembershipKeysEndpointAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnAvailableEndpoint
	ClusterKeysEndpoint membershipClusterKeysEndpoint(ClusterRuntime runtime) {
		return new ClusterKeysEndpoint(runtime.cluster());
	}

}
