package io.membership.bus.autoconfigure;

import java.util.Objects;

import io.membership.bus.cache.ClusterCaches;
import io.membership.bus.internal.AfterCommit;
import io.membership.bus.internal.RemoteEventTypes;
import io.membership.bus.internal.RemoteEvents;
import io.membership.bus.internal.RemoteEventsCheck;
import io.membership.bus.internal.TransactionManagerPostProcessor;
import io.membership.bus.internal.cache.CacheClock;
import io.membership.bus.internal.cache.CacheManagerPostProcessor;
import io.membership.bus.internal.cache.CacheMeters;
import io.membership.bus.internal.cache.DefaultClusterCaches;
import io.membership.bus.internal.cache.ListedCacheMeterBinderProvider;
import io.membership.bus.internal.cache.MissedEvictionDetector;
import io.membership.bus.internal.cache.OpenInViewFilter;
import io.membership.bus.internal.properties.RemoteEventsProperties;
import io.membership.cluster.Cluster;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.internal.spi.ClusterRuntime;
import io.membership.spring.internal.spi.ConditionalOnSwitch;
import io.membership.spring.internal.spi.MessageObserver;
import io.membership.spring.internal.spi.MeterRegistrar;
import io.membership.spring.internal.spi.PayloadConverter;
import io.membership.spring.internal.spi.PropertyValues;
import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.cache.metrics.CacheMeterBinderProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/**
 * Auto-configuration for remote events and cluster-wide cache eviction.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = MembershipAutoConfiguration.class)
@ConditionalOnSwitch(name = "membership.remote-events.enabled", matchIfMissing = true)
@ConditionalOnSingleCandidate(Cluster.class)
@ConditionalOnBean(ClusterRuntime.class)
// A child context uses its parent's beans.
@ConditionalOnMissingBean(RemoteEvents.class)
@EnableConfigurationProperties(RemoteEventsProperties.class)
public final class MembershipRemoteEventsAutoConfiguration {

	@Bean
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static CacheClock membershipCacheClock() {
		return new CacheClock();
	}

	@Bean
	@ConditionalOnClass(name = "org.springframework.transaction.TransactionManager")
	static TransactionManagerPostProcessor membershipTransactionManagerPostProcessor(CacheClock clock) {
		return new TransactionManagerPostProcessor(clock);
	}

	@Bean(destroyMethod = "keepListening")
	RemoteEvents membershipRemoteEvents(ConfigurableApplicationContext context, ClusterRuntime runtime,
			ObjectProvider<MessageObserver> observer, RemoteEventsProperties properties, PayloadConverter payloads) {
		ClassLoader classes = Objects.requireNonNullElse(context.getBeanFactory().getBeanClassLoader(),
				getClass().getClassLoader());
		return new RemoteEvents(context, runtime.cluster(), observer.getIfAvailable(() -> MessageObserver.NONE),
				new RemoteEventTypes(classes, RemoteEventPackages.of(properties.packages(), context)), payloads);
	}

	@Bean
	RefusalCheckLifecycle membershipRefusalCheckLifecycle(ClusterRuntime runtime) {
		return new RefusalCheckLifecycle(runtime);
	}

	@Bean
	RemoteEventsCheck membershipRemoteEventsCheck(ApplicationContext context, RemoteEventsProperties properties) {
		return new RemoteEventsCheck(context, RemoteEventPackages.of(properties.packages(), context));
	}

	@Bean
	EvictionSender membershipEvictionSender(ObjectProvider<RemoteEvents> events) {
		return new EvictionSender(SingletonSupplier.of(events::getObject));
	}

	@Bean
	DefaultClusterCaches membershipListedCaches(RemoteEventsProperties properties, Environment environment,
			EvictionSender sender, CacheClock clock) {
		String scope = PropertyValues.resolveScope("remote-events.cache-scope", properties.cacheScope(), environment,
				"application");
		return new DefaultClusterCaches(scope, properties.caches(), sender::send, AfterCommit::updateCacheAtTheEnd,
				clock);
	}

	@Bean
	ClusterCaches membershipClusterCaches(DefaultClusterCaches caches) {
		return new InjectableClusterCaches(caches);
	}

	@Bean
	MissedEvictionDetector membershipMissedEvictionDetector(ClusterRuntime runtime, DefaultClusterCaches caches) {
		return new MissedEvictionDetector(runtime.cluster(), caches);
	}

	@Bean
	static CacheManagerPostProcessor membershipCacheManagerPostProcessor(ObjectProvider<DefaultClusterCaches> caches) {
		return new CacheManagerPostProcessor(SingletonSupplier.of(caches::getObject));
	}

	/**
	 * Finds the remote events late, because a cache manager may be needed before the
	 * member, but only once, because a task can still evict when the beans are gone.
	 */
	record EvictionSender(
			SingletonSupplier<RemoteEvents> events) implements SmartInitializingSingleton, AopInfrastructureBean {

		@Override
		public void afterSingletonsInstantiated() {
			this.events.obtain();
		}

		void send(Object eviction) {
			this.events.obtain().sendEviction(eviction);
		}

	}

	/** A separate bean, so that a test can mock it while the member keeps running. */
	private record InjectableClusterCaches(
			DefaultClusterCaches caches) implements ClusterCaches, AopInfrastructureBean {

		@Override
		public void evict(String cache, Object key) {
			this.caches.evict(cache, key);
		}

		@Override
		public void clear(String cache) {
			this.caches.clear(cache);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
	@ConditionalOnClass(name = OpenInViewFilter.HOLDER_CLASS)
	static class OpenInViewConfiguration {

		@Bean
		OpenInViewFilter membershipOpenInViewFilter(CacheClock clock) {
			return new OpenInViewFilter(clock);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MeterRegistry.class)
	static class CacheMetersConfiguration {

		@Bean
		CacheMeters membershipCacheMeters(DefaultClusterCaches caches, ClusterRuntime member) {
			return new CacheMeters(caches, MeterRegistrar.tagsOf(member));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ CacheMeterBinderProvider.class, MeterRegistry.class })
	static class ListedCacheMetersConfiguration {

		@Bean
		ListedCacheMeterBinderProvider membershipListedCacheMeterBinderProvider(
				ObjectProvider<CacheMeterBinderProvider<?>> providers) {
			return new ListedCacheMeterBinderProvider(() -> providers.orderedStream().toList());
		}

	}

}
