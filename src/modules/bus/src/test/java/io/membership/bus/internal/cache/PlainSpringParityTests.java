package io.membership.bus.internal.cache;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

import javax.sql.DataSource;

import io.membership.bus.internal.TransactionManagerPostProcessor;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.interceptor.DefaultTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.DefaultTransactionDefinition;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Changes a price in every combination of transaction and cache operation, both on one
 * instance of plain Spring and in a cluster of two. Whenever plain Spring serves the
 * committed price, both members must serve it too.
 */
@Tag("ci")
class PlainSpringParityTests {

	private static final Prices.Key KEY = Prices.key(0);

	private static final String END = "at the end";

	private final Shops shops = new Shops(2, 1);

	private final DataSource database = this.shops.database;

	private final Prices table = new Prices(this.database);

	private final AnnotationConfigApplicationContext plainContext = new AnnotationConfigApplicationContext();

	@AfterEach
	void close() {
		this.plainContext.close();
		this.shops.close();
	}

	@ParameterizedTest
	@CsvSource({ "CACHE_FIRST,false", "CACHE_FIRST,true", "TRANSACTION_FIRST,false", "TRANSACTION_FIRST,true" })
	@Verifies("caches-transactions")
	void bothMembersServeTheCommittedPriceWheneverPlainSpringDoes(AdviceOrder order, boolean transactionAware) {
		Supplier<CacheManager> managers = () -> transactionAware
				? new TransactionAwareCacheManagerProxy(new CaffeineCacheManager()) : new CaffeineCacheManager();
		Deployment plain = startPlainSpring(managers.get(), order);
		Deployment cluster = startCluster(managers, order);
		List<String> faults = new ArrayList<>();
		int staleInPlainSpring = 0;
		for (Combination combination : combinations()) {
			Map<String, Boolean> expected = plain.play(combination);
			Map<String, Boolean> actual = cluster.play(combination);
			expected.forEach((moment, fresh) -> {
				boolean promised = moment.equals(END) && combination.evictsAfterTheWrite(order);
				if ((fresh || promised) && !actual.get(moment)) {
					faults.add(combination + " " + moment);
				}
			});
			staleInPlainSpring += expected.get(END) ? 0 : 1;
		}
		assertThat(faults).as("%d stale prices", faults.size()).isEmpty();
		assertThat(staleInPlainSpring).as("combinations in which the reader or the outcome defeats plain Spring")
			.isBetween(1, combinations().size() / 2);
	}

	private static List<Combination> combinations() {
		List<Combination> all = new ArrayList<>();
		for (Propagation propagation : Propagation.values()) {
			for (Caller caller : Caller.values()) {
				for (Operation operation : Operation.values()) {
					for (Reader reader : Reader.values()) {
						all.add(new Combination(propagation, caller, operation, reader));
					}
				}
			}
		}
		// Spring rejects these calls
		all.removeIf((each) -> each
			.propagation() == ((each.caller() == Caller.NO_TRANSACTION) ? Propagation.MANDATORY : Propagation.NEVER));
		return all;
	}

	private Deployment startPlainSpring(CacheManager manager, AdviceOrder order) {
		this.plainContext.registerBean(CacheManager.class, () -> manager);
		this.plainContext.registerBean(Prices.class, () -> new Prices(this.database));
		this.plainContext.register(Shops.Caching.class, Writer.class);
		this.plainContext.refresh();
		return new Deployment(List.of(new Instance(manager, this.plainContext.getBean(Prices.class))),
				this.plainContext.getBean(Writer.class), new DataSourceTransactionManager(this.database), order);
	}

	private Deployment startCluster(Supplier<CacheManager> managers, AdviceOrder order) {
		Shops.Shop one = this.shops.create(this.shops.world.member(1), "shop", managers.get(), Writer.class).start();
		Shops.Shop two = this.shops.create(this.shops.world.member(2), "shop", managers.get()).start();
		this.shops.settle();
		DataSourceTransactionManager transactions = new DataSourceTransactionManager(this.database);
		new TransactionManagerPostProcessor(one.caches().clock()).postProcessBeforeInitialization(transactions,
				"transactionManager");
		return new Deployment(
				List.of(new Instance(one.manager(), one.prices()), new Instance(two.manager(), two.prices())),
				one.context().getBean(Writer.class), transactions, order);
	}

	/** The instances of an application. The first one changes the price. */
	private final class Deployment {

		private final Shops shops = PlainSpringParityTests.this.shops;

		private final Prices table = PlainSpringParityTests.this.table;

		private final DefaultTransactionAttribute attribute = new DefaultTransactionAttribute();

		private final List<Instance> instances;

		private final Writer writer;

		private final DataSourceTransactionManager transactions;

		private Deployment(List<Instance> instances, Writer writer, DataSourceTransactionManager transactions,
				AdviceOrder order) {
			this.instances = instances;
			this.writer = writer;
			this.transactions = transactions;
			// acts as @Transactional on each method of the writer, with any propagation
			NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor(
					new TransactionInterceptor((TransactionManager) transactions, (method, type) -> this.attribute));
			advisor.setMappedName("write*");
			Advised proxy = (Advised) writer;
			proxy.addAdvisor((order == AdviceOrder.TRANSACTION_FIRST) ? 0 : proxy.getAdvisorCount(), advisor);
		}

