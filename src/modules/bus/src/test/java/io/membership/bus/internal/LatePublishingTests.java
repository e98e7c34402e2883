package io.membership.bus.internal;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;

import io.membership.bus.ClusterRefreshEvent;
import io.membership.bus.RemoteEvent;
import io.membership.bus.autoconfigure.MembershipRemoteEventsAutoConfiguration;
import io.membership.bus.cache.ClusterCaches;
import io.membership.channel.Channels;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.topic.TopicMetrics;
import io.membership.cluster.Cluster;
import io.membership.gossip.SeedProvider;
import io.membership.internal.spi.InternalCluster;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.internal.spi.MessageObserver;
import io.membership.testing.ExpectedError;
import io.membership.testing.Verifies;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.event.TransactionalEventListenerFactory;
import org.springframework.transaction.reactive.TransactionalEventPublisher;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionTemplate;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/** Publishing after the member has stopped never throws or rolls back. */
@ExtendWith(OutputCaptureExtension.class)
class LatePublishingTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(MembershipAutoConfiguration.class, MembershipRemoteEventsAutoConfiguration.class))
		.withPropertyValues("membership.bind-address=127.0.0.1", "membership.bind-port=0",
				"membership.remote-events.caches=orders")
		.withBean(TransactionalEventListenerFactory.class)
		.withBean(Listeners.class);

	@ParameterizedTest
	@EnumSource
	@ExpectedError("The event loop")
	@Verifies("remote-events-after-stop")
	void aLateEventStaysLocalAndIsLoggedAndCounted(Stop stop, CapturedOutput output) {
		this.runner.run((context) -> {
			Cluster cluster = context.getBean(Cluster.class);
			Listeners listeners = context.getBean(Listeners.class);
			stop.apply(context);
			context.publishEvent(new Ordered("plain"));
			transactions().executeWithoutResult((status) -> {
				context.publishEvent(new Ordered("saved"));
				context.getBean(ClusterCaches.class).evict("orders", 1);
			});
			transactions().executeWithoutResult((status) -> {
				context.publishEvent(new Ordered("canceled"));
				status.setRollbackOnly();
			});
			context.getBean(ClusterCaches.class).clear("orders");
			context.publishEvent(new ClusterRefreshEvent());
			assertThat(listeners.calls).containsExactly("plain", "saved", "saved committed", "canceled");
			assertThat(unsent(cluster)).isEqualTo(5);
			assertThat(output).containsOnlyOnce("Ordered was not sent")
				.containsOnlyOnce("CacheEviction was not sent")
				.containsOnlyOnce("ClusterRefreshEvent was not sent");
		});
	}

	@ParameterizedTest
	@EnumSource
	@ExpectedError("The event loop")
	@Verifies("remote-events-after-stop")
	void aTransactionThatOutlastsItsMemberCommits(Stop stop) {
		this.runner.run((context) -> {
			transactions().executeWithoutResult((status) -> {
				context.publishEvent(new Ordered("saved"));
				stop.apply(context);
			});
			assertThat(context.getBean(Listeners.class).calls).containsExactly("saved", "saved committed");
			assertThat(unsent(context.getBean(Cluster.class))).isOne();
		});
	}

	@Test
	@Verifies("remote-events-after-stop")
	void aReactiveTransactionThatOutlastsItsMemberCommits() {
		List<String> steps = new CopyOnWriteArrayList<>();
		this.runner.run((context) -> {
			TransactionalEventPublisher publisher = new TransactionalEventPublisher(context);
			publisher.publishEvent(new Ordered("before"))
				.then(Mono.fromRunnable(context::stop))
				.then(publisher.publishEvent(new Ordered("after")))
				.as(TransactionalOperator
					.create(new ReactiveTransactionTests.Transactions(steps, false))::transactional)
				.block();
			assertThat(steps).containsExactly("commit");
			assertThat(unsent(context.getBean(Cluster.class))).isEqualTo(2);
		});
	}

	@Test
	void aTaskThatOutlastsTheContextCanStillPublishAndEvict() {
		this.runner.run((context) -> {
			Cluster cluster = context.getBean(Cluster.class);
			ClusterCaches caches = context.getBean(ClusterCaches.class);
			context.close();
			context.publishEvent(new Ordered("dropped by Spring"));
			caches.evict("orders", 1);
			assertThat(unsent(cluster)).isOne();
		});
	}

	@Test
	@Verifies("remote-events-after-stop")
	void aPublisherThatWaitsForRoomContinuesWhenTheMemberStops() throws Exception {
		try (SimulatedApplications applications = new SimulatedApplications()) {
			ApplicationContext sender = applications.start(0, MessageObserver.NONE);
			sender.publishEvent(new Ordered("x".repeat(600_000)));
			FutureTask<?> publishing = new FutureTask<>(() -> sender.publishEvent(new Ordered("blocked")), null);
			Thread publisher = Thread.ofVirtual().start(publishing);
			await("the full queue").until(publisher::getState, Thread.State.TIMED_WAITING::equals);
			applications.stopSending();
			publishing.get();
			assertThat(unsent(applications.world.members().get(0).cluster())).isOne();
		}
	}

	@Test
	void eventsThatAreStillHeldWhenTheMemberStopsAreCounted() {
		this.runner.withPropertyValues("membership.encryption.required=false")
			.withBean(SeedProvider.class, () -> () -> {
				throw new IllegalStateException("The database is down");
			})
			.run((context) -> {
				context.publishEvent(new Ordered("held"));
				Stop.MEMBER.apply(context);
				await("the count").until(() -> unsent(context.getBean(Cluster.class)) == 1);
			});
	}

	@Test
	void aContextThatIsStartedAgainSendsAgain() {
		this.runner.run((context) -> {
			context.stop();
			context.publishEvent(new Ordered("unsent"));
			context.start();
			context.publishEvent(new Ordered("sent"));
			assertThat(unsent(context.getBean(Cluster.class))).isOne();
		});
	}

	private static long unsent(Cluster cluster) {
		return InternalChannels.of(Channels.of(cluster)).metrics().count(TopicMetrics.Counter.ABANDONED);
	}

	private static TransactionTemplate transactions() {
		JdbcDataSource database = new JdbcDataSource();
		database.setUrl("jdbc:h2:mem:");
		return new TransactionTemplate(new DataSourceTransactionManager(database));
	}

	enum Stop {

		CONTEXT, MEMBER, INTERNAL_ERROR;

		void apply(ConfigurableApplicationContext context) {
			Cluster cluster = context.getBean(Cluster.class);
			CompletableFuture<Boolean> stopped = new CompletableFuture<>();
			cluster.whenShutDown(() -> stopped.complete(true));
			switch (this) {
				case CONTEXT -> context.stop();
				case MEMBER -> cluster.close();
				case INTERNAL_ERROR -> InternalCluster.of(cluster).runtime().execute(() -> {
					throw new InternalError("Injected by the test");
				});
			}
			result(stopped, "the stop");
		}

	}

	@RemoteEvent
	record Ordered(String order) {
	}

	static class Listeners {

		final List<String> calls = new CopyOnWriteArrayList<>();

		@EventListener
		void onOrdered(Ordered event) {
			this.calls.add(event.order());
		}

		@TransactionalEventListener
		void afterCommit(Ordered event) {
			this.calls.add(event.order() + " committed");
		}

	}

}
