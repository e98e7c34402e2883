package io.membership.bus.internal.cache;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.cache.Cache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Random sequences of all {@link Cache} methods on two members. The model is a map of the
 * current values: a cache may lack an entry, but never has another value.
 */
class CacheModelTests {

	private static final int KEYS = 3;

	private final Shops shops = new Shops(2, 1);

	private final Map<Integer, Integer> model = new HashMap<>(Map.of(0, 0, 1, 0, 2, 0));

	private int version;

	@AfterEach
	void close() {
		this.shops.close();
	}

	@ParameterizedTest
	@CsvSource({ "1, false", "2, false", "3, true", "4, true" })
	@Verifies("caches-updates")
	void noMemberKeepsAnOlderValue(long seed, boolean transactionAware) {
		Random random = new Random(seed);
		List<Shops.Shop> members = List.of(start(1, transactionAware), start(2, transactionAware));
		List<Cache> kept = members.stream().map(Shops.Shop::cache).toList();
		this.shops.settle();
		for (int step = 0; step < 600; step++) {
			int member = random.nextInt(2);
			Cache cache = random.nextBoolean() ? kept.get(member) : members.get(member).cache();
			Runnable calls = () -> random.ints(1 + random.nextInt(3), 0, KEYS)
				.forEach((key) -> call(cache, key, random));
			Map<Integer, Integer> before = Map.copyOf(this.model);
			switch (random.nextInt(4)) {
				case 0 -> this.shops.inTransaction(true, calls);
				case 1 -> {
					this.shops.inTransaction(false, calls);
					this.model.putAll(before);
				}
				default -> calls.run();
			}
			this.shops.world.advance(Duration.ofMillis(300));
			for (Cache each : kept) {
				assertThat(contents(each)).as("step %d", step)
					.allSatisfy((key, value) -> assertThat(value).isEqualTo(this.model.get(key)));
			}
		}
	}

	private void call(Cache cache, int key, Random random) {
		if (random.nextInt(3) == 0) {
			this.model.put(key, ++this.version);
			write(cache, key, random);
		}
		else {
			read(cache, key, random);
		}
	}

	private void read(Cache cache, int key, Random random) {
		Object cached = contents(cache).get(key);
		Object current = this.model.get(key);
		Object loaded = (cached != null) ? cached : current;
		switch (random.nextInt(6)) {
			case 0 -> assertThat(unwrap(cache.get(key))).isEqualTo(cached);
			case 1 -> assertThat(cache.get(key, Integer.class)).isEqualTo(cached);
			case 2 -> assertThat(unwrap(cache.retrieve(key))).isEqualTo(cached);
			case 3 -> assertThat(unwrap(cache.putIfAbsent(key, current))).isEqualTo(cached);
			case 4 -> assertThat(cache.get(key, () -> current)).isEqualTo(loaded).isEqualTo(contents(cache).get(key));
			default -> assertThat(cache.retrieve(key, () -> CompletableFuture.completedFuture(current)).join())
				.isEqualTo(loaded)
				.isEqualTo(contents(cache).get(key));
		}
	}

	private void write(Cache cache, int key, Random random) {
		Map<Integer, Object> before = contents(cache);
		switch (random.nextInt(10)) {
			case 0 -> cache.evict(key);
			case 1 -> cache.clear();
			case 2 -> {
				assertThat(cache.evictIfPresent(key)).isEqualTo(before.containsKey(key));
				assertThat(contents(cache)).doesNotContainKey(key);
			}
			case 3 -> {
				assertThat(cache.invalidate()).isEqualTo(!before.isEmpty());
				assertThat(contents(cache)).isEmpty();
			}
			default -> cache.put(key, this.version);
		}
	}

	private Shops.Shop start(int member, boolean transactionAware) {
		CaffeineCacheManager manager = new CaffeineCacheManager();
		manager.setAsyncCacheMode(true);
		return this.shops
			.create(this.shops.world.member(member), "shop",
					transactionAware ? new TransactionAwareCacheManagerProxy(manager) : manager)
			.start();
	}

	private static Map<Integer, Object> contents(Cache cache) {
		Map<Integer, Object> contents = new HashMap<>();
		Shops.caffeine(cache).asMap().forEach((key, value) -> contents.put((Integer) key, value));
		return contents;
	}

	private static Object unwrap(Object result) {
		Object found = (result instanceof CompletableFuture<?> future) ? future.join() : result;
		return (found instanceof Cache.ValueWrapper wrapper) ? wrapper.get() : found;
	}

}
