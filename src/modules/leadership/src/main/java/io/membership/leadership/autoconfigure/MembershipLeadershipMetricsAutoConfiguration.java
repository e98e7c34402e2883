package io.membership.leadership.autoconfigure;

import java.util.Optional;

import io.membership.leadership.Leadership;
import io.membership.leadership.internal.actuate.LeadershipMeters;
import io.membership.leadership.internal.consensus.ConsensusEngine;
import io.membership.leadership.internal.voter.StandaloneVoter;
import io.membership.leadership.internal.voter.VoterRunner;
import io.membership.spring.internal.metrics.ClusterNameTag;
import io.membership.spring.internal.properties.MembershipProperties;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration of the meters of leader election.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipLeadershipAutoConfiguration.class,
		afterName = { "org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration",
				"org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration" })
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean({ MeterRegistry.class, Leadership.class })
public final class MembershipLeadershipMetricsAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	LeadershipMeters membershipLeadershipMeters(LeadershipRuntime runtime, ObjectProvider<VoterRunner> voter,
			StandaloneVoter standalone, ConsensusEngine engine, Optional<MembershipProperties> properties) {
		return new LeadershipMeters(runtime.candidacies(), Optional.ofNullable(voter.getIfAvailable()), standalone,
				engine, properties.map(ClusterNameTag::of).orElseGet(Tags::empty));
	}

}
