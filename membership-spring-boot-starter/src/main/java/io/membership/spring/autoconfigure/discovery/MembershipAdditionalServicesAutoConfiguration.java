package io.membership.spring.autoconfigure.discovery;

import io.membership.spring.Clusters;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportRuntimeHints;

/**
 * Auto-configuration of service discovery in the clusters under
 * {@code membership.clusters}.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipAutoConfiguration.class)
@ConditionalOnSingleCandidate(Clusters.class)
@Import(AdditionalServiceBeans.class)
@ImportRuntimeHints(AdditionalServiceBeans.Hints.class)
public final class MembershipAdditionalServicesAutoConfiguration {

}
