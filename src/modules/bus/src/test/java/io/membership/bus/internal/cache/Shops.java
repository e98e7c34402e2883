package io.membership.bus.internal.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.membership.bus.internal.AfterCommit;
import io.membership.bus.internal.RemoteEventTypes;
import io.membership.bus.internal.RemoteEvents;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.JacksonPayloadCodec;
import io.membership.spring.internal.spi.MessageObserver;
import io.membership.spring.internal.spi.PayloadConverter;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** Applications with Caffeine and a shared H2 database, in a simulated cluster. */
final class Shops implements AutoCloseable {

	static final Runnable NOTHING = () -> {
	};

	final SimulatedCluster world;

	final DataSource database = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID());

	/** The database exists while it has a connection. */
	private final SingleConnectionDataSource keepAlive = new SingleConnectionDataSource(
			((DriverManagerDataSource) this.database).getUrl(), true);

	private final DataSourceTransactionManager transactions = new DataSourceTransactionManager(this.database);

	private final List<AnnotationConfigApplicationContext> contexts = new ArrayList<>();

	Shops(int members, long seed) {
		this(SimulatedCluster.of(members).seed(seed).start());
	}

	Shops(SimulatedCluster world) {
		this.world = world;
		Prices.createTable(this.keepAlive);
	}

	Shop start(SimulatedMember member) {
		return create(member, "shop", new CaffeineCacheManager()).start();
	}

	Shop create(SimulatedMember member, String scope, CacheManager manager, Class<?>... components) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		RemoteEvents events = new RemoteEvents(context, member.cluster(), MessageObserver.NONE,
				new RemoteEventTypes(getClass().getClassLoader(), List.of(getClass().getPackageName())),
				new PayloadConverter(new JacksonPayloadCodec()));
		DefaultClusterCaches caches = new DefaultClusterCaches(scope, Set.of("prices"), events::sendEviction,
				AfterCommit::updateCacheAtTheEnd, new CacheClock());
		context.addApplicationListener(events);
		context.addApplicationListener(caches);
		context.registerBean(CacheManagerPostProcessor.class, () -> new CacheManagerPostProcessor(() -> caches));
		context.registerBean(CacheManager.class, () -> manager);
		context.registerBean(Prices.class, () -> new Prices(this.database));
		context.register(Caching.class);
		Stream.of(components).forEach(context::register);
		context.refresh();
		this.contexts.add(context);
		return new Shop(member, events, caches, context.getBean(CacheManager.class), context.getBean(Prices.class),
				context);
	}

	void inTransaction(boolean commit, Runnable work) {
		new TransactionTemplate(this.transactions).executeWithoutResult((status) -> {
			work.run();
			if (!commit) {
				status.setRollbackOnly();
			}
		});
	}

	/** Suspends the current transaction, so that the work acts like another thread. */
	void concurrently(Runnable work) {
		TransactionTemplate template = new TransactionTemplate(this.transactions);
		template.setPropagationBehavior(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
		this.transactions
			.setTransactionSynchronization(DataSourceTransactionManager.SYNCHRONIZATION_ON_ACTUAL_TRANSACTION);
		template.executeWithoutResult((status) -> work.run());
	}

	@SuppressWarnings("unchecked")
	static com.github.benmanes.caffeine.cache.Cache<Object, Object> caffeine(Cache cache) {
		return (com.github.benmanes.caffeine.cache.Cache<Object, Object>) cache.getNativeCache();
	}

	void settle() {
		this.world.advance(Duration.ofSeconds(2));
	}

	@Override
	public void close() {
		// a context that still holds events would wait for them in real time
		settle();
		this.contexts.forEach(AnnotationConfigApplicationContext::close);
		this.keepAlive.destroy();
	}

	record Shop(SimulatedMember member, RemoteEvents events, DefaultClusterCaches caches, CacheManager manager,
			Prices prices, ApplicationContext context) {

		Shop start() {
			this.events.start();
			new MissedEvictionDetector(this.member.cluster(), this.caches).start();
			return this;
		}

		Cache cache() {
			return this.manager.getCache("prices");
		}

		int price(int item) {
			return this.prices.get(Prices.key(item), NOTHING);
		}

		void raise(int item) {
			this.prices.raise(Prices.key(item));
		}

		boolean has(int item) {
			return cache().get(Prices.key(item)) != null;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableCaching
	static class Caching {

	}

}
