package io.membership.bus.internal.cache;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import io.membership.cluster.Cluster;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.spi.TransportFactory;
import io.membership.testing.PostgresServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.support.TransactionTemplate;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** Spring Boot applications with Caffeine and PostgreSQL, on real threads and sockets. */
@Tag("slow")
class PostgresCacheTests {

	private static final int MEMBERS = 3;

	private static final int THREADS = 6;

	private final NettyTransportFactory sockets = new NettyTransportFactory();

	private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);

	private final AtomicReferenceArray<ConfigurableApplicationContext> shops = new AtomicReferenceArray<>(MEMBERS);

	private final PostgresServer postgres = new PostgresServer();

	private final List<SingleConnectionDataSource> connections = Collections.synchronizedList(new ArrayList<>());

	private final ThreadLocal<DataSource> connection = ThreadLocal.withInitial(() -> {
		SingleConnectionDataSource opened = new SingleConnectionDataSource(this.postgres.jdbcUrl(), true);
		this.connections.add(opened);
		return opened;
	});

	private final DataSource database = new DelegatingDataSource() {

		@Override
		public DataSource getTargetDataSource() {
			return PostgresCacheTests.this.connection.get();
		}

	};

	private final TransactionTemplate transactions = new TransactionTemplate(
			new DataSourceTransactionManager(this.database));

	private volatile InetSocketAddress isolated;

	private int started;

	@AfterEach
	void stop() {
		this.threads.shutdownNow();
		IntStream.range(0, MEMBERS)
			.mapToObj(this.shops::get)
			.filter((shop) -> shop != null)
			.forEach(ConfigurableApplicationContext::close);
		this.connections.forEach(SingleConnectionDataSource::destroy);
		this.sockets.close();
		this.postgres.close();
	}

	@Test
	void everyCacheAgreesWithPostgresAfterConcurrentWritesRestartsAndPartitions() throws Exception {
		Prices.createTable(this.database);
		IntStream.range(0, MEMBERS).forEach(this::start);
		awaitMembers(0, MEMBERS);
		for (int victim = 0; victim < MEMBERS; victim++) {
			int other = (victim + 1) % MEMBERS;
			for (int burst = 0; burst < 20; burst++) {
				work();
				compare();
			}
			this.isolated = address(victim);
			work();
			awaitMembers(other, MEMBERS - 1);
			work();
			this.isolated = null;
			awaitMembers(victim, MEMBERS);
			compare();

			// a crash with evictions that no other member has received
			this.isolated = address(victim);
			work();
			cluster(victim).close();
			this.shops.get(victim).close();
			start(victim);
			this.isolated = null;
			awaitMembers(victim, MEMBERS);
			compare();

			this.shops.get(victim).close();
			start(victim);
			work();
			compare();
		}
	}

	private void work() throws Exception {
		List<Future<?>> running = new ArrayList<>();
		for (int thread = 0; thread < THREADS; thread++) {
			running.add(this.threads.submit(() -> IntStream.range(0, 40).forEach((step) -> act())));
		}
		for (Future<?> thread : running) {
			thread.get();
		}
	}

	private void act() {
		Random random = ThreadLocalRandom.current();
		Prices prices = this.shops.get(random.nextInt(MEMBERS)).getBean(Prices.class);
		Prices.Key key = Prices.key(random.nextInt(Prices.ITEMS));
		// a round trip to the database, during which other threads can overtake this one
		Runnable delay = () -> prices.stored(key);
		switch (random.nextInt(10)) {
			case 0, 1 -> this.transactions.executeWithoutResult((status) -> {
				if (random.nextBoolean()) {
					prices.raise(key);
				}
				else {
					prices.raiseAndPut(key, delay);
				}
				prices.get(key, delay);
				if (random.nextInt(4) == 0) {
					status.setRollbackOnly();
				}
			});
			case 2 -> prices.raiseAndPut(key, delay);
			case 3 -> prices.raise(key);
			case 4, 5 -> prices.getOnce(key, delay);
			default -> prices.get(key, delay);
		}
	}

	private void compare() {
		await("the caches").pollInSameThread().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
			for (int shop = 0; shop < MEMBERS; shop++) {
				Prices prices = this.shops.get(shop).getBean(Prices.class);
				for (int item = 0; item < Prices.ITEMS; item++) {
					assertThat(prices.get(Prices.key(item), Shops.NOTHING)).isEqualTo(prices.stored(Prices.key(item)));
				}
			}
		});
	}

	private void start(int index) {
		int seed = (this.started < MEMBERS) ? 0 : (index + 1) % MEMBERS;
		String join = (this.started > 0) ? "127.0.0.1:" + address(seed).getPort() : "";
		this.shops.set(index,
				new SpringApplicationBuilder(ListedCacheAutoConfigurationTests.Application.class)
					.web(WebApplicationType.NONE)
					.initializers((GenericApplicationContext context) -> {
						context.registerBean(Prices.class, () -> new Prices(this.database));
						context.registerBean(TransportFactory.class, () -> this::bind);
					})
					.run("--membership.node-name=shop-" + this.started++, "--membership.bind-address=127.0.0.1",
							"--membership.bind-port=0", "--membership.profile=local", "--spring.main.banner-mode=off",
							"--membership.remote-events.caches=prices", "--membership.join=" + join));
	}

	/** Binds a transport that sends nothing to or from the isolated member. */
	private Transport bind(TransportOptions options) throws IOException {
		Transport real = this.sockets.bind(options);
		return proxy(Transport.class, (proxy, method, arguments) -> {
			InetSocketAddress cut = this.isolated;
			if (arguments != null && arguments[0] instanceof InetSocketAddress to
					&& to.equals(cut) != real.boundAddress().equals(cut)) {
				if (arguments[arguments.length - 1] instanceof Transport.ExchangeCallback callback) {
					real.runtime().execute(() -> callback.failed(new NoRouteToHostException("partition")));
				}
				return null;
			}
			return method.invoke(real, arguments);
		});
	}

	private void awaitMembers(int index, int count) {
		await(count + " members")
			.until(() -> cluster(index).allMembers().stream().filter((member) -> member.isPresent()).count() == count);
	}

	private Cluster cluster(int index) {
		return this.shops.get(index).getBean(Cluster.class);
	}

	private InetSocketAddress address(int index) {
		return cluster(index).memberlist().localMember().address();
	}

	private static <T> T proxy(Class<T> type, InvocationHandler handler) {
		return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, handler));
	}

}
