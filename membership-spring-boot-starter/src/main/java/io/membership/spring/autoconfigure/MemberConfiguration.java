package io.membership.spring.autoconfigure;

import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.TransportFactory;
import io.membership.spring.internal.event.TransactionalListenerCheck;
import io.membership.spring.internal.handler.IgnoredHandlerMethods;
import io.membership.spring.internal.properties.MembershipProperties;
import io.membership.spring.internal.properties.MembershipProperties.Protocol;
import io.membership.spring.internal.spi.ClusterRuntime;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.env.Environment;

/**
 * Exposes the transport, the settings and the member as beans. Each backs off if the
 * application defines it or a {@code Memberlist}.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(MembershipProperties.class)
class MemberConfiguration {

	@Bean
	static TransportPreparation membershipTransportPreparation() {
		return new TransportPreparation(NettyTransportFactory::preloadClasses);
	}

	@Bean
	ClusterRuntimeFactory membershipClusterRuntimeFactory(ConfigurableListableBeanFactory beans,
			Environment environment, ApplicationEventPublisher events, MembershipProperties properties) {
		return new ClusterRuntimeFactory(beans, environment, events, properties);
	}

	@Bean
	@ConditionalOnMissingBean({ Memberlist.class, TransportFactory.class })
	TransportFactory membershipTransportFactory(ClusterRuntimeFactory factory) {
		return factory.transportFactory();
	}

	@Bean
	@ConditionalOnMissingBean({ Memberlist.class, Cluster.class, MemberlistConfig.class })
	MemberlistConfig membershipMemberlistConfig(ClusterRuntimeFactory factory) {
		return factory.memberlistConfig();
	}

	@Bean
	@ConditionalOnProtocol(Protocol.SERF)
	@ConditionalOnMissingBean({ Memberlist.class, Cluster.class, ClusterConfig.class })
	ClusterConfig membershipClusterConfig(ClusterRuntimeFactory factory) {
		return factory.clusterConfig();
	}

	/** The destroy method matters only if the lifecycle never started the member. */
	@Bean
	@ConditionalOnProtocol(Protocol.SERF)
	@ConditionalOnMissingBean({ Memberlist.class, Cluster.class })
	Cluster membershipCluster(ClusterRuntime runtime) {
		return runtime.cluster();
	}

	/**
	 * A fallback, so that an injection point of type {@code Membership} gets the cluster.
	 */
	@Bean(destroyMethod = "")
	@Fallback
	@ConditionalOnProtocol(Protocol.SERF)
	@ConditionalOnMissingBean
	@ConditionalOnSingleCandidate(Cluster.class)
	Memberlist membershipClusterMemberlist(ClusterRuntime runtime) {
		return runtime.node().memberlist();
	}

	/** The destroy method matters only if the lifecycle never started the member. */
	@Bean
	@ConditionalOnProtocol(Protocol.MEMBERLIST)
	@ConditionalOnMissingBean({ Memberlist.class, Cluster.class })
	Memberlist membershipMemberlist(ClusterRuntime runtime) {
		return runtime.node().memberlist();
	}

	/**
	 * Defined in every context, because a parent cannot see a child's handler methods.
	 */
	@Bean
	@ConditionalOnProtocol(Protocol.MEMBERLIST)
	IgnoredHandlerMethods membershipIgnoredHandlerMethods(ConfigurableApplicationContext context) {
		return new IgnoredHandlerMethods(context.getBeanFactory());
	}

	@Bean
	@ConditionalOnClass(name = "org.springframework.transaction.event.TransactionalEventListener")
	TransactionalListenerCheck membershipTransactionalListenerCheck(ConfigurableApplicationContext context) {
		return new TransactionalListenerCheck(context.getBeanFactory());
	}

}
