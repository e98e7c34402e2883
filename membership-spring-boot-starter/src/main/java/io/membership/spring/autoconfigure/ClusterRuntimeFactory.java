package io.membership.spring.autoconfigure;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.membership.ConfigException;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.GossipHooks;
import io.membership.coordination.Coordination;
import io.membership.coordination.QuorumConfig;
import io.membership.gossip.AliveDelegate;
import io.membership.gossip.BroadcastDelegate;
import io.membership.gossip.ConflictDelegate;
import io.membership.gossip.EventDelegate;
import io.membership.gossip.GossipObserver;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.MergeDelegate;
import io.membership.gossip.MetadataDelegate;
import io.membership.gossip.PingDelegate;
import io.membership.gossip.SeedProvider;
import io.membership.gossip.UserDelegate;
import io.membership.netty.NettyTransportFactory;
import io.membership.runtime.TlsEngines;
import io.membership.runtime.TransportFactory;
import io.membership.spring.Clusters;
import io.membership.spring.LocalNode;
import io.membership.spring.autoconfigure.MembershipProperties.Protocol;
import io.membership.spring.autoconfigure.diagnostics.OccupiedDelegateException;
import io.membership.spring.autoconfigure.properties.QuorumProperties;
import io.membership.spring.lifecycle.ClusterScope;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.thread.Threading;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.env.Environment;
import org.springframework.core.task.VirtualThreadTaskExecutor;
import org.springframework.util.function.SingletonSupplier;

/**
 * Creates the {@link ClusterRuntime} of a cluster from its properties. For the primary
 * cluster it also applies customizers and delegates, and prefers the settings, transport
 * or member that the application defines as beans.
 * <p>
 * Looks beans up only when it needs them, so that a delegate can inject the settings.
 */
final class ClusterRuntimeFactory implements AopInfrastructureBean {

	private static final List<Class<?>> OCCUPIED_BY_SERF = List.of(UserDelegate.class, EventDelegate.class,
			MetadataDelegate.class, BroadcastDelegate.class, ConflictDelegate.class, PingDelegate.class);

	private final ListableBeanFactory beans;

	private final Environment environment;

	private final ApplicationEventPublisher events;

	private final MembershipProperties properties;

	/** Injected, so that it omits the observers of additional clusters. */
	private final ObjectProvider<GossipObserver> observers;

	/** The settings of each cluster before the customizers. */
	private final Map<String, MemberlistConfig> derived = new ConcurrentHashMap<>();

	private final SingletonSupplier<TransportFactory> transports;

	private final SingletonSupplier<MemberlistConfig> memberlistConfig;

	private final SingletonSupplier<ClusterConfig> clusterConfig;

	ClusterRuntimeFactory(ListableBeanFactory beans, Environment environment, ApplicationEventPublisher events,
			MembershipProperties properties, ObjectProvider<GossipObserver> observers) {
		this.beans = beans;
		this.observers = observers;
		this.environment = environment;
		this.events = events;
		this.properties = properties;
		this.transports = once("membershipTransportFactory", TransportFactory.class, this::createTransports);
		this.memberlistConfig = once("membershipMemberlistConfig", MemberlistConfig.class,
				this::createMemberlistConfig);
		this.clusterConfig = once("membershipClusterConfig", ClusterConfig.class, this::createClusterConfig);
	}

	private <T> SingletonSupplier<T> once(String name, Class<T> type, Supplier<T> create) {
		return SingletonSupplier.of(() -> ClusterBeans.applicationBeanOr(this.beans, name, type, create));
	}

	TransportFactory transports() {
		return this.transports.obtain();
	}

	MemberlistConfig memberlistConfig() {
		return this.memberlistConfig.obtain();
	}

	ClusterConfig clusterConfig() {
		return this.clusterConfig.obtain();
	}

	ClusterRuntime primary() {
		return runtime(primaryNode(), this.properties);
	}

	/** Breaks the liveness state if the member fails, because only a restart helps. */
	private ClusterRuntime runtime(LocalNode node, MembershipProperties from) {
		// on a dedicated thread: listeners may block, and other members share the loop
		node.memberlist()
			.whenFailed((cause) -> new Thread(
					() -> AvailabilityChangeEvent.publish(this.events, cause, LivenessState.BROKEN),
					"membership-liveness")
				.start());
		String name = node.clusterName();
		MemberlistConfig derived = this.derived.get(name);
		return new ClusterRuntime(node, from,
				(derived != null) ? new MemberIdentity(node.membership(), derived, () -> deriveAgain(name)) : () -> {
				});
	}

	/** Binds the properties again, because a restore can change the environment. */
	private MemberlistConfig deriveAgain(String cluster) {
		MembershipProperties all = Binder.get(this.environment).bindOrCreate("membership", MembershipProperties.class);
		MembershipProperties from = all.clusters().getOrDefault(cluster, all);
		return new MembershipConfigMapper(from).mapIdentity(NodeName.of(from, this.environment));
	}

