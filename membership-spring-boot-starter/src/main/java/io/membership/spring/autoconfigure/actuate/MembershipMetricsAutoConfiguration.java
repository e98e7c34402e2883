package io.membership.spring.autoconfigure.actuate;

import io.membership.spring.Clusters;
import io.membership.spring.LocalNodes;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.autoconfigure.MembershipProperties;
import io.membership.spring.autoconfigure.Own;
import io.membership.spring.metrics.ChannelMeters;
import io.membership.spring.metrics.ClusterMeters;
import io.membership.spring.metrics.ClusterTimers;
import io.membership.spring.metrics.GossipMeters;
import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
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
@ConditionalOnSingleCandidate(LocalNodes.class)
public final class MembershipMetricsAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	GossipMeters membershipGossipMeters(Own<LocalNodes> nodes, MembershipProperties properties) {
		return new GossipMeters(nodes.get().primary(), ClusterNameTag.ofPrimary(properties));
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnSingleCandidate(Clusters.class)
	ClusterMeters membershipClusterMeters(Own<Clusters> clusters, MembershipProperties properties) {
		return new ClusterMeters(clusters.get().primary(), ClusterNameTag.ofPrimary(properties));
	}

	@Bean
	@ConditionalOnMissingBean
	ChannelMeters membershipChannelMeters(Own<LocalNodes> nodes, MembershipProperties properties) {
		return new ChannelMeters(nodes.get().primary().memberlist().memberChannelMetrics(),
				ClusterNameTag.ofPrimary(properties));
	}

	/** Does not depend on the member, which receives this bean when it is created. */
	@Bean
	@ConditionalOnMissingBean
	ClusterTimers membershipClusterTimers(MembershipProperties properties) {
		return new ClusterTimers(ClusterNameTag.ofPrimary(properties));
	}

	/** Does not depend on the members, as above. */
	@Bean
	@ConditionalOnMissingBean
	FurtherClusterMeters membershipFurtherClusterMeters(ListableBeanFactory beans,
			ObjectProvider<Own<LocalNodes>> nodes, MembershipProperties properties) {
		return new FurtherClusterMeters(beans, () -> nodes.getObject().get(), properties);
	}

}
