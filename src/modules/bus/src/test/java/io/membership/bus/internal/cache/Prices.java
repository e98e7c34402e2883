package io.membership.bus.internal.cache;

import java.time.DayOfWeek;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.jdbc.core.JdbcTemplate;

/** Caches the rows of a table. The callbacks let a test act in the middle of a call. */
class Prices {

	static final int ITEMS = 8;

	private final JdbcTemplate jdbc;

	Prices(DataSource database) {
		this.jdbc = new JdbcTemplate(database);
	}

	static void createTable(DataSource database) {
		JdbcTemplate jdbc = new JdbcTemplate(database);
		jdbc.execute("create table price (item int primary key, cents int)");
		IntStream.range(0, ITEMS).forEach((item) -> jdbc.update("insert into price values (?, 0)", item));
	}

	static Key key(int item) {
		return new Key(item, DayOfWeek.MONDAY);
	}

	public int stored(Key key) {
		return this.jdbc.queryForObject("select cents from price where item = ?", Integer.class, key.item());
	}

	@Cacheable(cacheNames = "prices", key = "#p0")
	public int get(Key key, Runnable afterRead) {
		int cents = stored(key);
		afterRead.run();
		return cents;
	}

	@Cacheable(cacheNames = "prices", key = "#p0", sync = true)
	public int getOnce(Key key, Runnable afterRead) {
		return get(key, afterRead);
	}

	@Cacheable(cacheNames = "prices", key = "#p0")
	public CompletableFuture<Integer> getLater(Key key, CompletableFuture<?> gate) {
		int cents = stored(key);
		return gate.thenApply((open) -> cents);
	}

	@Cacheable(cacheNames = "prices", key = "#p0", sync = true)
	public CompletableFuture<Integer> getOnceLater(Key key, CompletableFuture<?> gate) {
		return getLater(key, gate);
	}

	@CacheEvict(cacheNames = "prices", key = "#p0")
	public void raise(Key key) {
		this.jdbc.update("update price set cents = cents + 1 where item = ?", key.item());
	}

	@CacheEvict(cacheNames = "prices", allEntries = true)
	public void raiseAll() {
		this.jdbc.update("update price set cents = cents + 1");
	}

	@CachePut(cacheNames = "prices", key = "#p0")
	public int raiseAndPut(Key key, Runnable afterWrite) {
		raise(key);
		return get(key, afterWrite);
	}

	record Key(int item, DayOfWeek day) {
	}

}