		/** Returns whether all instances had the committed price at each moment. */
		private Map<String, Boolean> play(Combination combination) {
			this.instances.forEach((instance) -> Shops.caffeine(instance.cache()).invalidateAll());
			read();
			Map<String, Boolean> fresh = new LinkedHashMap<>();
			Caller caller = combination.caller();
			if (caller == Caller.NO_TRANSACTION) {
				write(combination);
			}
			else {
				TransactionStatus transaction = this.transactions.getTransaction(new DefaultTransactionDefinition());
				Object savepoint = (caller == Caller.ROLLS_BACK_TO_SAVEPOINT) ? transaction.createSavepoint() : null;
				write(combination);
				fresh.put("after the call", isFresh());
				readIf(combination, Reader.BEFORE_THE_CALLER_ENDS);
				if (savepoint != null) {
					transaction.rollbackToSavepoint(savepoint);
				}
				fresh.put("before the caller ends", isFresh());
				end(transaction, caller);
			}
			fresh.put(END, isFresh());
			return fresh;
		}

		private void write(Combination combination) {
			this.attribute.setPropagationBehavior(combination.propagation().value());
			IntSupplier update = () -> {
				readIf(combination, Reader.BEFORE_THE_WRITE);
				this.table.raise(KEY);
				readIf(combination, Reader.AFTER_THE_WRITE);
				return this.table.stored(KEY);
			};
			Cache cache = this.instances.get(0).cache();
			switch (combination.operation()) {
				case EVICT -> this.writer.writeAndEvict(KEY, update);
				case EVICT_ALL -> this.writer.writeAndClear(update);
				case EVICT_BEFORE_INVOCATION -> this.writer.writeAfterEvicting(KEY, update);
				case PUT -> this.writer.writeAndPut(KEY, update);
				case PROGRAMMATIC_EVICT -> this.writer.write(() -> {
					update.getAsInt();
					cache.evict(KEY);
				});
				case PROGRAMMATIC_PUT -> this.writer.write(() -> cache.put(KEY, update.getAsInt()));
			}
		}

		private void end(TransactionStatus transaction, Caller caller) {
			if (caller == Caller.COMMITS_BUT_REPORTS_A_ROLLBACK) {
				try {
					DataSourceUtils.getConnection(PlainSpringParityTests.this.database).commit();
				}
				catch (SQLException ex) {
					throw new AssertionError(ex);
				}
			}
			if (caller == Caller.ROLLS_BACK || caller == Caller.COMMITS_BUT_REPORTS_A_ROLLBACK) {
				transaction.setRollbackOnly();
			}
			this.transactions.commit(transaction);
		}

		private void readIf(Combination combination, Reader moment) {
			if (combination.reader() == moment) {
				read();
			}
		}

		private void read() {
			deliverAndThen(() -> this.instances.forEach((instance) -> instance.prices().get(KEY, Shops.NOTHING)));
		}

		/** Looks into the caches without filling them. */
		private boolean isFresh() {
			List<Integer> prices = new ArrayList<>();
			deliverAndThen(() -> {
				prices.add(this.table.stored(KEY));
				this.instances
					.forEach((instance) -> Shops.caffeine(instance.cache()).asMap().values().forEach((price) -> {
						prices.add((Integer) price);
					}));
			});
			return Set.copyOf(prices).size() == 1;
		}

		private void deliverAndThen(Runnable work) {
			this.shops.concurrently(() -> {
				this.shops.world.advance(Duration.ofMillis(100));
				work.run();
			});
		}

	}

	private record Instance(CacheManager manager, Prices prices) {

		Cache cache() {
			return this.manager.getCache("prices");
		}

	}

	private record Combination(Propagation propagation, Caller caller, Operation operation, Reader reader) {

		/**
		 * Returns whether an eviction follows the write, at the latest when a transaction
		 * ends. The cluster is then right at the end, even where plain Spring is not.
		 */
		boolean evictsAfterTheWrite(AdviceOrder order) {
			if (this.operation != Operation.EVICT_BEFORE_INVOCATION) {
				return true;
			}
			boolean callerHasTransaction = this.caller != Caller.NO_TRANSACTION;
			return (order == AdviceOrder.CACHE_FIRST) ? callerHasTransaction : switch (this.propagation) {
				case REQUIRED, REQUIRES_NEW, NESTED, MANDATORY -> true;
				case SUPPORTS -> callerHasTransaction;
				case NOT_SUPPORTED, NEVER -> false;
			};
		}

	}

	/** Which advice is the outer one. By default, it is the caching advice. */
	enum AdviceOrder {

		CACHE_FIRST, TRANSACTION_FIRST

	}

	private enum Caller {

		NO_TRANSACTION, COMMITS, ROLLS_BACK, ROLLS_BACK_TO_SAVEPOINT,

		/** As JPA does if the connection breaks before the database has answered. */
		COMMITS_BUT_REPORTS_A_ROLLBACK

	}

	private enum Operation {

		EVICT, EVICT_ALL, EVICT_BEFORE_INVOCATION, PUT, PROGRAMMATIC_EVICT, PROGRAMMATIC_PUT

	}

	/** When another request reads the price on every instance. */
	private enum Reader {

		NONE, BEFORE_THE_WRITE, AFTER_THE_WRITE, BEFORE_THE_CALLER_ENDS

	}

	static class Writer {

		@CacheEvict(cacheNames = "prices", key = "#p0")
		public void writeAndEvict(Prices.Key key, IntSupplier update) {
			update.getAsInt();
		}

		@CacheEvict(cacheNames = "prices", allEntries = true)
		public void writeAndClear(IntSupplier update) {
			update.getAsInt();
		}

		@CacheEvict(cacheNames = "prices", key = "#p0", beforeInvocation = true)
		public void writeAfterEvicting(Prices.Key key, IntSupplier update) {
			update.getAsInt();
		}

		@CachePut(cacheNames = "prices", key = "#p0")
		public int writeAndPut(Prices.Key key, IntSupplier update) {
			return update.getAsInt();
		}

		public void write(Runnable work) {
			work.run();
		}

	}

}
