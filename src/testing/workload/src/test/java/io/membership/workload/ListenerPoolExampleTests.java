package io.membership.workload;

import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

import ch.qos.logback.classic.Level;
import io.membership.MemberStatus;
import io.membership.bus.RemoteEvent;
import io.membership.jobs.OnOwner;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnUserEvent;
import io.membership.spring.event.MemberUpdatedEvent;
import io.membership.spring.event.UserEvent;
import io.membership.testing.DocumentExamples;
import io.membership.testing.Drain;
import io.membership.testing.JsonApi;
import io.membership.testing.RecordedLog;
import io.membership.testing.TestApplications;
import jakarta.servlet.http.HttpServletResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.annotation.Order;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.CsrfConfigurer;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.awaitLatch;
import static io.membership.testing.Eventually.blockUntil;
import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/** Closes an application whose listeners use the reference's {@code ListenerPool}. */
@Tag("ci")
class ListenerPoolExampleTests {

	private static final int REQUESTS = 5;

	private static final int JOB_STEPS = 20;

	private static URLClassLoader loader;

	private static Class<?> example;

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.suspicion.multiplier=100", "spring.lifecycle.timeout-per-shutdown-phase=2m");

	private final CountDownLatch release = new CountDownLatch(1);

	@BeforeAll
	static void compileExample(@TempDir Path classes) throws IOException, ClassNotFoundException {
		loader = DocumentExamples.load(classes, "ListenerPool");
		example = loader.loadClass("ListenerPool");
	}

	@AfterAll
	static void closeLoader() throws IOException {
		loader.close();
	}

	@AfterEach
	void releaseListener() {
		this.release.countDown();
	}

	@ParameterizedTest
	@EnumSource
	void aSlowListenerFinishesAndPublishesDuringTheShutdown(Kind kind) {
		assertThatASlowListenerPublishes(kind, false);
	}

	@ParameterizedTest
	@EnumSource
	void aSlowListenerFinishesAndPublishesDuringTheShutdownWithVirtualThreads(Kind kind) {
		assertThatASlowListenerPublishes(kind, true);
	}

	private void assertThatASlowListenerPublishes(Kind kind, boolean virtualThreads) {
		ConfigurableApplicationContext peer = this.applications.start("peer");
		ConfigurableApplicationContext context = start(virtualThreads);
		ClusterTemplate cluster = context.getBean(ClusterTemplate.class);
		CompletableFuture<Void> work = runInListener(context, kind, () -> {
			blockUntil(this.release, "the release");
			cluster.publish("result", "as a user event");
			context.publishEvent(new Result("as a remote event"));
		});
		Thread closing = closeUntilItWaitsForThePool(context);
		this.release.countDown();
		result(work, "the listener");
		await("the shutdown").until(() -> !closing.isAlive());
		eventually(() -> assertThat(peer.getBean(Application.class).received).containsOnlyOnce("as a user event",
				"as a remote event"));
	}

	@Test
	void requestsAndAJobPublishToThePoolDuringTheDrain() {
		assertThatThePoolHandlesEveryEventOfTheDrain(false);
	}

	@Test
	void requestsAndAJobPublishToThePoolDuringTheDrainWithVirtualThreads() {
		assertThatThePoolHandlesEveryEventOfTheDrain(true);
	}

