package io.membership.spring.autoconfigure.actuate;

import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.internal.metrics.ClusterMeters;
import io.membership.spring.internal.metrics.ClusterNameTag;
import io.membership.spring.internal.metrics.RoundTripTimer;
import io.membership.spring.internal.properties.MembershipProperties;
import io.membership.spring.internal.spi.ClusterRuntime;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.micrometer.metrics.MaximumAllowableTagsMeterFilter;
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

	private static final int MAX_MESSAGE_NAMES = 100;

	@Bean
	@ConditionalOnMissingBean
	ClusterMeters membershipClusterMeters(ClusterRuntime runtime, MembershipProperties properties) {
		return new ClusterMeters(runtime.node(), ClusterNameTag.of(properties));
	}

	/**
	 * Limits the number of message names in meter tags. An application may build names
	 * from data, and each name adds time series.
	 */
	@Bean
	MeterFilter membershipMessageNameFilter() {
		return new MaximumAllowableTagsMeterFilter("membership.message.send", "name", MAX_MESSAGE_NAMES,
				"Move variable data from the names of events and queries into their payloads.");
	}

	/**
	 * Must not inject {@link ClusterRuntime}, which would be a circular dependency: the
	 * runtime is created with this timer as an observer.
	 */
	@Bean
	@ConditionalOnMissingBean
	RoundTripTimer membershipRoundTripTimer(MembershipProperties properties) {
		return new RoundTripTimer(ClusterNameTag.of(properties));
	}

}
