package io.membership.bus.internal.cache;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.membership.bus.internal.TransactionManagerPostProcessor;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.TransactionTimedOutException;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Loads whose data is older than their miss, in {@code REPEATABLE READ} transactions. */
class StaleLoadTests {

	private static final Prices.Key KEY = Prices.key(0);

	private final Shops shops = new Shops(2, 1);

	private final Shops.Shop writer = this.shops.start(this.shops.world.member(1));

	private final DataSourceTransactionManager transactions = new DataSourceTransactionManager(this.shops.database);

	private final CaffeineCacheManager manager = new CaffeineCacheManager();

	private Shops.Shop shop;

	@AfterEach
	void close() {
		this.shops.close();
	}

	@ParameterizedTest
	@EnumSource
	@Verifies({ "caches-agree", "caches-loads" })
	void aValueFromASnapshotThatPrecedesAnEvictionIsDiscardedAtTheEnd(Load load) {
		this.manager.setAsyncCacheMode(load == Load.FUTURE || load == Load.SYNCHRONIZED_FUTURE);
		start(false);
		withSnapshot(() -> {
			raiseElsewhere();
			load.action.accept(this.shop);
			this.shop.price(1);
			assertThat(this.shop.price(0)).isZero();
		});
		assertThat(this.shop.has(1)).isTrue();
		assertThat(this.shop.price(0)).isOne();
	}

	@ParameterizedTest
	@CsvSource({ "REQUIRED,false", "REQUIRED,true", "NESTED,false", "SUPPORTS,false" })
	void aLoadIsDatedFromTheTransactionThatItJoins(Propagation propagation, boolean transactionAware) {
		start(transactionAware);
		withSnapshot(() -> {
			raiseElsewhere();
			run(Propagation.REQUIRES_NEW, Shops.NOTHING);
			run(propagation, () -> assertThat(this.shop.price(0)).isZero());
		});
		assertThat(this.shop.price(0)).isOne();
	}

	@Test
	void aSnapshotMissesTheChangeOfATransactionThatHasSuspendedIt() {
		start(false);
		withSnapshot(() -> {
			run(Propagation.REQUIRES_NEW, () -> this.shop.raise(0));
			assertThat(this.shop.price(0)).isZero();
		});
		assertThat(this.shop.price(0)).isOne();
	}

