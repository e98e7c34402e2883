package io.membership.spring.autoconfigure.actuate;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntSupplier;

import io.membership.spring.LocalNode;
import io.membership.spring.LocalNodes;
import io.membership.spring.actuate.ClusterHealthIndicator;
import io.membership.spring.actuate.QuorumHealthIndicator;
import io.membership.spring.autoconfigure.ClusterRuntimes;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.autoconfigure.discovery.CatalogRuntime;

import org.springframework.beans.factory.ObjectProvider;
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
	HealthContributor clusterHealthIndicator(ClusterRuntimes runtimes, ObjectProvider<CatalogRuntime> catalogs) {
		LocalNodes local = runtimes.nodes();
		if (local.additional().isEmpty()) {
			return indicator(local.primary(), catalogs);
		}
		Map<String, HealthIndicator> byCluster = new LinkedHashMap<>();
		local.all().forEach((node) -> byCluster.put(node.clusterName(), indicator(node, catalogs)));
		return CompositeHealthContributor.fromMap(byCluster);
	}

	private static ClusterHealthIndicator indicator(LocalNode node, ObjectProvider<CatalogRuntime> catalogs) {
		IntSupplier omitted = catalogs.stream()
			.filter((catalog) -> catalog.cluster().equals(node.clusterName()))
			.<IntSupplier>map((catalog) -> catalog.discovery().metrics()::omitted)
			.findFirst()
			.orElse(() -> 0);
		return new ClusterHealthIndicator(node, omitted);
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnBooleanProperty("membership.quorum.readiness")
	QuorumHealthIndicator membershipQuorumHealthIndicator(ClusterRuntimes runtimes) {
		return new QuorumHealthIndicator(runtimes.nodes().primary().coordination().quorum());
	}

}
