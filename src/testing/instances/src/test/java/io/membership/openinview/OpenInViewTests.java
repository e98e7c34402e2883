package io.membership.openinview;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.membership.testing.TestApplications;
import jakarta.persistence.EntityManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.support.OpenEntityManagerInViewFilter;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** A persistence context returns an entity as it was when it first loaded it. */
@Tag("ci")
class OpenInViewTests {

	private static final int PRODUCTS = 20;

	@RegisterExtension
	final TestApplications applications = TestApplications.of(Shop.class)
		.withWebServer()
		.withProperties("membership.remote-events.caches=prices", "spring.cache.type=simple",
				"spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID(), "spring.jpa.hibernate.ddl-auto=update",
				"spring.flyway.enabled=false", "spring.liquibase.enabled=false");

	private ConfigurableApplicationContext reader;

	private ConfigurableApplicationContext writer;

	@Test
	void withSpringBootsDefault() throws Exception {
		startCluster();
		assertThatEarlierEntitiesAreNotKept();

		this.reader.getBean(Pages.class).rendering = () -> prices().find(2);
		request("/async", () -> readAndRaiseElsewhere(2));
		assertThat(prices().find(2)).as("loaded in an asynchronous dispatch").isOne();

		request("/sync", () -> {
			prices().raise(3);
			prices().find(3);
		});
		assertThat(cached()).as("loaded after the request's own eviction").containsEntry(3, 1);
	}

	@Test
	@Tag("slow")
	void withSpringsFilter() throws Exception {
		startCluster("shop.filter=true");
		assertThatEarlierEntitiesAreNotKept();
	}

	@Test
	@Tag("slow")
	void withoutOpenInViewOnlyATransactionKeepsEntities() throws Exception {
		startCluster("spring.jpa.open-in-view=false");
		request("/sync", () -> {
			readAndRaiseElsewhere(0);
			prices().find(0);
			readAndRaiseElsewhere(1);
			inTransaction(() -> prices().find(1));
			inTransaction(() -> {
				readAndRaiseElsewhere(2);
				assertThat(prices().find(2)).isZero();
			});
		});
		assertThat(cached()).isEqualTo(Map.of(0, 1, 1, 1));
	}

	@Test
	@Tag("slow")
	void batchesAndRequestsMissAsRarelyAsOnOneInstanceOfPlainSpring() throws Exception {
		this.reader = this.applications.run("membership.enabled=false");
		this.writer = this.reader;
		insertProducts();
		List<Integer> plain = countLoads();
		this.applications.closeAll();
		startCluster();
		assertThat(countLoads()).isEqualTo(plain).containsExactly(PRODUCTS, PRODUCTS, PRODUCTS + 9);
	}

	/** Counts the loads of a batch, of one long request, and of many short ones. */
	private List<Integer> countLoads() throws Exception {
		Runnable export = () -> {
			elsewhere(-1, () -> cacheOf(this.writer).clear());
			IntStream.range(0, 2000).forEach((row) -> prices().find(row % PRODUCTS));
		};
		inTransaction(export);
		int batch = prices().takeLoads();
		request("/sync", export);
		int streaming = prices().takeLoads();
		elsewhere(-1, () -> cacheOf(this.writer).clear());
		for (int i = 0; i < 100; i++) {
			int id = i % PRODUCTS;
			if (i % 10 == 0 && i > 0) {
				raiseElsewhere(0);
			}
			request("/sync", () -> List.of(0, id).forEach(prices()::find));
		}
		return List.of(batch, streaming, prices().takeLoads());
	}

	private void assertThatEarlierEntitiesAreNotKept() throws Exception {
		request("/sync", () -> {
			readAndRaiseElsewhere(0);
			assertThat(prices().find(0)).isZero();
			prices().find(10);
		});
		request("/sync", () -> {
			readAndRaiseElsewhere(1);
			inTransaction(() -> assertThat(prices().find(1)).isZero());
		});
		assertThat(cached()).containsOnlyKeys(10);
		assertThat(List.of(prices().find(0), prices().find(1))).containsOnly(1);
	}

	private void startCluster(String... properties) {
		this.reader = this.applications.start("reader", properties);
		// Wait for the clear that follows the join, and for a first eviction.
		elsewhere(-1, () -> this.writer = this.applications.start("writer"));
		insertProducts();
		raiseElsewhere(PRODUCTS);
	}

	private void insertProducts() {
		JdbcTemplate jdbc = this.writer.getBean(JdbcTemplate.class);
		IntStream.range(0, PRODUCTS).forEach((id) -> jdbc.update("merge into product (id, cents) values (?, 0)", id));
	}

	private void readAndRaiseElsewhere(int id) {
		this.reader.getBean(EntityManager.class).find(Product.class, id);
		raiseElsewhere(id);
	}

	private void raiseElsewhere(int id) {
		elsewhere(id, () -> this.writer.getBean(Prices.class).raise(id));
	}

	/** Makes a change on another thread, and waits until the reader has evicted a key. */
	private void elsewhere(int key, Runnable change) {
		cached().put(key, -1);
		CompletableFuture.runAsync(change, (task) -> Thread.ofPlatform().start(task)).join();
		eventually(() -> assertThat(cached()).doesNotContainKey(key));
	}

	private void inTransaction(Runnable work) {
		this.reader.getBean(TransactionTemplate.class).executeWithoutResult((status) -> work.run());
	}

	/** The response has no declared length, so it ends after the last filter. */
	private void request(String path, Runnable work) throws Exception {
		this.reader.getBean(Pages.class).handling = work;
		URI uri = URI.create("http://127.0.0.1:" + TestApplications.httpPort(this.reader) + path);
		try (HttpClient client = HttpClient.newHttpClient()) {
			assertThat(client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.discarding()).statusCode())
				.isEqualTo(200);
		}
	}

	private Prices prices() {
		return this.reader.getBean(Prices.class);
	}

	@SuppressWarnings("unchecked")
	private Map<Integer, Integer> cached() {
		return (Map<Integer, Integer>) cacheOf(this.reader).getNativeCache();
	}

	private static Cache cacheOf(ConfigurableApplicationContext context) {
		return context.getBean(CacheManager.class).getCache("prices");
	}

	static class Prices {

		private final AtomicInteger loads = new AtomicInteger();

		private final EntityManager entities;

		Prices(EntityManager entities) {
			this.entities = entities;
		}

		@Cacheable("prices")
		public int find(int id) {
			this.loads.incrementAndGet();
			return this.entities.find(Product.class, id).cents;
		}

		@Transactional
		@CacheEvict("prices")
		public void raise(int id) {
			if (this.entities.find(Product.class, id) instanceof Product product) {
				product.cents++;
			}
		}

		public int takeLoads() {
			return this.loads.getAndSet(0);
		}

	}

	@RestController
	static class Pages {

		private volatile Runnable handling;

		private volatile Runnable rendering;

		@GetMapping("/sync")
		void sync() {
			this.handling.run();
		}

		@GetMapping("/async")
		Callable<Page> async() {
			this.handling.run();
			return () -> new Page(this.rendering);
		}

	}

	/** Does its work while it is being serialized. */
	public static class Page {

		private final Runnable work;

		Page(Runnable work) {
			this.work = work;
		}

		public String getText() {
			this.work.run();
			return "done";
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableCaching
	@Import({ Prices.class, Pages.class })
	static class Shop {

		@Bean
		@ConditionalOnProperty("shop.filter")
		OpenEntityManagerInViewFilter openEntityManagerInViewFilter() {
			return new OpenEntityManagerInViewFilter();
		}

	}

}
