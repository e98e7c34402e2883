package io.membership.leadership.autoconfigure;

import java.util.Optional;

import io.membership.leadership.Leadership;
import io.membership.leadership.internal.actuate.ClusterLeadershipEndpoint;
import io.membership.leadership.internal.session.VoterConnection;
import io.membership.leadership.internal.voter.VoterRunner;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration of the {@code clusterleadership} endpoint.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipLeadershipAutoConfiguration.class)
@ConditionalOnClass({ WebEndpoint.class, ConditionalOnAvailableEndpoint.class })
@ConditionalOnBean(Leadership.class)
public final class MembershipLeadershipEndpointAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnAvailableEndpoint
	ClusterLeadershipEndpoint membershipClusterLeadershipEndpoint(LeadershipRuntime runtime, VoterConnection connection,
			ObjectProvider<VoterRunner> voter) {
		return new ClusterLeadershipEndpoint(runtime.candidacies(), connection,
				Optional.ofNullable(voter.getIfAvailable()));
	}

}
