package io.membership.jobs.internal.guard;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;

import io.membership.jobs.OnOwner;
import io.membership.spring.internal.spi.InvalidHandlerMethodException;
import io.membership.testing.Verifies;
import jakarta.annotation.PostConstruct;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.Ordered;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.SimpleTransactionStatus;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/** The guard in a plain application context, with ownership that the test controls. */
@ExtendWith(OutputCaptureExtension.class)
class GuardTests {

	private final TestOwnership ownership = new TestOwnership("billing", new ConcurrentHashMap<>());

	private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

	private final Probe probe = new Probe();

	@AfterEach
	void close() {
		this.probe.finish.countDown();
		this.context.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aMissedTriggerRunsLateOnTheSchedulerOfTheMethod(boolean threadPerTask, CapturedOutput output) {
		this.context.registerBean("taskScheduler", TaskScheduler.class, ThreadPoolTaskScheduler::new);
		this.context.registerBean("reports", TaskScheduler.class, () -> {
			SimpleAsyncTaskScheduler simple = new SimpleAsyncTaskScheduler();
			simple.setThreadNamePrefix("reports-");
			return threadPerTask ? simple : new ThreadPoolTaskScheduler();
		});
		start(Scheduling.class, Hourly.class);
		await("the missed trigger").until(() -> output.toString().contains(missedTriggerMessage(Hourly.class)));
		this.context.getBean(Hourly.class).run();
		assertThat(this.probe.events).isEmpty();
		this.ownership.held = true;
		await("the late run").until(() -> !this.probe.events.isEmpty());
		assertThat(this.probe.events).singleElement().asString().startsWith("reports-");
	}

	@ParameterizedTest
	@ValueSource(strings = { "true", "false" })
	void aCronRunThatAnotherMemberMissedRunsBeforeTheFirstTrigger(String proxyTargetClass) {
		this.context.getEnvironment()
			.getPropertySources()
			.addFirst(new MapPropertySource("test", Map.of("spring.aop.proxy-target-class", proxyTargetClass)));
		Instant due = Instant.parse("2024-02-29T00:00:00Z");
		this.ownership.recordRun("billing/work.run/overdue", due);
		this.ownership.held = true;
		this.context.registerBean("work", LeapDay.class);
		start(Scheduling.class);
		await("the late run").until(() -> !this.probe.events.isEmpty());
		assertThat(this.ownership.lastRun("billing/work.run")).hasValue(due);
	}

	@Test
	void aDirectCallOfAScheduledMethodIsNeitherDeferredNorCovered(CapturedOutput output) {
		start(Scheduling.class, Yearly.class);
		this.context.getBean(Yearly.class).run();
		assertThat(output).doesNotContain(missedTriggerMessage(Yearly.class));
		// This run would cover a trigger.
		this.ownership.recordRun("billing/", Instant.now());
		this.ownership.held = true;
		this.probe.finish.countDown();
		this.context.getBean(Yearly.class).run();
		this.context.getBean(Yearly.class).run();
		assertThat(this.probe.events).filteredOn("returned"::equals).hasSize(2);
	}

	@Test
	void aDirectCallDuringAScheduledRunIsNotMistakenForATrigger() {
		this.context.registerBean("reports", TaskScheduler.class, ThreadPoolTaskScheduler::new);
		this.ownership.held = true;
		this.context.registerBean("work", Hourly.class);
		start(Scheduling.class);
		await("the scheduled run").until(() -> this.probe.events.size() == 1);
		Optional<Instant> recorded = this.ownership.lastRun("billing/work.run");
		new SimpleAsyncTaskExecutor("caller-").execute(this.context.getBean(Hourly.class)::run);
		await("the direct call").until(() -> this.probe.events.contains("caller-1"));
		assertThat(this.ownership.lastRun("billing/work.run")).isPresent().isEqualTo(recorded);
	}

	@ParameterizedTest
	@ValueSource(classes = { Asynchronous.class, AsynchronousFirst.class })
	@Tag("ci")
	void ownershipCoversAnAsyncMethodAndItsCommit(Class<?> configuration, CapturedOutput output) {
		PlatformTransactionManager transactions = mock();
		given(transactions.getTransaction(any())).willReturn(new SimpleTransactionStatus());
		willAnswer((call) -> this.probe.events.add("commit with " + this.ownership.openRuns)).given(transactions)
			.commit(any());
		this.context.registerBean(PlatformTransactionManager.class, () -> transactions);
		this.context.registerBean("taskExecutor", Executor.class, () -> new SimpleAsyncTaskExecutor("async-"));
		start(Scheduling.class, configuration, InBackground.class);
		await("the missed trigger").until(() -> output.toString().contains(missedTriggerMessage(InBackground.class)));
		this.ownership.held = true;
		await("the late run").until(() -> !this.probe.events.isEmpty());
		this.probe.finish.countDown();
		await("its end").until(() -> this.ownership.openRuns.get() == 0);
		assertThat(this.probe.events).containsExactly("async-2", "returned", "commit with 1");
	}

	@Test
	void aCallIsInterruptedWhenOwnershipIsLost() {
		CompletableFuture<Boolean> call = callInBackground();
		this.ownership.held = false;
		assertThat(call).as("the interrupt status of the caller")
			.succeedsWithin(Duration.ofMinutes(1))
			.isEqualTo(false);
		assertThat(this.probe.events).endsWith("interrupted");
		assertThat(this.ownership.openRuns).hasValue(0);
		List<Long> interrupted = new ArrayList<>();
		this.context.getBean(GuardPostProcessor.class)
			.addJobObserver((job) -> interrupted.add(job.runCount(GuardedJob.Outcome.INTERRUPTED)));
		assertThat(interrupted).containsExactly(1L);
	}

	@Test
	@Verifies("jobs-shutdown")
	void aShutdownWaitsForARunningCallAndStartsNoOther(CapturedOutput output) {
		CompletableFuture<Boolean> call = callInBackground();
		Yearly work = this.context.getBean(Yearly.class);
		CompletableFuture<?> closed = CompletableFuture.runAsync(this.context::close, new SimpleAsyncTaskExecutor());
		await("the shutdown").until(() -> output.toString().contains("The shutdown waits for Yearly.run"));
		work.run();
		assertThat(closed).isNotDone();
		assertThat(call).isNotDone();
		this.probe.finish.countDown();
		assertThat(closed).succeedsWithin(Duration.ofMinutes(1));
		assertThat(this.probe.events).containsExactly("caller-1", "returned");
	}

	@Test
	void aCallThatOutlastsTheShutdownTimeoutIsInterrupted() {
		CompletableFuture<Boolean> call = callInBackground();
		this.context.getBean(DefaultLifecycleProcessor.class).setTimeoutPerShutdownPhase(1);
		this.context.close();
		assertThat(call).succeedsWithin(Duration.ofMinutes(1));
		assertThat(this.probe.events).endsWith("interrupted");
	}

	@Test
	void anInstanceWithSchedulingOffNeedsNoValuesForItsSchedules() {
		start(PropertySourcesPlaceholderConfigurer.class, Unconfigured.class);
		assertThat(candidacies()).isEmpty();
	}

	@Test
	@Verifies("jobs-candidates")
	void anInstanceWithSchedulingOffIsNoCandidate() {
		this.ownership.held = true;
		this.probe.finish.countDown();
		start(Yearly.class);
		this.context.getBean(Yearly.class).run();
		assertThat(candidacies()).isEmpty();
		assertThat(this.probe.events).isEmpty();
	}

	@Test
	void anInstanceWithSchedulingOffLogsThatAtStartup(CapturedOutput output) {
		start(Yearly.class);
		assertThat(output).contains(" Yearly.run is not scheduled, so this instance does not run job 'billing'");
	}

	@Test
	void aScheduledRunIsLoggedUnderItsClassButSharedUnderItsBean(CapturedOutput output) {
		this.ownership.recordRun("billing/work.run/overdue", Instant.parse("2024-02-29T00:00:00Z"));
		this.ownership.held = true;
		this.context.registerBean("work", LeapDay.class);
		start(Scheduling.class);
		await("the late run").until(() -> !this.probe.events.isEmpty());
		assertThat(output).contains(" LeapDay.run of job 'billing' runs late");
		assertThat(this.ownership.lastRun("billing/work.run")).isPresent();
	}

	@Test
	@Verifies("jobs-candidates")
	void aDisabledCronExpressionMakesNoCandidate() {
		start(Scheduling.class, DisabledCron.class);
		assertThat(candidacies()).isEmpty();
	}

	@Test
	void aJobThatIsOnlyPartlyScheduledIsRejected() {
		assertThatThrownBy(() -> start(Scheduling.class, Yearly.class, DisabledCron.class))
			.hasMessageContaining("is disabled, but shares 'billing'");
	}

	@Test
	void aLazyScheduledMethodThatSharesItsKeyWithAnEagerOneIsRejected() {
		this.context.registerBean(Yearly.class, (definition) -> definition.setLazyInit(true));
		assertThatThrownBy(() -> start(Scheduling.class, LeapDay.class))
			.hasMessageContaining("is lazy, but shares 'billing'");
	}

	@Test
	void aComposedAnnotationWithSeveralRepeatingSchedulesMakesACandidate() {
		start(Scheduling.class, Composed.class);
		assertThat(candidacies()).containsExactly("billing");
	}

	@ParameterizedTest
	@CsvSource({ "Initializing, is also a listener or a lifecycle callback", "ReadyListener, is also a listener",
			"InitializingByInterface, lifecycle callback", "Retrying, is retried", "Runner, repeating schedule",
			"Factory, repeating schedule", "Consumer, repeating schedule", "LazyListener, repeating schedule",
			"OneTime, repeating schedule", "PartlyOneTime, repeating schedule", "EmptyPlaceholder, repeating schedule",
			"EmptyExpression, repeating schedule" })
	@Verifies("jobs-method-requirements")
	void aMethodThatAGuardCannotProtectIsRejected(String bean, String reason) {
		assertThat(NestedExceptionUtils.getMostSpecificCause(
				catchThrowable(() -> start(Scheduling.class, Class.forName(GuardTests.class.getName() + "$" + bean)))))
			.isInstanceOf(InvalidHandlerMethodException.class)
			.hasMessageContaining(reason);
	}

	private List<String> candidacies() {
		List<String> names = new ArrayList<>();
		this.context.getBean(GuardPostProcessor.class).addJobObserver((job) -> names.add(job.name()));
		return names;
	}

	@Test
	@Verifies("jobs-method-requirements")
	void aFinalClassIsRejected() {
		assertThatThrownBy(() -> start(Sealed.class)).rootCause().hasMessageContaining("belongs to a final class");
	}

	@Test
	@Verifies("jobs-method-requirements")
	void aMethodThatAnInterfaceProxyHidesIsRejected() {
		this.context.getEnvironment()
			.getPropertySources()
			.addFirst(new MapPropertySource("test", Map.of("spring.aop.proxy-target-class", "false")));
		assertThatThrownBy(() -> start(Hidden.class)).rootCause().hasMessageContaining("interface-based proxy");
	}

	/**
	 * Names the bean, because the output can contain a trigger of an earlier test:
	 * Spring's fallback scheduler does not wait for its thread when the context closes.
	 */
	private static String missedTriggerMessage(Class<?> bean) {
		return bean.getSimpleName()
				+ ".run waits until the owner of job 'billing' is known, as is normal during startup or a failover";
	}

	private CompletableFuture<Boolean> callInBackground() {
		this.ownership.held = true;
		start(Scheduling.class, Yearly.class);
		Yearly work = this.context.getBean(Yearly.class);
		CompletableFuture<Boolean> call = CompletableFuture.supplyAsync(() -> {
			work.run();
			return Thread.currentThread().isInterrupted();
		}, new SimpleAsyncTaskExecutor("caller-"));
		await("the call").until(() -> !this.probe.events.isEmpty());
		return call;
	}

	private void start(Class<?>... beans) {
		this.context.registerBean(GuardPostProcessor.class,
				() -> new GuardPostProcessor(this.context, () -> this.ownership.runtime));
		this.context.registerBean(SchedulingConfigurer.class,
				() -> this.context.getBean(GuardPostProcessor.class)::configureTasks);
		this.context.registerBean(SchedulingListener.class);
		this.context.registerBean(Probe.class, () -> this.probe);
		this.context.register(beans);
		this.context.refresh();
	}

	static final class Probe {

		private final List<String> events = new CopyOnWriteArrayList<>();

		private final CountDownLatch finish = new CountDownLatch(1);

		void run() {
			this.events.add(Thread.currentThread().getName());
			try {
				this.finish.await();
				this.events.add("returned");
			}
			catch (InterruptedException ex) {
				this.events.add("interrupted");
				Thread.currentThread().interrupt();
			}
		}

	}

	@EnableScheduling
	static class Scheduling {

	}

	@EnableAsync
	@EnableTransactionManagement
	static class Asynchronous {

	}

	@EnableAsync(order = Ordered.HIGHEST_PRECEDENCE + 1)
	@EnableTransactionManagement
	static class AsynchronousFirst {

	}

	static class Hourly {

		private final Probe probe;

		Hourly(Probe probe) {
			this.probe = probe;
		}

		@OnOwner("billing")
		@Scheduled(fixedRateString = "1h", scheduler = "reports")
		void run() {
			this.probe.run();
		}

	}

	static class Yearly {

		private final Probe probe;

		Yearly(Probe probe) {
			this.probe = probe;
		}

		@OnOwner("billing")
		@Scheduled(initialDelayString = "365d", fixedRateString = "365d")
		void run() {
			this.probe.run();
		}

	}

	static class LeapDay implements Runnable {

		private final Probe probe;

		LeapDay(Probe probe) {
			this.probe = probe;
		}

		@Override
		@OnOwner("billing")
		@Scheduled(cron = "0 0 0 29 2 *")
		public void run() {
			this.probe.run();
		}

	}

	static class InBackground {

		private final Probe probe;

		InBackground(Probe probe) {
			this.probe = probe;
		}

		@Async
		@Transactional
		@OnOwner("billing")
		@Scheduled(fixedRateString = "1h")
		public void run() {
			this.probe.run();
		}

	}

	static final class Sealed {

		@OnOwner("billing")
		@Scheduled(initialDelayString = "365d", fixedRateString = "365d")
		void run() {
		}

	}

	static class Hidden implements Runnable {

		@Override
		public void run() {
		}

		@OnOwner("billing")
		@Scheduled(initialDelayString = "365d", fixedRateString = "365d")
		public void bill() {
		}

	}

	@Lazy
	static class LazyListener {

		@EventListener
		@OnOwner("billing")
		void on(String event) {
		}

	}

	static class DisabledCron {

		@Scheduled(cron = Scheduled.CRON_DISABLED)
		@OnOwner("billing")
		void run() {
		}

	}

	static class Initializing {

		@PostConstruct
		@OnOwner("billing")
		@Scheduled(initialDelayString = "365d", fixedRateString = "365d")
		void init() {
			throw new AssertionError("must not run");
		}

	}

	static class InitializingByInterface implements InitializingBean {

		@Override
		@Billing
		public void afterPropertiesSet() {
		}

	}

	static class OneTime {

		@OnOwner("billing")
		@Scheduled(initialDelay = 0)
		void run() {
		}

	}

	static class PartlyOneTime {

		@Billing
		@Scheduled(initialDelay = 0)
		void run() {
		}

	}

	static class EmptyPlaceholder {

		@OnOwner("billing")
		@Scheduled(initialDelay = 0, fixedRateString = "${billing.rate:}")
		void run() {
		}

	}

	static class EmptyExpression {

		@OnOwner("billing")
		@Scheduled(initialDelay = 0, fixedDelayString = "#{''}")
		void run() {
		}

	}

	static class Unconfigured {

		@OnOwner("billing")
		@Scheduled(cron = "${billing.cron}")
		@Scheduled(fixedRateString = "${billing.rate:}")
		@Scheduled(fixedDelayString = "#{@schedules.delay}")
		void run() {
		}

	}

	static class Composed {

		@Billing
		void run() {
		}

	}

	@Retention(RetentionPolicy.RUNTIME)
	@OnOwner("billing")
	@Scheduled(cron = "${billing.cron:-}")
	@Scheduled(fixedDelayString = "#{'${billing.delay:1h}'}")
	@interface Billing {

	}

	static class Runner implements CommandLineRunner {

		@Override
		@OnOwner("billing")
		public void run(String... arguments) {
		}

	}

	static class ReadyListener {

		@EventListener(ApplicationReadyEvent.class)
		@OnOwner("billing")
		@Scheduled(initialDelayString = "365d", fixedRateString = "365d")
		void ready() {
		}

	}

	static class Factory {

		@Bean
		@OnOwner("billing")
		String text() {
			return "";
		}

	}

	static class Retrying {

		@Retryable
		@OnOwner("billing")
		@Scheduled(initialDelayString = "365d", fixedRateString = "365d")
		void run() {
		}

	}

	static class Consumer {

		@AnyBrokerListener
		@OnOwner("billing")
		void on(String message) {
		}

	}

	@Retention(RetentionPolicy.RUNTIME)
	@interface AnyBrokerListener {

	}

}