	private void assertThatThePoolHandlesEveryEventOfTheDrain(boolean virtualThreads) {
		ConfigurableApplicationContext peer = this.applications.start("peer");
		ConfigurableApplicationContext context = this.applications.withWebServer()
			.withSources(example, SlowListeners.class, Publishers.class)
			.start("a", "spring.threads.virtual.enabled=" + virtualThreads);
		Application application = context.getBean(Application.class);
		Publishers publishers = context.getBean(Publishers.class);
		JsonApi http = TestApplications.http(context);
		List<CompletableFuture<Integer>> requests = IntStream.range(0, REQUESTS)
			.mapToObj((i) -> CompletableFuture.supplyAsync(() -> http.send("POST", "notes", null).statusCode(),
					(request) -> new Thread(request).start()))
			.toList();
		awaitLatch(publishers.entered(), "the requests and the job");
		Thread closing = new Thread(context::close);
		closing.start();
		ClusterTemplate view = peer.getBean(ClusterTemplate.class);
		await("the drain").until(() -> view.member("a").orElseThrow().status() == MemberStatus.LEAVING);
		publishers.released().countDown();
		await("the shutdown").until(() -> !closing.isAlive());
		assertThat(requests).map((request) -> result(request, "the response")).containsOnly(200);
		assertThat(application.notesOnThePool).hasValue(REQUESTS + JOB_STEPS);
		eventually(() -> assertThat(peer.getBean(Application.class).received).hasSize(REQUESTS + JOB_STEPS));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aRemoteEventDuringTheDrainReachesThePoolAndLaterListeners(boolean virtualThreads) {
		ConfigurableApplicationContext peer = this.applications.start("peer");
		ConfigurableApplicationContext context = start(virtualThreads);
		Application application = context.getBean(Application.class);
		peer.publishEvent(new Note("early"));
		eventually(() -> assertThat(application.received).containsExactly("early"));
		Drain drain = Drain.begin(context);
		try {
			peer.publishEvent(new Note("late"));
			eventually(() -> assertThat(application.received).containsExactly("early", "late"));
		}
		finally {
			drain.finish();
		}
		assertThat(application.notesOnThePool).hasValue(2);
	}

	@Test
	void springLogsThePoolIfItIsStillBusyWhenTheWaitTimesOut() {
		ConfigurableApplicationContext context = this.applications.withSources(example)
			.start("a", "spring.lifecycle.timeout-per-shutdown-phase=1s");
		CountDownLatch entered = new CountDownLatch(1);
		pool(context).execute(() -> {
			entered.countDown();
			blockUntil(this.release, "the interrupt");
		});
		awaitLatch(entered, "the task");
		try (RecordedLog log = new RecordedLog(DefaultLifecycleProcessor.class.getName(), Level.INFO)) {
			context.close();
			assertThat(log.messages())
				.anyMatch((line) -> line.contains("still running after timeout") && line.contains("listenerExecutor"));
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void otherAsyncMethodsKeepTheExecutorOfSpringBoot(boolean virtualThreads) {
		ConfigurableApplicationContext context = start(virtualThreads);
		assertThat(context.getBean("applicationTaskExecutor")).isNotSameAs(pool(context));
		assertThat(result(context.getBean(SlowListeners.class).threadName(), "the call")).startsWith("task-");
	}

	@Test
	void withASingleThreadTheShutdownWaitsOnlyForTheCurrentTask() {
		ConfigurableApplicationContext context = start(false);
		ThreadPoolTaskExecutor pool = pool(context);
		pool.setCorePoolSize(1);
		pool.setMaxPoolSize(1);
		await("a single thread").until(() -> pool.getPoolSize() <= 1);
		CountDownLatch entered = new CountDownLatch(1);
		Future<?> current = pool.submit(() -> {
			entered.countDown();
			blockUntil(this.release, "the release");
		});
		pool.execute(() -> blockUntil(new CountDownLatch(1), "the interrupt"));
		Future<?> last = pool.submit(() -> "never");
		awaitLatch(entered, "the first task");
		Thread closing = closeUntilItWaitsForThePool(context);
		this.release.countDown();
		await("the shutdown").until(() -> !closing.isAlive());
		assertThat(current).isDone().isNotCancelled();
		assertThat(last).isCancelled();
	}

	private ConfigurableApplicationContext start(boolean virtualThreads) {
		ConfigurableApplicationContext context = this.applications
			.withSources(example, SlowListeners.class, Drain.class)
			.start("a", "spring.threads.virtual.enabled=" + virtualThreads);
		List<ConfigurableApplicationContext> running = this.applications.running();
		eventually(() -> assertThat(running)
			.allMatch((each) -> each.getBean(ClusterTemplate.class).members().size() == running.size()));
		return context;
	}

	/** Causes an event of a kind, and returns when the work has begun in its listener. */
	private CompletableFuture<Void> runInListener(ConfigurableApplicationContext context, Kind kind, Runnable work) {
		CountDownLatch entered = new CountDownLatch(1);
		CompletableFuture<Void> called = new CompletableFuture<>();
		CompletableFuture<Void> finished = called.thenRun(entered::countDown).thenRun(work);
		context.getBean(Application.class).armed.set(new Trigger(kind, called));
		ConfigurableApplicationContext peer = this.applications.get("peer");
		switch (kind) {
			case MEMBER_EVENT -> peer.getBean(ClusterTemplate.class).updateTags(Map.of("version", "2"));
			case USER_EVENT, ON_USER_EVENT -> peer.getBean(ClusterTemplate.class).publish("work", null);
			case REMOTE_EVENT -> peer.publishEvent(new Note("work"));
		}
		awaitLatch(entered, "the listener");
		return finished;
	}

	/** Returns when Spring waits for a task of the pool, or the context has closed. */
	private static Thread closeUntilItWaitsForThePool(ConfigurableApplicationContext context) {
		ThreadPoolTaskExecutor pool = pool(context);
		Thread closing = new Thread(context::close);
		closing.start();
		await("the wait for the pool")
			.until(() -> !closing.isAlive() || (!pool.isRunning() && pool.getActiveCount() > 0));
		return closing;
	}

	private static ThreadPoolTaskExecutor pool(ConfigurableApplicationContext context) {
		return context.getBean("listenerExecutor", ThreadPoolTaskExecutor.class);
	}

	enum Kind {

		MEMBER_EVENT, USER_EVENT, ON_USER_EVENT, REMOTE_EVENT

	}

	/** The next listener of the kind completes the future, and so runs its callbacks. */
	private record Trigger(Kind kind, CompletableFuture<Void> called) {
	}

	@RemoteEvent
	record Note(String text) {
	}

	@RemoteEvent
	record Result(String text) {
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		private final AtomicReference<Trigger> armed = new AtomicReference<>();

		private final List<String> received = new CopyOnWriteArrayList<>();

		private final AtomicInteger notesOnThePool = new AtomicInteger();

		private void runIfArmed(Kind kind) {
			Trigger trigger = this.armed.get();
			if (trigger != null && trigger.kind() == kind && this.armed.compareAndSet(trigger, null)) {
				trigger.called().complete(null);
			}
		}

		@OnUserEvent("result")
		void onUserEvent(String text) {
			this.received.add(text);
		}

		@EventListener
		void onRemoteEvent(Note note) {
			this.received.add(note.text());
		}

		@EventListener
		void onResult(Result result) {
			this.received.add(result.text());
		}

	}

	/** Requests and a job that are in progress when the shutdown begins. */
	@RestController
	@EnableScheduling
	static class Publishers {

		private final CountDownLatch entered = new CountDownLatch(REQUESTS + 1);

		private final CountDownLatch released = new CountDownLatch(1);

		private final AtomicBoolean started = new AtomicBoolean();

		private final ApplicationEventPublisher events;

		Publishers(ApplicationEventPublisher events) {
			this.events = events;
		}

		@Bean
		static SecurityFilterChain permitEverything(HttpSecurity http) {
			return http.csrf(CsrfConfigurer::disable).build();
		}

		@PostMapping("/notes")
		void request(HttpServletResponse response) throws IOException {
			publishOnceReleased(1);
			// Graceful shutdown waits for the servlet, but not for a buffered response.
			response.setContentLength(0);
			response.flushBuffer();
		}

		@OnOwner("notes")
		@Scheduled(fixedRate = 100)
		void job() {
			if (this.started.compareAndSet(false, true)) {
				publishOnceReleased(JOB_STEPS);
			}
		}

		private void publishOnceReleased(int count) {
			this.entered.countDown();
			blockUntil(this.released, "the drain");
			IntStream.range(0, count).forEach((step) -> this.events.publishEvent(new Note("step " + step)));
		}

		CountDownLatch entered() {
			return this.entered;
		}

		CountDownLatch released() {
			return this.released;
		}

	}

	static class SlowListeners {

		private final Application application;

		SlowListeners(Application application) {
			this.application = application;
		}

		@Async("listenerExecutor")
		@EventListener(MemberUpdatedEvent.class)
		void onMemberEvent() {
			this.application.runIfArmed(Kind.MEMBER_EVENT);
		}

		@Async("listenerExecutor")
		@EventListener(UserEvent.class)
		void onUserEvent() {
			this.application.runIfArmed(Kind.USER_EVENT);
		}

		@Async("listenerExecutor")
		@OnUserEvent("work")
		void handleUserEvent() {
			this.application.runIfArmed(Kind.ON_USER_EVENT);
		}

		@Async("listenerExecutor")
		@EventListener(Note.class)
		@Order(0)
		void onRemoteEvent() {
			this.application.notesOnThePool.incrementAndGet();
			this.application.runIfArmed(Kind.REMOTE_EVENT);
		}

		@Async
		CompletableFuture<String> threadName() {
			return CompletableFuture.completedFuture(Thread.currentThread().getName());
		}

	}

}
