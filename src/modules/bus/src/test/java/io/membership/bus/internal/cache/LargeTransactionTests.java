package io.membership.bus.internal.cache;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import io.membership.bus.RemoteEvent;
import io.membership.bus.RemoteEventsLostEvent;
import io.membership.channel.Channels;
import io.membership.channel.internal.InternalChannels;
import io.membership.cluster.Cluster;
import io.membership.testing.Eventually;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionTemplate;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** A transaction with 100,000 evictions, beside threads that publish remote events. */
@Tag("ci")
class LargeTransactionTests {

	private static final int EVICTIONS = 100_000;

	private static final int LAST_KEY = EVICTIONS - 1;

	@RegisterExtension
	private final TestApplications applications = TestApplications
		.of(ListedCacheAutoConfigurationTests.Application.class)
		.withProperties("membership.remote-events.caches=prices", "membership.suspicion.multiplier=100",
				"membership.remote-events.packages=" + Sold.class.getName());

	private final TransactionTemplate transactions = new TransactionTemplate(
			new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));

	private ConfigurableApplicationContext sender;

	private Listener listener;

	private Cache receiverCache;

	@BeforeEach
	void start() {
		this.sender = this.applications.start("sender");
		ConfigurableApplicationContext receiver = this.applications.withSources(Listener.class).start("receiver");
		this.listener = receiver.getBean(Listener.class);
		this.receiverCache = receiver.getBean(CacheManager.class).getCache("prices");
		await("the join").until(() -> this.sender.getBean(Cluster.class).allMembers().size() == 2);
	}

	@AfterEach
	void releaseTheListener() {
		this.listener.released.countDown();
	}

	@Test
	void everyEvictionArrivesBeforeTheCommitAndAgainAfterItAndNoEventIsLost() {
		this.listener.released.countDown();
		AtomicBoolean committed = new AtomicBoolean();
		List<CompletableFuture<Integer>> publishers = List.of(publishUntil("a", committed::get),
				publishUntil("b", committed::get));
		await("the first events").until(() -> !this.listener.received.isEmpty());
		try {
			this.transactions.executeWithoutResult((status) -> {
				evictAll();
				eventually(() -> assertThat(this.listener.evictions).hasValue(EVICTIONS));
			});
		}
		finally {
			committed.set(true);
		}
		eventually(() -> assertThat(this.listener.evictions).hasValue(2 * EVICTIONS));
		assertReceived("a", Eventually.result(publishers.get(0), "the first publisher"));
		assertReceived("b", Eventually.result(publishers.get(1), "the second publisher"));
	}

	@Test
	void aStuckListenerNeitherHoldsUpTheTransactionNorLosesEventsToItsEvictions() {
		this.sender.publishEvent(new Sold("first", 0));
		await("the stuck listener").until(() -> !this.listener.received.isEmpty());
		this.receiverCache.putIfAbsent(LAST_KEY, "old");
		this.transactions.executeWithoutResult((status) -> {
			evictAll();
			awaitEmptySendQueue();
			Eventually.result(
					CompletableFuture.runAsync(
							() -> IntStream.range(0, 1000).forEach((i) -> this.sender.publishEvent(new Sold("a", i)))),
					"the publisher");
			awaitEmptySendQueue();
			this.listener.released.countDown();
			assertReceived("a", 1000);
			assertThat(this.receiverCache.get(LAST_KEY)).isNull();
		});
	}

	private void evictAll() {
		Cache cache = this.sender.getBean(CacheManager.class).getCache("prices");
		IntStream.range(0, EVICTIONS).forEach(cache::evict);
	}

	private CompletableFuture<Integer> publishUntil(String publisher, BooleanSupplier done) {
		return CompletableFuture.supplyAsync(() -> {
			int count = 0;
			while (!done.getAsBoolean()) {
				this.sender.publishEvent(new Sold(publisher, count++));
			}
			return count;
		}, (task) -> new Thread(task).start());
	}

	private void awaitEmptySendQueue() {
		var backlog = InternalChannels.of(Channels.of(this.sender.getBean(Cluster.class))).topics().backlog();
		await("an empty send queue").until(() -> backlog.depth() == 0);
	}

	private void assertReceived(String publisher, int count) {
		await("the events or a loss").until(() -> this.listener.lost.get() > 0 || received(publisher).size() >= count);
		assertThat(this.listener.lost).as("lost events").hasValue(0);
		assertThat(received(publisher)).hasSize(count).isSorted();
	}

	private List<Integer> received(String publisher) {
		return this.listener.received.stream()
			.filter((event) -> event.publisher().equals(publisher))
			.map(Sold::number)
			.toList();
	}

	@RemoteEvent
	record Sold(String publisher, int number) {
	}

	static class Listener {

		private final CountDownLatch released = new CountDownLatch(1);

		private final Queue<Sold> received = new ConcurrentLinkedQueue<>();

		private final AtomicLong lost = new AtomicLong();

		private final AtomicLong evictions = new AtomicLong();

		@EventListener
		void on(CacheEviction eviction) {
			this.evictions.incrementAndGet();
		}

		@EventListener
		void on(Sold event) {
			this.received.add(event);
			Eventually.blockUntil(this.released, "the release of the listener");
		}

		@EventListener
		void on(RemoteEventsLostEvent event) {
			this.lost.addAndGet(event.getCount());
		}

	}

}
