package io.membership.spring.autoconfigure.actuate;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.membership.catalog.ServiceDiscovery;
import io.membership.gossip.GossipObserver;
import io.membership.spring.LocalNode;
import io.membership.spring.LocalNodes;
import io.membership.spring.autoconfigure.FurtherBeans;
import io.membership.spring.autoconfigure.FurtherObservers;
import io.membership.spring.autoconfigure.MembershipProperties;
import io.membership.spring.metrics.ChannelMeters;
import io.membership.spring.metrics.ClusterMeters;
import io.membership.spring.metrics.ClusterTimers;
import io.membership.spring.metrics.GossipMeters;
import io.membership.spring.metrics.ServiceMeters;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.BeanFactory;

/**
 * The meters of all clusters except the primary one. Does not depend on the members,
 * which receive the timers when they are created.
 */
final class FurtherClusterMeters implements MeterBinder, FurtherObservers, AopInfrastructureBean {

	private final BeanFactory beans;

	private final Supplier<LocalNodes> nodes;

	private final MembershipProperties properties;

	private final Map<String, ClusterTimers> timers = new ConcurrentHashMap<>();

	FurtherClusterMeters(BeanFactory beans, Supplier<LocalNodes> nodes, MembershipProperties properties) {
		this.beans = beans;
		this.nodes = nodes;
		this.properties = properties;
	}

	@Override
	public GossipObserver observer(String cluster) {
		return timers(cluster);
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		for (LocalNode node : this.nodes.get().further()) {
			Tags tags = ClusterNameTag.of(this.properties, node.clusterName());
			new GossipMeters(node, tags).bindTo(registry);
			new ChannelMeters(node.memberlist().memberChannelMetrics(), tags).bindTo(registry);
			node.cluster().ifPresent((cluster) -> new ClusterMeters(cluster, tags).bindTo(registry));
			timers(node.clusterName()).bindTo(registry);
			FurtherBeans.find(this.beans, ServiceDiscovery.class, node.clusterName())
				.ifPresent((services) -> new ServiceMeters(services.metrics(), tags).bindTo(registry));
		}
	}

	private ClusterTimers timers(String cluster) {
		return this.timers.computeIfAbsent(cluster,
				(name) -> new ClusterTimers(ClusterNameTag.of(this.properties, name)));
	}

}