	private LocalNode primaryNode() {
		QuorumConfig quorum = quorum(this.properties);
		if (this.beans.containsBean("membershipCluster")) {
			refuseOccupiedDelegates();
			Cluster cluster = createCluster(Clusters.PRIMARY, clusterConfig(), this.observers.orderedStream().toList());
			return new LocalNode(Clusters.PRIMARY, cluster, Coordination.of(cluster, quorum));
		}
		if (this.beans.containsBean("membershipClusters")) {
			Cluster cluster = this.beans.getBean(Cluster.class);
			return new LocalNode(Clusters.PRIMARY, cluster, Coordination.of(cluster, quorum));
		}
		Memberlist memberlist = ClusterBeans.applicationBeanOr(this.beans, "membershipMemberlist", Memberlist.class,
				this::createMemberlist);
		return new LocalNode(Clusters.PRIMARY, memberlist, Coordination.of(memberlist, quorum));
	}

	ClusterRuntime additional(String name) {

		MembershipProperties from = Objects.requireNonNull(this.properties.clusters().get(name), name);
		return ClusterBeans.configure(name, () -> {
			if (from.protocol() != Protocol.SERF) {
				throw new ConfigException("protocol", "additional clusters speak Serf's protocol.", "Remove it.");
			}
			if (!from.clusters().isEmpty()) {
				throw new ConfigException("clusters", "additional clusters cannot be nested.",
						"Put them under membership.clusters.");
			}
			MemberlistConfig gossip = new MembershipConfigMapper(from).map(NodeName.of(from, this.environment));
			ClusterConfig config = customize(name,
					new ClusterConfigMapper(from).map(customize(name, withSeedsAndTls(name, gossip, from, List.of()))));
			Cluster cluster = createCluster(name, config,
					ClusterBeans.ofAdditional(this.beans, GossipObserver.class, name));
			return runtime(new LocalNode(name, cluster, Coordination.of(cluster, quorum(from))), from);
		});
	}

	private Memberlist createMemberlist() {
		return Memberlist.create(memberlistConfig(), CompositeDelegates.of(this.beans), transports());
	}

	private Cluster createCluster(String name, ClusterConfig config, List<GossipObserver> observers) {
		GossipHooks hooks = new GossipHooks(CompositeDelegates.merge(all(MergeDelegate.class).stream()),
				CompositeDelegates.alive(all(AliveDelegate.class).stream()),
				CompositeDelegates.observer(observers.stream()));
		return Cluster.create(config, hooks, this.properties.clusters().isEmpty() ? transports()
				: new ScopedTransports(new ClusterScope(name), transports()));
	}

	private void refuseOccupiedDelegates() {
		for (Class<?> kind : OCCUPIED_BY_SERF) {
			for (String name : this.beans.getBeanNamesForType(kind, true, false)) {
				throw new OccupiedDelegateException(name, kind);
			}
		}
	}

	private TransportFactory createTransports() {
		this.beans.getBean(TransportPreparation.class).await();
		return Threading.VIRTUAL.isActive(this.environment)
				? new NettyTransportFactory(new VirtualThreadTaskExecutor("membership-virtual-"))
				: new NettyTransportFactory();
	}

	private MemberlistConfig createMemberlistConfig() {
		UnresolvedPlaceholders.check(this.environment);
		String name = NodeName.of(this.properties, this.environment);
		NodeName.logDefaults(name, this.properties.nodeName(), this.environment);
		MembershipConnectionDetails connection = this.beans.getBean(MembershipConnectionDetails.class);
		MemberlistConfig config = withSeedsAndTls(Clusters.PRIMARY,
				new MembershipConfigMapper(this.properties, connection).map(name), this.properties,
				all(SeedProvider.class));
		return customize(Clusters.PRIMARY, config);
	}

	private ClusterConfig createClusterConfig() {
		PlatformDefaults.log(this.properties, this.environment);
		return customize(Clusters.PRIMARY, new ClusterConfigMapper(this.properties).map(memberlistConfig()));
	}

	private MemberlistConfig customize(String cluster, MemberlistConfig config) {
		this.derived.put(cluster, config);
		MemberlistConfig result = config;
		for (MemberlistConfigCustomizer customizer : all(MemberlistConfigCustomizer.class)) {
			result = customizer.appliesTo(cluster) ? customizer.customize(result) : result;
		}
		return result;
	}

	private ClusterConfig customize(String cluster, ClusterConfig config) {
		ClusterConfig result = config;
		for (ClusterConfigCustomizer customizer : all(ClusterConfigCustomizer.class)) {
			result = customizer.appliesTo(cluster) ? customizer.customize(result) : result;
		}
		return result;
	}

	private MemberlistConfig withSeedsAndTls(String cluster, MemberlistConfig config, MembershipProperties from,
			List<SeedProvider> seeds) {
		SeedProvider provider = SeedsMapper.discovery(from, seeds,
				all(SeedProviderFactory.class).stream()
					.flatMap((factory) -> Stream.ofNullable(factory.create(cluster)))
					.toList());
		TlsEngines tls = BundleEngines.of(from.ssl(), this.beans.getBeanProvider(SslBundles.class));
		return config.withSeeds((join) -> join.withProvider(provider))
			.withTransport((transport) -> transport.withTls(tls));
	}

	private static QuorumConfig quorum(MembershipProperties from) {
		QuorumProperties quorum = from.quorum();
		QuorumConfig config = new QuorumConfig(quorum.size(), quorum.share(), quorum.grace(), quorum.window());
		config.check();
		return config;
	}

	private <T> List<T> all(Class<T> type) {
		return this.beans.getBeanProvider(type).orderedStream().toList();
	}

}
