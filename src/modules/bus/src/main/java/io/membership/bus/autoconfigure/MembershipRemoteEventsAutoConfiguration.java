package io.membership.bus.autoconfigure;

import java.util.Objects;

import io.membership.bus.RemoteEventTypes;
import io.membership.bus.RemoteEvents;
import io.membership.bus.TransactionManagerPostProcessor;
import io.membership.bus.cache.CacheManagerPostProcessor;
import io.membership.bus.cache.ClusterCaches;
import io.membership.spring.Clusters;
import io.membership.spring.autoconfigure.ClusterRuntimes;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.observation.MessageObserver;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration for remote events and cluster-wide cache eviction.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipAutoConfiguration.class)
@ConditionalOnBooleanProperty("membership.remote-events.enabled")
@ConditionalOnSingleCandidate(Clusters.class)
@EnableConfigurationProperties(RemoteEventsProperties.class)
public final class MembershipRemoteEventsAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnClass(name = "org.springframework.transaction.TransactionManager")
	static TransactionManagerPostProcessor membershipTransactionManagerPostProcessor() {
		return new TransactionManagerPostProcessor();
	}

	@Bean
	@ConditionalOnMissingBean
	RemoteEvents membershipRemoteEvents(ConfigurableApplicationContext context, ClusterRuntimes runtimes,
			ObjectProvider<MessageObserver> observer, RemoteEventsProperties properties) {
		ClassLoader classes = Objects.requireNonNullElse(context.getBeanFactory().getBeanClassLoader(),
				getClass().getClassLoader());
		return new RemoteEvents(context, runtimes.clusters().primary(),
				observer.getIfAvailable(() -> MessageObserver.NONE),
				new RemoteEventTypes(classes, RemoteEventPackages.of(properties.packages(), context)));
	}

	@Bean
	@ConditionalOnMissingBean
	ClusterCaches membershipClusterCaches(RemoteEventsProperties properties, ObjectProvider<RemoteEvents> events) {
		return new ClusterCaches(properties.caches(), (event) -> events.getObject().send(event));
	}

	@Bean
	@ConditionalOnMissingBean
	static CacheManagerPostProcessor membershipCacheManagerPostProcessor(ObjectProvider<ClusterCaches> caches) {
		return new CacheManagerPostProcessor(caches::getObject);
	}

}
