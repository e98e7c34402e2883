package io.membership.bus;

import java.lang.reflect.Type;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.membership.bus.cache.ClusterCaches;
import io.membership.cluster.Cluster;
import io.membership.spring.JacksonPayloadCodec;
import io.membership.spring.PayloadCodec;
import io.membership.spring.observation.MessageProcessObservationContext;
import io.membership.spring.observation.MessageSendObservationContext;
import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Three applications with different JSON settings exchange events and evictions. */
@ExtendWith(OutputCaptureExtension.class)
class RemoteEventsTests {

	@RegisterExtension
	private static final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.profile=local", "membership.remote-events.caches=prices",
				"membership.remote-events.packages=" + PriceChanged.class.getName(),
				"spring.jackson.property-naming-strategy=LOWER_CAMEL_CASE");

	private static final String TRACE_PARENT = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

	private static final Set<Type> decoded = ConcurrentHashMap.newKeySet();

	private static Shop one;

	private static Shop two;

	private static Shop three;

	@BeforeAll
	static void start() {
		one = applications.start("one", "spring.jackson.property-naming-strategy=UPPER_SNAKE_CASE").getBean(Shop.class);
		two = applications.start("two").getBean(Shop.class);
		three = applications.start("three").getBean(Shop.class);
		await("the members")
			.until(() -> Stream.of(one, two, three).allMatch((shop) -> shop.cluster.allMembers().size() == 3));
	}

	@BeforeEach
	void clear() {
		// A sender's events arrive in order, so none of an earlier test follows these.
		one.publish(new PriceChanged("last", 0));
		two.publish(new PriceChanged("last", 0));
		eventually(() -> {
			assertThat(one.heard).contains("last of two");
			assertThat(two.heard).contains("last of one");
			assertThat(three.heard).contains("last of one", "last of two");
		});
		Stream.of(one, two, three).forEach((shop) -> shop.heard.clear());
	}

	@Test
	void theCodecBeanConvertsOnlyTheEventsOfTheApplication() {
		one.publish(new ClusterRefreshEvent());
		one.publish(new PriceChanged("coded", 1));
		eventually(() -> assertThat(two.heard).contains("coded of one"));
		assertThat(decoded).containsExactly(PriceChanged.class);
	}

	@Test
	void anEventReachesTheListenersOfAllMembersOnce() {
		one.publish(new PriceChanged("tea", 3));
		eventually(() -> {
			assertThat(two.heard).containsExactly("tea=3", "tea of one");
			assertThat(three.heard).containsExactly("tea=3", "tea of one");
		});
		two.publish(new PriceChanged("milk", 1));
		eventually(() -> assertThat(one.heard).containsExactly("tea=3", "milk=1", "milk of two"));
		// an event that was sent again would have arrived before the second one
		assertThat(two.heard).containsExactly("tea=3", "tea of one", "milk=1");
	}

	@Test
	void aLargeEventArrivesIntactAndAnOversizedOneFailsForItsPublisher() {
		String name = "x".repeat(500_000);
		one.publish(new PriceChanged(name, 3));
		eventually(() -> assertThat(two.heard).contains(name + "=3"));
		assertThatIllegalArgumentException().isThrownBy(() -> one.publish(new PriceChanged(name + name + name, 3)))
			.withMessageContaining("over the limit of 1048576 bytes");
	}

	@Test
	@Verifies("faults-remote-event")
	void aPublisherThatIsFasterThanTheNetworkWaitsAndLosesNothing() {
		String name = "x".repeat(20_000);
		for (int i = 0; i < 300; i++) {
			one.publish(new PriceChanged(name, i));
		}
		eventually(() -> assertThat(List.of(two.heard.size(), three.heard.size())).containsOnly(600));
		assertThat(two.heard.stream()
			.filter((heard) -> heard.contains("="))
			.map((heard) -> Integer.valueOf(heard.substring(name.length() + 1)))).isSorted();
	}

	@Test
	void anEventWithASourceIsRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> one.publish(new WithSource(this)))
			.withMessageContaining("WithSource is annotated with @RemoteEvent and extends ApplicationEvent");
	}

	@Test
	void onlyTypesOfTheConfiguredPackagesAreCreated(CapturedOutput output) {
		one.publish(new Foreign.Secret("x"));
		one.publish(new PriceChanged("later", 1));
		eventually(() -> assertThat(two.heard).contains("later=1"));
		assertThat(decoded).containsExactly(PriceChanged.class);
		assertThat(output).contains("Ignoring remote events of type " + Foreign.Secret.class.getName() + " from one");
	}

	@Test
	void anEvictionByAnAnnotationReachesTheCachesOfAllMembers() {
		Stream.of(one, two, three).forEach((shop) -> {
			shop.price("tea");
			shop.price("milk");
		});
		one.context.getBean(Prices.class).change("tea");
		eventually(() -> assertThat(Stream.of(one, two, three)).noneMatch((shop) -> shop.isCached("prices", "tea")));
		one.caches.clear("prices");
		eventually(() -> assertThat(Stream.of(one, two, three)).noneMatch((shop) -> shop.isCached("prices", "milk")));
	}

	@Test
	void cachesThatAreNotListedAreUnaffected() {
		Stream.of(one, two).forEach((shop) -> shop.manager.getCache("own").put(1L, "value"));
		one.manager.getCache("own").evict(1L);
		one.publish(new PriceChanged("later", 1));
		eventually(() -> assertThat(two.heard).contains("later=1"));
		assertThat(two.isCached("own", 1L)).isTrue();
		assertThat(one.isCached("own", 1L)).isFalse();
	}

	@Test
	void theListenersOfOtherMembersContinueTheTrace() {
		one.publish(new PriceChanged("traced", 1));
		eventually(() -> assertThat(two.traces).containsEntry("traced", TRACE_PARENT));
		eventually(() -> assertThat(List.of(two, three)).allMatch((shop) -> shop.heard.contains("traced of one")));
	}

	@Test
	void allMembersRefreshThemselves() {
		one.publish(new ClusterRefreshEvent());
		eventually(() -> assertThat(Stream.of(one, two, three)).allMatch((shop) -> shop.heard.contains("refreshed")));
	}

	@RemoteEvent
	record PriceChanged(String product, int price) {
	}

	@RemoteEvent
	static final class WithSource extends ApplicationEvent {

		WithSource(Object source) {
			super(source);
		}

	}

	/** Is in no configured package. */
	static final class Foreign {

		@RemoteEvent
		record Secret(String text) {
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableCaching
	static class Application {

		/** Supports only the application's types, as a codec with a schema does. */
		@Bean
		PayloadCodec codec() {
			PayloadCodec json = new JacksonPayloadCodec();
			return new PayloadCodec() {

				@Override
				public byte[] encode(Object payload) {
					assertThat(payload.getClass().getNestHost()).isEqualTo(RemoteEventsTests.class);
					return Base64.getEncoder().encode(json.encode(payload));
				}

				@Override
				public Object decode(byte[] payload, Type type) {
					decoded.add(type);
					return json.decode(Base64.getDecoder().decode(payload), type);
				}

			};
		}

		@Bean
		ConcurrentMapCacheManager caches() {
			return new ConcurrentMapCacheManager("prices", "own");
		}

		@Bean
		ObservationHandler<MessageSendObservationContext> tracer() {
			return new ObservationHandler<>() {

				@Override
				public boolean supportsContext(Observation.Context context) {
					return context instanceof MessageSendObservationContext;
				}

				@Override
				public void onStart(MessageSendObservationContext context) {
					context.getSetter().set(context.getCarrier(), "traceparent", TRACE_PARENT);
				}

			};
		}

		@Bean
		Prices prices() {
			return new Prices();
		}

		@Bean
		Shop shop(ConfigurableApplicationContext context, Cluster cluster, ConcurrentMapCacheManager manager,
				ClusterCaches caches) {
			return new Shop(context, cluster, manager, caches);
		}

	}

	static class Prices {

		private final AtomicInteger reads = new AtomicInteger();

		@Cacheable("prices")
		public int price(String product) {
			return this.reads.incrementAndGet();
		}

		@CacheEvict("prices")
		public void change(String product) {
			this.reads.incrementAndGet();
		}

	}

	/** What a test needs of one application. */
	static class Shop {

		private final ConfigurableApplicationContext context;

		private final Cluster cluster;

		private final CacheManager manager;

		private final ClusterCaches caches;

		private final List<String> heard = new CopyOnWriteArrayList<>();

		private final Map<String, String> traces = new ConcurrentHashMap<>();

		Shop(ConfigurableApplicationContext context, Cluster cluster, CacheManager manager, ClusterCaches caches) {
			this.context = context;
			this.cluster = cluster;
			this.manager = manager;
			this.caches = caches;
		}

		void publish(Object event) {
			this.context.publishEvent(event);
		}

		void price(String product) {
			this.context.getBean(Prices.class).price(product);
		}

		boolean isCached(String cache, Object key) {
			return this.manager.getCache(cache).get(key) != null;
		}

		@EventListener
		@Order(0)
		void changed(PriceChanged event) {
			this.heard.add(event.product() + "=" + event.price());
		}

		@EventListener
		void changedElsewhere(ReceivedRemoteEvent<PriceChanged> event) {
			Observation current = this.context.getBean(ObservationRegistry.class).getCurrentObservation();
			this.traces.put(event.getPayload().product(),
					((MessageProcessObservationContext) current.getContext()).getCarrier().get("traceparent"));
			this.heard.add(event.getPayload().product() + " of " + event.getMember());
		}

		@EventListener
		void refreshed(RefreshScopeRefreshedEvent event) {
			this.heard.add("refreshed");
		}

	}

}
