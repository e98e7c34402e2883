package io.membership.spring.autoconfigure.actuate;

import io.membership.spring.Clusters;
import io.membership.spring.actuate.ClusterEventsEndpoint;
import io.membership.spring.actuate.ClusterKeysEndpoint;
import io.membership.spring.actuate.ClusterMembersEndpoint;
import io.membership.spring.actuate.ClusterQueriesEndpoint;
import io.membership.spring.actuate.ClusterRequestAdvisor;
import io.membership.spring.autoconfigure.ClusterRuntimes;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;

import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration of the endpoints that change a cluster of Serf's protocol: {@code
 * clusterevents}, {@code clusterqueries}, {@code clusterkeys} and {@code clustermembers}.
 * They are separate endpoints, so access can be granted individually.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipAutoConfiguration.class)
@ConditionalOnClass({ WebEndpoint.class, ConditionalOnAvailableEndpoint.class })
@ConditionalOnSingleCandidate(Clusters.class)
public final class MembershipOperationsEndpointAutoConfiguration {

	@Bean
	ClusterRequestAdvisor membershipClusterRequestAdvisor() {
		return new ClusterRequestAdvisor();
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnAvailableEndpoint
	ClusterEventsEndpoint membershipClusterEventsEndpoint(ClusterRuntimes runtimes) {
		return new ClusterEventsEndpoint(runtimes.clusters());
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnAvailableEndpoint
	ClusterQueriesEndpoint membershipClusterQueriesEndpoint(ClusterRuntimes runtimes) {
		return new ClusterQueriesEndpoint(runtimes.clusters());
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnAvailableEndpoint
	ClusterKeysEndpoint membershipClusterKeysEndpoint(ClusterRuntimes runtimes) {
		return new ClusterKeysEndpoint(runtimes.clusters());
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnAvailableEndpoint
	ClusterMembersEndpoint membershipClusterMembersEndpoint(ClusterRuntimes runtimes) {
		return new ClusterMembersEndpoint(runtimes.clusters());
	}

}
