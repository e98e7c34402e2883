package io.membership.bus.internal.cache;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;

/** Evictions in transactions, with and without Spring's transaction-aware decorator. */
@Tag("ci")
class TransactionalEvictionTests {

	private final Shops shops = new Shops(2, 1);

	private final Shops.Shop receiver = this.shops.start(this.shops.world.members().get(1));

	@AfterEach
	void close() {
		this.shops.close();
	}

	@Test
	void aDecoratorAroundTheBeanDefersTheEvictionUntilTheCommit() {
		Runnable evict = start(Decorator.OUTSIDE);
		this.shops.inTransaction(false, evict);
		assertThat(isStillCached()).isTrue();
		this.shops.inTransaction(true, () -> {
			evict.run();
			assertThat(isStillCached()).isTrue();
		});
		assertThat(isStillCached()).isFalse();
	}

	@ParameterizedTest
	@EnumSource(names = { "NONE", "INSIDE" })
	void anEvictionFromAfterCommitReachesTheOtherMembers(Decorator decorator) {
		Runnable evict = start(decorator);
		this.shops.inTransaction(true,
				() -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

					@Override
					public void afterCommit() {
						evict.run();
					}

				}));
		assertThat(isStillCached()).isFalse();
	}

	@ParameterizedTest
	@EnumSource(names = { "NONE", "INSIDE" })
	void everyAnnotationKeepsBothMembersFreshInEveryPhase(Decorator decorator) {
		CacheManager bean = new CaffeineCacheManager();
		Shops.Shop sender = this.shops
			.create(this.shops.world.members().get(0), "shop",
					(decorator == Decorator.INSIDE) ? new TransactionAwareCacheManagerProxy(bean) : bean)
			.start();
		List<Runnable> writes = List.of(() -> sender.raise(0), sender.prices()::raiseAll,
				() -> sender.prices().raiseAndPut(Prices.key(0), Shops.NOTHING));
		for (Runnable write : writes) {
			for (Phase phase : Phase.values()) {
				for (boolean commit : List.of(true, false)) {
					sender.price(0);
					this.receiver.price(0);
					this.shops.inTransaction(commit, () -> {
						TransactionSynchronizationManager.registerSynchronization(new Callback(phase, write));
						sender.price(0);
					});
					this.shops.settle();
					assertThat(List.of(sender.price(0), this.receiver.price(0)))
						.as("write %d in %s, commit %s", writes.indexOf(write), phase, commit)
						.containsOnly(sender.prices().stored(Prices.key(0)));
				}
			}
		}
	}

	/** Starts the sender, fills the receiver's cache, and returns the eviction. */
	private Runnable start(Decorator decorator) {
		CacheManager bean = new CaffeineCacheManager();
		if (decorator == Decorator.INSIDE) {
			bean = new TransactionAwareCacheManagerProxy(bean);
		}
		CacheManager proxy = this.shops.create(this.shops.world.members().get(0), "shop", bean).start().manager();
		CacheManager manager = (decorator == Decorator.OUTSIDE) ? new TransactionAwareCacheManagerProxy(proxy) : proxy;
		this.shops.world.advance(Duration.ofSeconds(30));
		this.receiver.price(0);
		return () -> manager.getCache("prices").evict(Prices.key(0));
	}

	private boolean isStillCached() {
		// the receiver must not run in the sender's transaction
		this.shops.concurrently(this.shops::settle);
		return this.receiver.has(0);
	}

	private record Callback(Phase phase, Runnable work) implements TransactionSynchronization {

		@Override
		public void beforeCommit(boolean readOnly) {
			reached(Phase.BEFORE_COMMIT);
		}

		@Override
		public void beforeCompletion() {
			reached(Phase.BEFORE_COMPLETION);
		}

		@Override
		public void afterCommit() {
			reached(Phase.AFTER_COMMIT);
		}

		@Override
		public void afterCompletion(int status) {
			if (status == STATUS_COMMITTED) {
				reached(Phase.AFTER_COMPLETION);
			}
		}

		private void reached(Phase current) {
			if (current == this.phase) {
				this.work.run();
			}
		}

	}

	private enum Phase {

		BEFORE_COMMIT, BEFORE_COMPLETION, AFTER_COMMIT, AFTER_COMPLETION

	}

	/** Where the decorator is, relative to the cache manager bean. */
	enum Decorator {

		NONE, INSIDE, OUTSIDE

	}

}
