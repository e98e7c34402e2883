package io.membership.spring.autoconfigure.actuate;

import java.util.LinkedHashMap;
import java.util.Map;

import io.membership.spring.LocalNodes;
import io.membership.spring.actuate.ClusterHealthIndicator;
import io.membership.spring.actuate.QuorumHealthIndicator;
import io.membership.spring.autoconfigure.ClusterRuntimes;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.CompositeHealthContributor;
import org.springframework.boot.health.contributor.HealthContributor;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration of the {@code cluster} health contributor.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipAutoConfiguration.class,
		beforeName = "org.springframework.boot.health.autoconfigure.contributor.HealthContributorAutoConfiguration")
@ConditionalOnClass({ HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class })
@ConditionalOnEnabledHealthIndicator("cluster")
@ConditionalOnSingleCandidate(LocalNodes.class)
public final class MembershipHealthContributorAutoConfiguration {

	/** With several clusters, each is a separate component, as with data sources. */
	@Bean
	@ConditionalOnMissingBean(name = { "clusterHealthIndicator", "clusterHealthContributor" })
	HealthContributor clusterHealthIndicator(ClusterRuntimes runtimes) {
		LocalNodes local = runtimes.nodes();
		if (local.additional().isEmpty()) {
			return new ClusterHealthIndicator(local.primary());
		}
		Map<String, HealthIndicator> byCluster = new LinkedHashMap<>();
		local.all().forEach((node) -> byCluster.put(node.clusterName(), new ClusterHealthIndicator(node)));
		return CompositeHealthContributor.fromMap(byCluster);
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnBooleanProperty("membership.quorum.readiness")
	QuorumHealthIndicator membershipQuorumHealthIndicator(ClusterRuntimes runtimes) {
		return new QuorumHealthIndicator(runtimes.nodes().primary().coordination().quorum());
	}

}
