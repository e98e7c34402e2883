package io.membership.bus.internal.cache;

import java.util.List;
import java.util.function.UnaryOperator;

import io.membership.bus.ReceivedRemoteEvent;
import io.membership.bus.autoconfigure.MembershipRemoteEventsAutoConfiguration;
import io.membership.bus.cache.ClusterCaches;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.testing.OptionalDependencyUser;
import io.membership.testing.Verifies;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

class ListedCacheAutoConfigurationTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withUserConfiguration(Application.class)
		.withPropertyValues("membership.bind-address=127.0.0.1", "membership.bind-port=0", "membership.profile=local",
				"spring.application.name=shop", "spring.cache.cache-names=prices",
				"spring.cache.caffeine.spec=recordStats", "membership.remote-events.caches[0]=prices");

	@Test
	@Verifies("caches-scopes")
	void listingACacheEnablesEvictionsAndKeepsItsMeters() {
		this.runner.run((context) -> {
			CaffeineCacheManager manager = context.getBean(CaffeineCacheManager.class);
			Cache cache = manager.getCache("prices");
			cache.put("tea", 3);
			assertThat(cache.get("tea", Integer.class)).isEqualTo(3);
			assertThat(cache.getName()).isEqualTo("prices");
			assertThat(Shops.caffeine(cache).asMap()).containsEntry("tea", 3);
			assertThat(cache).isEqualTo(manager.getCache("prices")).hasSameHashCodeAs(manager.getCache("prices"));
			MeterRegistry meters = context.getBean(MeterRegistry.class);
			assertThat(meters.get("cache.gets").tags("cache", "prices", "result", "hit").functionCounter().count())
				.isEqualTo(1);
			cache.evict(new Object());
			assertThat(meters.get("membership.cache.clears").tag("reason", "unsupported_key").functionCounter().count())
				.isEqualTo(1);
			assertThat(evicts(context, "billing")).isFalse();
			assertThat(evicts(context, "shop")).isTrue();
		});
	}

	@Test
	@Verifies("caches-scopes")
	void theScopeCanBeShared() {
		this.runner.withPropertyValues("membership.remote-events.cache-scope=billing")
			.run((context) -> assertThat(List.of(evicts(context, "shop"), evicts(context, "billing")))
				.containsExactly(false, true));
	}

	@Test
	@Tag("ci")
	void aListedCacheIsRefusedWithMemberlistsProtocolUnlessTheBusIsSwitchedOff() {
		ApplicationContextRunner memberlist = this.runner.withPropertyValues("membership.protocol=memberlist");
		memberlist.run((context) -> assertThat(context).getFailure()
			.hasMessageContainingAll("remote-events.caches", "[prices]", "membership.protocol=serf"));
		for (String off : List.of("membership.enabled=false", "membership.remote-events.enabled=false")) {
			memberlist.withPropertyValues(off)
				.run((context) -> assertThat(context).doesNotHaveBean(ClusterCaches.class));
		}
	}

	@Test
	@Tag("ci")
	void aListedCacheIsRefusedIfTheTagsLeaveNoRoomForItsScope() {
		this.runner.withPropertyValues("membership.tags.a=" + "x".repeat(500))
			.run((context) -> assertThat(context).getFailure().rootCause().hasMessageContainingAll("tags", "_cache"));
	}

	@Test
	@Tag("ci")
	void aCacheCanStayListedWhileCachingIsDisabled() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(MembershipAutoConfiguration.class,
					MembershipRemoteEventsAutoConfiguration.class))
			.withPropertyValues("membership.bind-address=127.0.0.1", "membership.bind-port=0",
					"membership.remote-events.caches=prices")
			.run((context) -> assertThat(context).hasSingleBean(ClusterCaches.class));
	}

	@Test
	@Tag("ci")
	void aListedCacheWithoutACacheManagerBeanIsRefused() {
		this.runner.withBean(LazyInitializationBeanFactoryPostProcessor.class)
			.run((context) -> assertThat(context).hasNotFailed());
		this.runner.withPropertyValues("spring.autoconfigure.exclude=" + CacheAutoConfiguration.class.getName())
			.withBean(CachingConfigurer.class, () -> new CachingConfigurer() {

				@Override
				public CacheManager cacheManager() {
					return new CaffeineCacheManager();
				}

			})
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("remote-events.caches", "[prices]", "no CacheManager bean"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("ci")
	void aCacheManagerThatIsNotABeanIsRefusedUntilTheAdviceIsFollowed(boolean lazy) {
		ApplicationContextRunner shop = shop(lazy);
		for (ApplicationContextRunner mistake : List.of(configure(shop, (bean) -> new CaffeineCacheManager()),
				shop.withUserConfiguration(UnproxiedConfigurer.class))) {
			mistake.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("membership.remote-events.caches", "'prices'", "@Bean"));
		}
		shop.withBean(CacheManager.class, () -> new CaffeineCacheManager()).run(this::assertThatEvictionsApply);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("ci")
	void aConfigurerCanDeclareOrWrapACacheManagerBean(boolean lazy) {
		shop(lazy).withUserConfiguration(ProxiedConfigurer.class).run(this::assertThatEvictionsApply);
		configure(shop(lazy), (bean) -> new TransactionAwareCacheManagerProxy(new CompositeCacheManager(bean)))
			.run(this::assertThatEvictionsApply);
	}

	@Test
	@Tag("ci")
	void aCacheManagerThatStoresNoListedCacheNeedNotBeABean() {
		configure(this.runner.withBean(QualifiedQuotes.class), (bean) -> new CaffeineCacheManager())
			.run(this::assertThatEvictionsApply);
		configure(shop(false), (bean) -> new NoOpCacheManager()).run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	@Tag("ci")
	void aChildContextCanUseItsParentsCacheManagerOrItsOwn() {
		this.runner.run((parent) -> {
			shop(false).withParent(parent).run(this::assertThatEvictionsApply);
			this.runner.withParent(parent)
				.withUserConfiguration(ProxiedConfigurer.class)
				.run((child) -> assertThat(child).hasNotFailed());
		});
	}

	@Test
	@Tag("ci")
	void anUnusedLazyBeanCanNameAMissingClass() {
		RootBeanDefinition unused = new RootBeanDefinition();
		unused.setTargetType(OptionalDependencyUser.withoutDependency());
		unused.setLazyInit(true);
		configure(shop(false), TransactionAwareCacheManagerProxy::new)
			.withInitializer((context) -> ((BeanDefinitionRegistry) context).registerBeanDefinition("unused", unused))
			.run(this::assertThatEvictionsApply);
	}

	@Test
	@Tag("ci")
	void aBusThatWasDisabledOnlyDuringAotProcessingIsRefusedUntilTheAdviceIsFollowed() {
		ApplicationContextRunner built = new ApplicationContextRunner().withUserConfiguration(Application.class)
			.withBean(Quotes.class)
			.withSystemProperties("spring.aot.enabled=true")
			.withPropertyValues("membership.bind-address=127.0.0.1", "membership.bind-port=0",
					"membership.profile=local", "spring.application.name=shop");
		ApplicationContextRunner disabled = built.withPropertyValues("membership.remote-events.enabled=false");
		disabled.run((context) -> assertThat(context).hasNotFailed());
		atRunTime(disabled, "membership.remote-events.enabled=true").run((context) -> assertThat(context).getFailure()
			.hasMessageContaining("membership.remote-events.enabled=true during the build"));
		atRunTime(built, "membership.remote-events.caches=prices").run(this::assertThatEvictionsApply);
	}

	/** As with AOT, the property appears after the conditions have been evaluated. */
	private ApplicationContextRunner atRunTime(ApplicationContextRunner built, String property) {
		return built
			.withInitializer((context) -> context.addBeanFactoryPostProcessor((beans) -> TestPropertyValues.of(property)
				.applyTo(context.getEnvironment(), TestPropertyValues.Type.MAP, "profile")));
	}

	private ApplicationContextRunner shop(boolean lazy) {
		ApplicationContextRunner shop = this.runner.withBean(Quotes.class);
		return lazy ? shop.withBean(LazyInitializationBeanFactoryPostProcessor.class) : shop;
	}

	private ApplicationContextRunner configure(ApplicationContextRunner shop, UnaryOperator<CacheManager> choice) {
		return shop.withBean(UnaryOperator.class, () -> choice).withBean(Configurer.class);
	}

	private void assertThatEvictionsApply(ConfigurableApplicationContext context) {
		Quotes quotes = context.getBean(Quotes.class);
		Object cached = quotes.find("tea");
		assertThat(quotes.find("tea")).isSameAs(cached);
		context.publishEvent(new ReceivedRemoteEvent<>(this, "other", new CacheEviction("shop", "prices", null)));
		assertThat(quotes.find("tea")).isNotSameAs(cached);
	}

	private boolean evicts(ConfigurableApplicationContext context, String scope) {
		Cache cache = context.getBean(CacheManager.class).getCache("prices");
		cache.put("tea", 3);
		context.publishEvent(new ReceivedRemoteEvent<>(this, "other", new CacheEviction(scope, "prices", null)));
		return cache.get("tea") == null;
	}

	static class Quotes {

		@Cacheable("prices")
		public Object find(String product) {
			return new Object();
		}

	}

	static class QualifiedQuotes extends Quotes {

		@Override
		@Cacheable(cacheNames = "prices", cacheManager = "cacheManager")
		public Object find(String product) {
			return new Object();
		}

	}

	record Configurer(ObjectProvider<CacheManager> bean,
			UnaryOperator<CacheManager> choice) implements CachingConfigurer {

		@Override
		public CacheManager cacheManager() {
			return this.choice.apply(this.bean.getObject());
		}

	}

	@Configuration
	static class ProxiedConfigurer implements CachingConfigurer {

		@Bean
		@Override
		public CacheManager cacheManager() {
			return new CaffeineCacheManager();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class UnproxiedConfigurer implements CachingConfigurer {

		@Bean
		@Override
		public CacheManager cacheManager() {
			return new CaffeineCacheManager();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableCaching
	static class Application {

	}

}
