package io.membership.remedies.autoconfigure;

import io.membership.remedies.Remedies;
import io.membership.remedies.actuate.RemedyMeters;
import io.membership.spring.autoconfigure.MembershipProperties;
import io.membership.spring.autoconfigure.actuate.ClusterNameTag;
import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration for remediation metrics.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipRemediesAutoConfiguration.class,
		afterName = { "org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration",
				"org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration" })
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean(MeterRegistry.class)
@ConditionalOnSingleCandidate(Remedies.class)
public final class MembershipRemediesMetricsAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	RemedyMeters membershipRemedyMeters(RemediesRuntime runtime, MembershipProperties properties) {
		return new RemedyMeters(runtime.remedies(), ClusterNameTag.ofPrimary(properties));
	}

}
