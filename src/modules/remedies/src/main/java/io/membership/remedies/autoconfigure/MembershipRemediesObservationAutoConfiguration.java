package io.membership.remedies.autoconfigure;

import io.membership.remedies.Remedies;
import io.membership.remedies.observation.MicrometerRemedyObserver;
import io.membership.remedies.observation.RemedyObservationConvention;
import io.membership.remedies.observation.RemedyObserver;
import io.membership.spring.Clusters;
import io.membership.spring.autoconfigure.MembershipProperties;
import io.membership.spring.autoconfigure.actuate.ClusterNameTag;
import io.micrometer.observation.ObservationRegistry;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration that records an observation for each remediation step.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipRemediesAutoConfiguration.class,
		afterName = "org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration")
@ConditionalOnClass(ObservationRegistry.class)
@ConditionalOnBean({ ObservationRegistry.class, Remedies.class })
public final class MembershipRemediesObservationAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	RemedyObserver membershipRemedyObserver(ObservationRegistry registry,
			ObjectProvider<RemedyObservationConvention> convention, MembershipProperties properties) {
		return new MicrometerRemedyObserver(registry, convention.getIfAvailable(),
				ClusterNameTag.value(properties, Clusters.PRIMARY));
	}

}
