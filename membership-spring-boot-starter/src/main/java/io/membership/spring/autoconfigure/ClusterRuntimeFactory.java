package io.membership.spring.autoconfigure;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.membership.TlsEngines;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.cluster.GossipHooks;
import io.membership.cluster.internal.InternalCluster;
import io.membership.cluster.internal.config.DefaultGossipHooks;
import io.membership.gossip.AliveDelegate;
import io.membership.gossip.BroadcastDelegate;
import io.membership.gossip.ConflictDelegate;
import io.membership.gossip.EventDelegate;
import io.membership.gossip.GossipObserver;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.Membership;
import io.membership.gossip.MergeDelegate;
import io.membership.gossip.MetadataDelegate;
import io.membership.gossip.PingDelegate;
import io.membership.gossip.SeedProvider;
import io.membership.gossip.UserDelegate;
import io.membership.gossip.internal.InternalMemberlist;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.runtime.TransportFactory;
import io.membership.spring.internal.LocalNode;
import io.membership.spring.internal.context.ApplicationBeans;
import io.membership.spring.internal.context.ClusterRuntime;
import io.membership.spring.internal.context.EncryptionKeys;
import io.membership.spring.internal.context.SeedProviderFactory;
import io.membership.spring.internal.context.UnresolvedPlaceholders;
import io.membership.spring.internal.diagnostics.OccupiedDelegateException;
import io.membership.spring.internal.properties.MembershipProperties;
import io.membership.spring.internal.properties.MembershipProperties.Protocol;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/**
 * Creates the {@link ClusterRuntime} from the properties, customizers and delegates.
 * Prefers the settings, transport or member that the application defines as beans.
 * <p>
 * Looks beans up only when it needs them, so that a delegate can inject the settings.
 */
final class ClusterRuntimeFactory implements AopInfrastructureBean {

	private static final List<Class<?>> OCCUPIED_BY_SERF = List.of(UserDelegate.class, EventDelegate.class,
			MetadataDelegate.class, BroadcastDelegate.class, ConflictDelegate.class, PingDelegate.class);

	private final ConfigurableListableBeanFactory beans;

	private final Environment environment;

	private final ApplicationEventPublisher events;

	private final MembershipProperties properties;

	private final SingletonSupplier<TransportFactory> transports;

	private final SingletonSupplier<MemberlistConfig> memberlistConfig;

	private final SingletonSupplier<ClusterConfig> clusterConfig;

	/** The settings before the customizers, unless the application defines them. */
	private volatile @Nullable MemberlistConfig derived;

	ClusterRuntimeFactory(ConfigurableListableBeanFactory beans, Environment environment,
			ApplicationEventPublisher events, MembershipProperties properties) {
		this.beans = beans;
		this.environment = environment;
		this.events = events;
		this.properties = properties;
		this.transports = once("membershipTransportFactory", TransportFactory.class, this::createTransports);
		this.memberlistConfig = once("membershipMemberlistConfig", MemberlistConfig.class,
				this::createMemberlistConfig);
		this.clusterConfig = once("membershipClusterConfig", ClusterConfig.class, this::createClusterConfig);
	}

	private <T> SingletonSupplier<T> once(String name, Class<T> type, Supplier<T> create) {
		ApplicationBeans application = new ApplicationBeans(this.beans, MemberConfiguration.class);
		return SingletonSupplier.of(() -> application.getOrCreate(name, type, create));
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

	ClusterRuntime runtime() {
		LocalNode node = createNode();
		// only a restart helps a failed member, so it breaks the liveness state
		// on a dedicated thread: listeners may block, and other members share the loop
		node.memberlist()
			.whenFailed((cause) -> new Thread(
					() -> AvailabilityChangeEvent.publish(this.events, cause, LivenessState.BROKEN),
					"membership-liveness")
				.start());
		MemberlistConfig derived = this.derived;
		return new ClusterRuntime(node, this.properties,
				(derived != null) ? new MemberIdentity(node.membership(), derived, this::deriveAgain) : () -> {
				});
	}

	/** Binds the properties again, because a restore can change the environment. */
	private MemberlistConfig deriveAgain() {
		MembershipProperties from = Binder.get(this.environment).bindOrCreate("membership", MembershipProperties.class);
		return new MembershipConfigMapper(from).mapIdentity(NodeName.of(from, this.environment));
	}

	private LocalNode createNode() {
		// an application that defines the Memberlist has no Cluster, whatever the
		// protocol
		boolean serf = this.properties.protocol() == Protocol.SERF && (this.beans.containsBean("membershipCluster")
				|| this.beans.getBeanProvider(Cluster.class).getIfUnique() != null);
		Membership member = serf ? once("membershipCluster", Cluster.class, this::createCluster).obtain()
				: once("membershipMemberlist", Memberlist.class, this::createMemberlist).obtain();
		return new LocalNode(member);
	}

	private Memberlist createMemberlist() {
		return InternalMemberlist.create(memberlistConfig(), CompositeDelegates.of(this.beans), transports());
	}

	private Cluster createCluster() {
		refuseOccupiedDelegates();
		ClusterConfig config = clusterConfig();
		GossipHooks hooks = new DefaultGossipHooks(CompositeDelegates.merge(all(MergeDelegate.class).stream()),
				CompositeDelegates.alive(all(AliveDelegate.class).stream()),
				CompositeDelegates.observer(all(GossipObserver.class).stream()));
		return InternalCluster.create(config, hooks, transports());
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
		return new NettyTransportFactory();
	}

	private MemberlistConfig createMemberlistConfig() {
		UnresolvedPlaceholders.check(this.environment);
		String name = NodeName.of(this.properties, this.environment);
		MembershipConnectionDetails connection = this.beans.getBean(MembershipConnectionDetails.class);
		MemberlistConfig config = withSeedsAndTls(new MembershipConfigMapper(this.properties, connection).map(name));
		this.derived = config;
		for (MemberlistConfigCustomizer customizer : all(MemberlistConfigCustomizer.class)) {
			config = customizer.customize(config);
		}
		if (config.encryption().keyring().isEmpty()) {
			EncryptionKeys.checkPlaintextIsIntended(this.environment);
		}
		return config;
	}

	private ClusterConfig createClusterConfig() {
		PlatformDefaults.log(this.properties, this.environment);
		ClusterConfig config = new ClusterConfigMapper(this.properties).map(memberlistConfig());
		for (ClusterConfigCustomizer customizer : all(ClusterConfigCustomizer.class)) {
			config = customizer.customize(config);
		}
		return config;
	}

	private MemberlistConfig withSeedsAndTls(MemberlistConfig config) {
		SeedProvider provider = SeedsMapper.discovery(this.properties, all(SeedProvider.class),
				all(SeedProviderFactory.class).stream()
					.flatMap((factory) -> Stream.ofNullable(factory.create()))
					.toList());
		TlsEngines tls = BundleEngines.of(this.properties.ssl(), this.beans.getBeanProvider(SslBundles.class));
		return config.withSeeds((join) -> join.withProvider(provider))
			.withTransport((transport) -> transport.withTls(tls));
	}

	private <T> List<T> all(Class<T> type) {
		return this.beans.getBeanProvider(type).orderedStream().toList();
	}

}
