package io.membership.spring.autoconfigure.actuate;

import io.membership.spring.autoconfigure.ClusterRuntime;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.autoconfigure.MembershipProperties;
import io.membership.spring.metrics.ClusterMeters;
import io.membership.spring.metrics.RoundTripTimer;
import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration of the member's meters.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipAutoConfiguration.class,
		afterName = { "org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration",
				"org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration" })
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean(MeterRegistry.class)
@ConditionalOnSingleCandidate(ClusterRuntime.class)
public final class MembershipMetricsAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	ClusterMeters membershipClusterMeters(ClusterRuntime runtime, MembershipProperties properties) {
		return new ClusterMeters(runtime.node(), ClusterNameTag.of(properties));
	}

	/** Must not depend on the runtime, which is created with this observer. */
	@Bean
	@ConditionalOnMissingBean
	RoundTripTimer membershipRoundTripTimer(MembershipProperties properties) {
		return new RoundTripTimer(ClusterNameTag.of(properties));
	}

}
