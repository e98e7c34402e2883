package io.membership.spring.autoconfigure;

import io.membership.cluster.Cluster;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.SeedProvider;
import io.membership.netty.NettyTransportFactory;
import io.membership.runtime.TlsEngines;
import io.membership.runtime.TransportFactory;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.thread.Threading;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.task.VirtualThreadTaskExecutor;

/** Configures the transport and gossip beans that a member needs with either protocol. */
@Configuration(proxyBeanMethods = false)
class TransportConfiguration {

	@Bean
	static TransportPreparation membershipTransportPreparation() {
		return new TransportPreparation(NettyTransportFactory::prepare);
	}

	@Bean
	@ConditionalOnMissingBean({ Memberlist.class, TransportFactory.class })
	TransportFactory membershipTransportFactory(Own<TransportFactory> own) {
		return own.get();
	}

	@Bean
	@ConditionalOnSingleCandidate(TransportFactory.class)
	@ConditionalOnMissingBean(name = "membershipOwnTransportFactory")
	Own<TransportFactory> membershipOwnTransportFactory(BeanFactory beans, Environment environment,
			TransportPreparation preparation) {
		preparation.await();
		return Own.of(beans, "membershipTransportFactory", TransportFactory.class,
				() -> Threading.VIRTUAL.isActive(environment)
						? new NettyTransportFactory(new VirtualThreadTaskExecutor("membership-virtual-"))
						: new NettyTransportFactory());
	}

	@Bean
	@ConditionalOnMissingBean(MembershipConnectionDetails.class)
	PropertiesMembershipConnectionDetails membershipConnectionDetails(MembershipProperties properties) {
		return new PropertiesMembershipConnectionDetails(properties);
	}

	@Bean
	@ConditionalOnMissingBean({ Memberlist.class, Cluster.class, MemberlistConfig.class })
	MemberlistConfig membershipMemberlistConfig(Own<MemberlistConfig> own) {
		return own.get();
	}

	@Bean
	@ConditionalOnSingleCandidate(MemberlistConfig.class)
	@ConditionalOnMissingBean(name = "membershipOwnMemberlistConfig")
	Own<MemberlistConfig> membershipOwnMemberlistConfig(BeanFactory beans, MembershipProperties properties,
			MembershipConnectionDetails connection, Environment environment, ObjectProvider<SeedProvider> seeds,
			ObjectProvider<SslBundles> bundles, ObjectProvider<MemberlistConfigCustomizer> customizers) {
		return Own.of(beans, "membershipMemberlistConfig", MemberlistConfig.class,
				() -> settings(properties, connection, environment, seeds, bundles, customizers));
	}

	private static MemberlistConfig settings(MembershipProperties properties, MembershipConnectionDetails connection,
			Environment environment, ObjectProvider<SeedProvider> seeds, ObjectProvider<SslBundles> bundles,
			ObjectProvider<MemberlistConfigCustomizer> customizers) {
		UnresolvedPlaceholders.check(environment);
		SeedProvider provider = AgentConfigMapper.discovery(properties, seeds.orderedStream().toList());
		String name = NodeName.of(properties, environment);
		NodeName.tellDefaults(name, properties.nodeName(), environment);
		TlsEngines tls = BundleEngines.of(properties.ssl(), bundles);
		MemberlistConfig config = new MembershipConfigMapper(properties, connection).map(name)
			.withSeeds((join) -> join.withProvider(provider))
			.withTransport((transport) -> transport.withTls(tls));
		for (MemberlistConfigCustomizer customizer : customizers.orderedStream().toList()) {
			config = customizer.customize(config);
		}
		return config;
	}

}
