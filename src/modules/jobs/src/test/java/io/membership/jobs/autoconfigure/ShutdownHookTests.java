package io.membership.jobs.autoconfigure;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.channel.ReplicatedMap;
import io.membership.channel.ReplicatedMaps;
import io.membership.jobs.Job;
import io.membership.jobs.OnOwner;
import io.membership.jobs.Owners;
import io.membership.jobs.internal.JobsRuntime;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.OnUserEvent;
import io.membership.spring.event.MemberUpdatedEvent;
import io.membership.spring.internal.spi.ClusterRuntime;
import io.membership.testing.Eventually;
import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.awaitLatch;
import static io.membership.testing.Eventually.blockUntil;
import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** What an application's own shutdown hooks see of its member, and can do with it. */
class ShutdownHookTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withSources(Hooks.class)
		.withProperties("membership.gossip.interval=20ms", "spring.lifecycle.timeout-per-shutdown-phase=2m");

	@ParameterizedTest
	@CsvSource({ "listener, false", "lifecycle, false", "listener, true" })
	@Verifies("shutdown-hooks")
	void aHookOwnsNothingAndCanStillUseTheCluster(String kind, boolean asynchronous) {
		ConfigurableApplicationContext peer = this.applications.start("peer");
		ConfigurableApplicationContext self = (asynchronous ? withAsynchronousMulticaster() : this.applications)
			.start("self");
		ClusterTemplate cluster = self.getBean(ClusterTemplate.class);
		ClusterTemplate other = peer.getBean(ClusterTemplate.class);
		Owners owners = self.getBean(Owners.class);
		ReplicatedMap<String> rooms = self.getBean(Application.class).rooms;
		await("both owners").until(() -> owners.owners("key", 2).size() == 2);
		CompletableFuture<Boolean> hook = self.getBean(Hooks.class).add(kind, () -> {
			assertThat(cluster.self().status()).isEqualTo(MemberStatus.LEAVING);
			assertThat(cluster.members()).extracting(ClusterMember::name).containsExactly("peer");
			assertThat(owners.owners("key", 2)).extracting(ClusterMember::name).containsExactly("peer");
			assertThat(echo(cluster, "peer")).isEqualTo("hello");
			assertThat(echo(other, "self")).isEqualTo("hello");
			cluster.updateTags(Map.of("state", "moving"));
			await("the tag").until(() -> other.member("self").orElseThrow().tags().containsKey("state"));
			result(cluster.publish("note", "goodbye"), "the event");
			rooms.put("lobby", "open");
			result(rooms.flush(), "the flush");
			return true;
		});
		Hooks hooks = self.getBean(Hooks.class);
		self.close();
		assertThat(hook).isCompletedWithValue(true);
		assertThat(hooks.updates).as("events about the leave").doesNotContain(MemberStatus.LEAVING);
		Application remaining = peer.getBean(Application.class);
		eventually(() -> assertThat(remaining.notes).containsExactly("goodbye"));
		assertThat(remaining.rooms.get("lobby")).isEqualTo("open");
	}

	@Test
	void aListenerOfTheHighestPrecedenceStillOwnsItsKeys() {
		ConfigurableApplicationContext self = this.applications.start("self");
		Owners owners = self.getBean(Owners.class);
		await("the key").until(() -> owners.isOwner("key"));
		CompletableFuture<Boolean> first = self.getBean(Hooks.class).add("first", () -> owners.isOwner("key"));
		CompletableFuture<Boolean> later = self.getBean(Hooks.class).add("listener", () -> owners.isOwner("key"));
		self.close();
		assertThat(first).isCompletedWithValue(true);
		assertThat(later).isCompletedWithValue(false);
	}

	@Test
	@Tag("ci")
	void withMemberlistsProtocolAListenerRunsBeforeTheLeave() {
		ConfigurableApplicationContext self = TestApplications.of(Hooks.class, Plain.class)
			.start("self", "membership.protocol=memberlist");
		try (self) {
			CompletableFuture<MemberStatus> status = statusIn(self, "listener");
			self.close();
			assertThat(status).isCompletedWithValue(MemberStatus.ALIVE);
		}
	}

	@Test
	void pausingOrClosingAChildAnnouncesNothingAndAStoppedMemberRejoins() {
		ConfigurableApplicationContext self = this.applications.start("self");
		ClusterTemplate cluster = self.getBean(ClusterTemplate.class);
		try (GenericApplicationContext child = new GenericApplicationContext(self)) {
			child.refresh();
		}
		self.pause();
		assertThat(cluster.self().status()).isEqualTo(MemberStatus.ALIVE);
		self.restart();
		self.stop();
		self.start();
		assertThat(cluster.self().status()).isEqualTo(MemberStatus.ALIVE);
		CompletableFuture<MemberStatus> status = statusIn(self, "listener");
		self.close();
		assertThat(status).isCompletedWithValue(MemberStatus.LEAVING);
	}

	@Test
	void aFailedRunnerClosesTheApplicationWithItsHooks() {
		CompletableFuture<MemberStatus> status = new CompletableFuture<>();
		TestApplications failing = this.applications
			.withInitializer((context) -> context.registerBean(ApplicationRunner.class, () -> (arguments) -> {
				statusIn(context, "listener").thenAccept(status::complete);
				throw new IllegalStateException("no database");
			}));
		assertThatIllegalStateException().isThrownBy(() -> failing.start("self")).withMessage("no database");
		assertThat(status).isCompletedWithValue(MemberStatus.LEAVING);
	}

	@Test
	@Tag("ci")
	void aStuckEventLoopDoesNotKeepTheHooksFromRunning() {
		ConfigurableApplicationContext self = this.applications.start("self", "membership.leave.timeout=100ms");
		CountDownLatch stuck = new CountDownLatch(1);
		CountDownLatch released = new CountDownLatch(1);
		self.getBean(ClusterRuntime.class).node().memberlist().runtime().execute(() -> {
			stuck.countDown();
			blockUntil(released, "the hook");
		});
		awaitLatch(stuck, "the event loop");
		CompletableFuture<MemberStatus> status = self.getBean(Hooks.class).add("lifecycle", () -> {
			MemberStatus seen = self.getBean(ClusterTemplate.class).self().status();
			released.countDown();
			return seen;
		});
		self.close();
		assertThat(status).isCompletedWithValue(MemberStatus.ALIVE);
	}

	@Test
	@Tag("ci")
	@Verifies("jobs-shutdown")
	void aRunningJobStaysDuringAHookAndADirectCallDoesNothing() {
		TestApplications withJob = this.applications.withSources(Billing.class);
		ConfigurableApplicationContext self = withJob.start("self");
		Billing billing = self.getBean(Billing.class);
		await("the run").until(() -> billing.runs() == 1);
		ConfigurableApplicationContext peer = withJob.start("peer");
		Billing next = peer.getBean(Billing.class);
		next.finish();
		Job job = peer.getBean(JobsRuntime.class).coordination().jobs().getFirst();
		await("the report").until(() -> job.owner().map(ClusterMember::name).orElse("").equals("self"));
		CompletableFuture<Integer> runsElsewhere = self.getBean(Hooks.class).add("listener", () -> {
			billing.bill();
			await("the announcement")
				.until(() -> job.owner().map(ClusterMember::status).orElse(null) == MemberStatus.LEAVING);
			int runs = next.runs();
			billing.finish();
			return runs;
		});
		self.close();
		assertThat(runsElsewhere).isCompletedWithValue(0);
		assertThat(billing.runs()).isOne();
		assertThat(billing.finishedRuns()).isOne();
		await("the next owner").until(() -> next.runs() > 0);
	}

	private TestApplications withAsynchronousMulticaster() {
		return this.applications.withInitializer((context) -> {
			SimpleApplicationEventMulticaster multicaster = new SimpleApplicationEventMulticaster(
					context.getBeanFactory());
			multicaster.setTaskExecutor(Thread::startVirtualThread);
			context.getBeanFactory()
				.registerSingleton(AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME, multicaster);
		});
	}

	private static CompletableFuture<MemberStatus> statusIn(ApplicationContext context, String kind) {
		ClusterTemplate cluster = context.getBean(ClusterTemplate.class);
		return context.getBean(Hooks.class).add(kind, () -> cluster.self().status());
	}

	private static String echo(ClusterTemplate caller, String member) {
		return caller.ask(member, "echo").payload("hello").timeout(Eventually.TIMEOUT).answer(String.class);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Plain {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		private final List<String> notes = new CopyOnWriteArrayList<>();

		private final ReplicatedMap<String> rooms;

		Application(ReplicatedMaps maps) {
			this.rooms = maps.create("rooms", String.class);
		}

		@OnQuery("echo")
		String echo(String text) {
			return text;
		}

		@OnUserEvent("note")
		void note(String text) {
			this.notes.add(text);
		}

	}

	/** Runs a test's code in one of the places that an application has for shutdown. */
	static class Hooks implements SmartLifecycle {

		private record Hook(String kind, Runnable action, CompletableFuture<?> result) {
		}

		private final List<Hook> hooks = new CopyOnWriteArrayList<>();

		private final List<MemberStatus> updates = new CopyOnWriteArrayList<>();

		private volatile boolean running;

		<T> CompletableFuture<T> add(String kind, Supplier<T> action) {
			CompletableFuture<T> result = new CompletableFuture<>();
			this.hooks.add(new Hook(kind, () -> result.completeAsync(action, Runnable::run), result));
			return result;
		}

		private void run(String kind) {
			this.hooks.stream().filter((hook) -> hook.kind().equals(kind)).forEach((hook) -> hook.action().run());
		}

		@EventListener
		void onUpdate(MemberUpdatedEvent event) {
			this.updates.add(event.getMember().status());
		}

		@EventListener(ContextClosedEvent.class)
		@Order(Ordered.HIGHEST_PRECEDENCE)
		void first() {
			run("first");
		}

		@EventListener(ContextClosedEvent.class)
		void listener() {
			run("listener");
		}

		@Override
		public void start() {
			this.running = true;
		}

		@Override
		public void stop() {
			this.running = false;
			run("lifecycle");
			// Spring does not wait for an asynchronous listener.
			await("the hooks").until(() -> this.hooks.stream().allMatch((hook) -> hook.result().isDone()));
		}

		@Override
		public boolean isRunning() {
			return this.running;
		}

	}

	@EnableScheduling
	static class Billing {

		private final AtomicInteger runs = new AtomicInteger();

		private final AtomicInteger finishedRuns = new AtomicInteger();

		private final CountDownLatch released = new CountDownLatch(1);

		@OnOwner("billing")
		@Scheduled(fixedDelay = 20)
		void bill() {
			this.runs.incrementAndGet();
			blockUntil(this.released, "the end of the run");
			this.finishedRuns.incrementAndGet();
		}

		void finish() {
			this.released.countDown();
		}

		int runs() {
			return this.runs.get();
		}

		int finishedRuns() {
			return this.finishedRuns.get();
		}

	}

}
