package io.membership.spring.integration;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.cluster.Cluster;
import io.membership.gossip.SeedProvider;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.QueryRejectedException;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.internal.lifecycle.PendingWorkLifecycle;
import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.util.StringUtils;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * The cluster is usable from the first runner until the thread pools have stopped.
 */
class StartupAndShutdownTests {

	private static final String AWAIT = "spring.task.execution.shutdown.await-termination=true spring.task.scheduling.shutdown.await-termination=true";

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.gossip.interval=20ms", "spring.lifecycle.timeout-per-shutdown-phase=2m",
				"spring.task.execution.shutdown.await-termination-period=2m",
				"spring.task.scheduling.shutdown.await-termination-period=2m");

	private final ClusterTemplate peer = this.applications.start("peer").getBean(ClusterTemplate.class);

	private final String seed = "127.0.0.1:" + this.peer.self().address().getPort();

	@Test
	@Verifies("member-events-usable")
	void aRunnerSeesThePeersOfASlowSeedProvider() {
		Thread main = Thread.currentThread();
		CompletableFuture<List<ClusterMember>> seen = new CompletableFuture<>();
		start("self", "membership.encryption.required=false", (context) -> {
			context.registerBean(SeedProvider.class, () -> () -> {
				await("the wait").until(() -> seen.isDone() || isIn(main, "await"));
				return List.of(this.seed);
			});
			context.registerBean(ApplicationRunner.class,
					() -> (arguments) -> seen.complete(context.getBean(ClusterTemplate.class).members()));
		});
		assertThat(seen.join()).extracting(ClusterMember::name).containsExactly("peer", "self");
	}

	@Test
	void aTagThatFollowsReadinessHidesAMemberDuringItsWarmUp() {
		Map<String, String> ready = Map.of("ready", "true");
		ConfigurableApplicationContext self = start("self", "membership.join=" + this.seed, (context) -> {
			context.registerBean(ReadinessTag.class);
			context.registerBean(ApplicationRunner.class, () -> (arguments) -> {
				await("the join").until(() -> this.peer.members().size() == 2);
				assertThat(this.peer.members(ready)).isEmpty();
			});
		});
		await("the tag").until(() -> this.peer.members(ready).size() == 1);
		AvailabilityChangeEvent.publish(self, ReadinessState.REFUSING_TRAFFIC);
		await("the change").until(() -> this.peer.members(ready).isEmpty());
	}

	@ParameterizedTest
	@CsvSource({ "applicationTaskExecutor, ''", "taskScheduler, ''" })
	@Tag("ci")
	@Verifies("member-events-usable")
	void aTaskThatSpringWaitsForCanCallAnyMember(String executor, String properties) throws Exception {
		ConfigurableApplicationContext self = join(properties);
		ClusterTemplate template = self.getBean(ClusterTemplate.class);
		Thread closing = new Thread(self::close);
		Lifecycle pending = self.getBean(PendingWorkLifecycle.class);
		MemberStatus status = properties.contains("on-shutdown=false") ? MemberStatus.ALIVE : MemberStatus.LEAVING;
		CompletableFuture<List<String>> answers = CompletableFuture.supplyAsync(() -> {
			closing.start();
			await("the wait for this task").until(() -> properties.isEmpty()
					? !self.getBean(executor, Lifecycle.class).isRunning() : !pending.isRunning());
			List<String> names = Stream.of("peer", "self")
				.map((member) -> template.ask(member, "name").timeout(Duration.ofMinutes(1)).answer(String.class))
				.toList();
			await("the announcement").until(() -> this.peer.member("self").orElseThrow().status() == status);
			return names;
		}, self.getBean(executor, Executor.class));
		assertThat(result(answers, "the task")).containsExactly("peer", "self");
		closing.join();
	}

	@ParameterizedTest
	@CsvSource({ "taskScheduler, " + AWAIT, "applicationTaskExecutor, " + AWAIT,
			"taskScheduler, membership.leave.on-shutdown=false " + AWAIT })
	@Tag("ci")
	void aTaskCanAlsoCallAnyMemberWithOtherShutdownSettings(String executor, String properties) throws Exception {
		aTaskThatSpringWaitsForCanCallAnyMember(executor, properties);
	}

	@ParameterizedTest
	@ValueSource(strings = { AWAIT, "spring.threads.virtual.enabled=true" })
	void aDestroyMethodCanStillUseAnIdleExecutor(String properties) {
		CompletableFuture<Boolean> ran = new CompletableFuture<>();
		start("self", properties, (context) -> context.registerBean(DisposableBean.class, () -> {
			Executor executor = context.getBean("applicationTaskExecutor", Executor.class);
			return () -> ran.completeAsync(() -> true, executor).join();
		})).close();
		assertThat(ran).isCompleted();
	}

	@Test
	@Tag("ci")
	void shutdownFinishesAcceptedCallsEvenWithoutALeave() throws Exception {
		ConfigurableApplicationContext self = join("membership.leave.on-shutdown=false");
		Lifecycle pending = self.getBean(PendingWorkLifecycle.class);
		Application application = self.getBean(Application.class);
		CompletableFuture<String> accepted = this.peer.ask("self", "slow")
			.timeout(Duration.ofMinutes(2))
			.answerAsync(String.class);
		result(application.entered, "the handler");
		Thread closing = new Thread(self::close);
		closing.start();
		await("the wait for the call").until(() -> !pending.isRunning());
		assertThat(this.peer.ask("self", "name").timeout(Duration.ofMinutes(1)).answer(String.class)).isEqualTo("self");
		application.answer.complete("done");
		assertThat(result(accepted, "the answer")).isEqualTo("done");
		closing.join();
	}

	@Test
	void aCallAfterTheLastAcceptedOneIsRejected() {
		ConfigurableApplicationContext self = join("");
		CompletableFuture<Throwable> failure = new CompletableFuture<>();
		self.addApplicationListener((ContextClosedEvent event) -> {
			self.getBean(PendingWorkLifecycle.class).stop();
			failure.complete(catchThrowable(
					() -> this.peer.ask("self", "name").timeout(Duration.ofMinutes(1)).answer(String.class)));
		});
		self.close();
		assertThat(failure.getNow(null)).isInstanceOf(QueryRejectedException.class)
			.hasMessageContaining("shutting down");
	}

	@Test
	@Tag("ci")
	void aRestartedContextRunsTasksAndAnswersCalls() {
		ConfigurableApplicationContext self = join(AWAIT);
		self.stop();
		self.start();
		assertThat(result(CompletableFuture.supplyAsync(() -> self.getBean(ClusterTemplate.class)
			.ask("self", "name")
			.timeout(Duration.ofMinutes(1))
			.answer(String.class), self.getBean("taskScheduler", Executor.class)), "the task")).isEqualTo("self");
	}

	@ParameterizedTest
	@ValueSource(strings = { "applicationTaskExecutor", "taskScheduler" })
	@Tag("ci")
	void aBusyExecutorStaysOpenUntilADestroyMethodHasStoppedItsTask(String name) {
		CompletableFuture<Boolean> stopped = new CompletableFuture<>();
		start("self", AWAIT
				+ " spring.task.scheduling.pool.size=2 spring.task.execution.shutdown.await-termination-period=5s spring.task.scheduling.shutdown.await-termination-period=5s",
				(context) -> context.registerBean(DisposableBean.class, () -> {
					Executor executor = context.getBean(name, Executor.class);
					executor.execute(stopped::join);
					return () -> stopped.completeAsync(() -> true, executor).join();
				}))
			.close();
		stopped.complete(false);
		assertThat(stopped).isCompletedWithValue(true);
	}

	private static boolean isIn(Thread thread, String method) {
		return Stream.of(thread.getStackTrace()).anyMatch((frame) -> frame.getMethodName().equals(method));
	}

	private ConfigurableApplicationContext join(String properties) {
		ConfigurableApplicationContext self = this.applications.start("self",
				("membership.wait-for-join=2m " + properties).split(" "));
		await("the join").until(() -> this.peer.members().size() == 2);
		return self;
	}

	private ConfigurableApplicationContext start(String name, String properties,
			ApplicationContextInitializer<GenericApplicationContext> beans) {
		return this.applications.withInitializer(beans)
			.startAlone(name, StringUtils.tokenizeToStringArray(properties, " "));
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ MembershipAutoConfiguration.class, TaskExecutionAutoConfiguration.class,
			TaskSchedulingAutoConfiguration.class })
	@EnableScheduling
	static class Application {

		@Value("${membership.node-name}")
		private String name;

		private final CompletableFuture<Boolean> entered = new CompletableFuture<>();

		private final CompletableFuture<String> answer = new CompletableFuture<>();

		@OnQuery("slow")
		String slow() {
			this.entered.complete(true);
			return this.answer.join();
		}

		@OnQuery("name")
		String name() {
			return this.name;
		}

	}

	/** The recipe from the guide to member events. */
	static class ReadinessTag {

		private final Cluster cluster;

		ReadinessTag(Cluster cluster) {
			this.cluster = cluster;
		}

		@EventListener
		void changed(AvailabilityChangeEvent<ReadinessState> event) {
			boolean ready = event.getState() == ReadinessState.ACCEPTING_TRAFFIC;
			this.cluster.updateTags(Map.of("ready", String.valueOf(ready)));
		}

	}

}