	@Test
	void aLoadAfterTheCommitIsSuspectUnlessTheChangeWasTheTransactionsOwn() {
		start(false);
		withSnapshot(() -> {
			raiseElsewhere();
			this.shop.raise(1);
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void afterCompletion(int status) {
					List.of(0, 1).forEach(StaleLoadTests.this.shop::price);
				}

			});
		});
		assertThat(List.of(this.shop.has(0), this.shop.has(1))).containsExactly(false, true);
	}

	@Test
	void aHitAndAnEvictionBeforeTheTransactionDiscardNothing() {
		start(false);
		this.writer.raise(1);
		this.shops.settle();
		withSnapshot(() -> {
			raiseElsewhere();
			CompletableFuture.runAsync(() -> this.shop.price(0)).join();
			assertThat(List.of(this.shop.price(0), this.shop.price(1))).containsOnly(1);
		});
		assertThat(List.of(this.shop.has(0), this.shop.has(1))).containsOnly(true);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aLongBatchOrRequestLoadsEachKeyOnceAfterAClear(boolean request) {
		start(false);
		AtomicInteger loads = new AtomicInteger();
		Runnable work = () -> {
			this.writer.cache().clear();
			this.shops.settle();
			IntStream.range(0, 200)
				.forEach((row) -> this.shop.prices().get(Prices.key(row % Prices.ITEMS), loads::incrementAndGet));
		};
		if (request) {
			inRequest(true, work);
		}
		else {
			withSnapshot(work);
		}
		assertThat(loads).hasValue(Prices.ITEMS);
		assertThat(Shops.caffeine(this.shop.cache()).asMap()).isEmpty();
	}

	@Test
	void moreSuspectsThanAreTrackedAreAllDiscarded() {
		start(false);
		inRequest(true, () -> {
			this.writer.cache().clear();
			this.shops.settle();
			IntStream.range(0, 10_010).forEach((key) -> this.shop.cache().putIfAbsent(key, 0));
		});
		assertThat(Shops.caffeine(this.shop.cache()).asMap()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aLoadIsDatedFromItsRequestOnlyUnderOpenInView(boolean openInView) {
		start(false);
		inRequest(openInView, () -> {
			raiseElsewhere();
			withSnapshot(() -> this.shop.price(0));
		});
		assertThat(this.shop.has(0)).isEqualTo(!openInView);
	}

	@Test
	void theOwnEvictionsOfARequestAreIgnoredButDoNotHideThoseOfOthers() {
		start(false);
		inRequest(true, () -> {
			raiseElsewhere();
			this.shop.cache().clear();
			this.shop.raise(0);
			this.shop.raise(1);
			withSnapshot(() -> this.shop.raise(2));
			this.shop.prices().raiseAndPut(Prices.key(3), Shops.NOTHING);
			CompletableFuture.runAsync(() -> this.shop.raise(4)).join();
			IntStream.range(0, 5).forEach(this.shop::price);
		});
		assertThat(IntStream.range(0, 5).filter(this.shop::has)).containsExactly(1, 2, 3);
	}

	@Test
	void aTransactionThatTimesOutBeforeItsCommitLeavesTheClock() {
		start(false);
		assertThatExceptionOfType(TransactionTimedOutException.class).isThrownBy(() -> withSnapshot(
				() -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

					@Override
					public void beforeCommit(boolean readOnly) {
						throw new TransactionTimedOutException("Expected by the test");
					}

				})));
		assertThatTheClockHasNoUnit();
	}

	@ParameterizedTest
	@ValueSource(strings = { "beforeBegin", "beforeCommit", "afterCommit", "beforeRollback", "afterRollback" })
	void aTransactionLeavesTheClockIfAListenerFails(String method) {
		this.transactions.addListener((TransactionExecutionListener) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { TransactionExecutionListener.class }, (proxy, called, arguments) -> {
					if (called.getName().equals(method)) {
						throw new TransactionSystemException("Expected by the test");
					}
					return null;
				}));
		start(false);
		assertThatExceptionOfType(TransactionSystemException.class).isThrownBy(() -> withSnapshot(() -> {
			raiseElsewhere();
			this.shop.price(0);
			Assert.state(!method.endsWith("Rollback"), "Rolls back");
		}));
		assertThat(this.shop.has(0)).isFalse();
		assertThatTheClockHasNoUnit();
	}

	@Test
	void aTransactionWhoseEndIsNotReportedEndsWithItsRequest() {
		start(false);
		inRequest(false, () -> {
			this.shop.caches().clock().beginTransaction("transaction");
			raiseElsewhere();
			this.shop.price(0);
			assertThat(this.shop.has(0)).isTrue();
		});
		assertThat(this.shop.has(0)).isFalse();
		assertThatTheClockHasNoUnit();
	}

	private void start(boolean transactionAware) {
		this.shop = this.shops
			.create(this.shops.world.member(2), "shop",
					transactionAware ? new TransactionAwareCacheManagerProxy(this.manager) : this.manager)
			.start();
		new TransactionManagerPostProcessor(this.shop.caches().clock())
			.postProcessBeforeInitialization(this.transactions, "transactionManager");
		this.shops.settle();
		// Lets the member decode keys of this type.
		this.shop.has(0);
	}

	private void assertThatTheClockHasNoUnit() {
		ThreadLocal<?> innermost = (ThreadLocal<?>) ReflectionTestUtils.getField(this.shop.caches().clock(),
				"innermost");
		assertThat(innermost.get()).isNull();
	}

	private void inRequest(boolean openInView, Runnable work) {
		CacheClock clock = this.shop.caches().clock();
		clock.beginDispatch(work, clock.now(), () -> openInView);
		work.run();
		clock.end(work);
	}

	private void withSnapshot(Runnable work) {
		run(Propagation.REQUIRED, () -> {
			this.shop.prices().stored(KEY);
			work.run();
		});
	}

	private void run(Propagation propagation, Runnable work) {
		TransactionTemplate template = new TransactionTemplate(this.transactions);
		template.setPropagationBehavior(propagation.value());
		template.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
		template.executeWithoutResult((status) -> work.run());
	}

	private void raiseElsewhere() {
		this.shops.concurrently(() -> {
			this.writer.raise(0);
			this.shops.settle();
		});
	}

	enum Load {

		CACHEABLE((shop) -> shop.price(0)),

		SYNCHRONIZED((shop) -> shop.prices().getOnce(KEY, Shops.NOTHING)),

		FUTURE((shop) -> shop.prices().getLater(KEY, CompletableFuture.completedFuture("open"))),

		SYNCHRONIZED_FUTURE((shop) -> shop.prices().getOnceLater(KEY, CompletableFuture.completedFuture("open"))),

		PUT_IF_ABSENT((shop) -> shop.cache().putIfAbsent(KEY, shop.prices().stored(KEY))),

		PUT((shop) -> shop.cache().put(KEY, shop.prices().stored(KEY)));

		private final Consumer<Shops.Shop> action;

		Load(Consumer<Shops.Shop> action) {
			this.action = action;
		}

	}

}
