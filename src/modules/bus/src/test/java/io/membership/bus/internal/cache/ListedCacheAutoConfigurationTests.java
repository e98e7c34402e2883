package io.membership.bus.internal.cache;

import java.util.List;

import io.membership.bus.ReceivedRemoteEvent;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(OutputCaptureExtension.class)
class ListedCacheAutoConfigurationTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withUserConfiguration(Application.class)
		.withPropertyValues("membership.bind-address=127.0.0.1", "membership.bind-port=0", "membership.profile=local",
				"spring.application.name=shop", "spring.cache.cache-names=prices",
				"spring.cache.caffeine.spec=recordStats", "membership.remote-events.caches[0]=prices");

	@Test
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
	void theScopeCanBeShared() {
		this.runner.withPropertyValues("membership.remote-events.cache-scope=billing")
			.run((context) -> assertThat(List.of(evicts(context, "shop"), evicts(context, "billing")))
				.containsExactly(false, true));
	}

	@ParameterizedTest
	@ValueSource(strings = { "membership.remote-events.enabled=false", "membership.protocol=memberlist" })
	@Tag("ci")
	void aSettingThatDisablesAListedCacheIsLogged(String setting, CapturedOutput output) {
		this.runner.withPropertyValues(setting)
			.run((context) -> assertThat(context).doesNotHaveBean(DefaultClusterCaches.class));
		assertThat(output).contains("Evictions from the caches [prices] do not reach other members, because "
				+ setting.substring(0, setting.indexOf('=')));
	}

	@Test
	@Tag("ci")
	void aListedCacheWithoutACacheManagerBeanIsLogged(CapturedOutput output) {
		String warning = "Evictions from the caches [prices] are not propagated, because no CacheManager bean";
		this.runner.run((context) -> assertThat(output).doesNotContain(warning));
		this.runner.withPropertyValues("spring.autoconfigure.exclude=" + CacheAutoConfiguration.class.getName())
			.withBean(CachingConfigurer.class, () -> new CachingConfigurer() {

				@Override
				public CacheManager cacheManager() {
					return new CaffeineCacheManager();
				}

			})
			.run((context) -> assertThat(output).contains(warning));
	}

	private boolean evicts(ConfigurableApplicationContext context, String scope) {
		Cache cache = context.getBean(CacheManager.class).getCache("prices");
		cache.put("tea", 3);
		context.publishEvent(new ReceivedRemoteEvent<>(this, "other", new CacheEviction(scope, "prices", null)));
		return cache.get("tea") == null;
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableCaching
	static class Application {

	}

}
