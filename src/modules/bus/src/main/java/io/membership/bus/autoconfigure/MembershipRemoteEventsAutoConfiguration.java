package io.membership.bus.autoconfigure;

import java.util.Objects;

import io.membership.ConfigException;
import io.membership.bus.RemoteEventTypes;
import io.membership.bus.RemoteEvents;
import io.membership.bus.cache.CacheManagerPostProcessor;
import io.membership.bus.cache.ClusterCaches;
import io.membership.spring.Clusters;
import io.membership.spring.PayloadCodec;
import io.membership.spring.autoconfigure.ClusterRuntimes;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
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
	RemoteEvents membershipRemoteEvents(ConfigurableApplicationContext context, ClusterRuntimes runtimes,
			ObjectProvider<PayloadCodec> codec, RemoteEventsProperties properties) {
		PayloadCodec found = codec.getIfUnique(() -> {
			throw new ConfigException("remote-events.enabled",
					"remote events require a PayloadCodec to serialize them.",
					"Add spring-boot-starter-jackson, or define a PayloadCodec bean.");
		});
		ClassLoader classes = Objects.requireNonNullElse(context.getBeanFactory().getBeanClassLoader(),
				getClass().getClassLoader());
		return new RemoteEvents(context, runtimes.clusters().primary(), found,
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
