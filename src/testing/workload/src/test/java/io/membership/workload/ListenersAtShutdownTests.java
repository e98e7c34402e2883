package io.membership.workload;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import ch.qos.logback.classic.Level;
import io.membership.bus.RemoteEvent;
import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;
import io.membership.channel.Channels;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.cluster.Cluster;
import io.membership.discovery.OnServiceChange;
import io.membership.jobs.event.OwnersChangedEvent;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.OnUserEvent;
import io.membership.spring.event.MemberEvent;
import io.membership.spring.event.QueryEvent;
import io.membership.spring.event.UserEvent;
import io.membership.testing.Eventually;
import io.membership.testing.JavaCommand;
import io.membership.testing.RecordedLog;
import io.membership.testing.RequiresProgram;
import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.awaitLatch;
import static io.membership.testing.Eventually.blockUntil;
import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/** Closes an application while each kind of listener and handler is running. */
@Tag("ci")
class ListenersAtShutdownTests {

	private static final String WARNING = "still running";

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.suspicion.multiplier=100");

	private final CountDownLatch release = new CountDownLatch(1);

	private Application peer;

	private RecordedLog log;

	@BeforeEach
	void startPeer() {
		this.peer = this.applications.start("peer").getBean(Application.class);
	}

	@AfterEach
	void releaseListener() {
		this.release.countDown();
		if (this.log != null) {
			this.log.close();
		}
	}

	@ParameterizedTest
	@EnumSource
	@Verifies("shutdown-listeners")
	void theMemberStaysInTheClusterUntilARunningListenerHasFinished(Kind kind) {
		Application application = start();
		ClusterTemplate cluster = application.context.getBean(ClusterTemplate.class);
		CompletableFuture<String> answer = new CompletableFuture<>();
		runInListener(application, kind, () -> {
			blockUntil(this.release, "the release");
			answer.complete(cluster.ask("peer", "echo").payload("done").answer(String.class));
		});
		Thread closing = closeUntilItWaits(application);
		assertThat(cluster.self().isPresent()).isTrue();
		this.release.countDown();
		await("the shutdown").until(() -> !closing.isAlive());
		assertThat(answer).isCompletedWithValue("done");
		assertThat(warnings()).noneMatch((line) -> line.contains(WARNING));
	}

	@ParameterizedTest
	@EnumSource(names = { "MEMBER_EVENT", "REMOTE_EVENT", "ON_QUERY" })
	@Verifies("shutdown-listeners")
	void aListenerThatOutlastsTheWaitCausesOneWarning(Kind kind) {
		Application application = start("spring.lifecycle.timeout-per-shutdown-phase=3s");
		runInListener(application, kind, () -> blockUntil(this.release, "the release"));
		application.context.close();
		assertThat(warnings()).filteredOn((line) -> line.contains(WARNING))
			.singleElement()
			.asString()
			.contains("Tasks at shutdown");
	}

	@Test
	void aListenerThatStartsAfterTheWaitForTasksIsAlsoAwaited() {
		Application application = start();
		Cluster cluster = application.context.getBean(Cluster.class);
		CountDownLatch entered = new CountDownLatch(1);
		cluster.subscribeToMembers((change, member) -> {
			if (!member.isPresent()) {
				entered.countDown();
				blockUntil(this.release, "the release");
			}
		});
		Thread closing = new Thread(application.context::close);
		closing.start();
		awaitLatch(entered, "the event for the member's own leave");
		await("the member's stop").until(() -> !cluster.memberlist().isRunning());
		awaitWaitingForListeners(closing);
		this.release.countDown();
		await("the shutdown").until(() -> !closing.isAlive());
		assertThat(warnings()).noneMatch((line) -> line.contains(WARNING));
	}

	@ParameterizedTest
	@EnumSource(names = { "MEMBER_EVENT", "REMOTE_EVENT", "ON_QUERY", "QUERY_EVENT" })
	void aListenerThatClosesTheContextNeitherWaitsForItselfNorIsReported(Kind kind) {
		Application application = start("spring.lifecycle.timeout-per-shutdown-phase=10m");
		CompletableFuture<Boolean> closed = new CompletableFuture<>();
		runInListener(application, kind, () -> {
			application.context.close();
			closed.complete(true);
		});
		result(closed, "the shutdown");
		assertThat(warnings()).noneMatch((line) -> line.contains(WARNING));
	}

	@Test
	void aListenerThatExitsTheJvmIsNeitherAwaitedNorReported(@TempDir Path folder) throws Exception {
		Path output = folder.resolve("output.log");
		List<String> command = JavaCommand.ofApplication();
		command.add(ExitingHandler.class.getName());
		Process process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile()).start();
		try {
			assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("the exit").isTrue();
			assertThat(process.exitValue()).as(Files.readString(output)).isEqualTo(ExitingHandler.STATUS);
			assertThat(output).content().contains("has left").doesNotContain(WARNING);
		}
		finally {
			process.destroyForcibly();
		}
	}

	@Test
	@RequiresProgram("sh")
	void aScriptForTheMembersOwnLeaveCanFinish(@TempDir Path folder) {
		Path done = folder.resolve("done");
		start("membership.event-handler.shell=true",
				"membership.event-handlers=member-leave=sleep 0.5; touch " + done).context
			.close();
		assertThat(done).exists();
		assertThat(warnings()).noneMatch((line) -> line.contains(WARNING));
	}

	@Test
	@RequiresProgram("sh")
	void aScriptThatOutlastsTheWaitIsKilledWithOneWarning(@TempDir Path folder) {
		Path started = folder.resolve("started");
		Application application = start("membership.event-handler.shell=true",
				"membership.event-handlers=user:slow=touch " + started + "; sleep 600");
		this.peer.context.getBean(ClusterTemplate.class).publish("slow", null);
		eventually(() -> assertThat(started).exists());
		application.context.close();
		assertThat(warnings()).filteredOn((line) -> line.contains(WARNING))
			.singleElement()
			.asString()
			.contains("sleep 600");
	}

	private Application start(String... properties) {
		Application application = this.applications.start("a", properties).getBean(Application.class);
		eventually(() -> assertThat(this.peer.context.getBean(ClusterTemplate.class).members()).hasSize(2));
		// Starting an application resets the logging system.
		this.log = new RecordedLog("io.membership", Level.WARN);
		return application;
	}

	/** Causes events of a kind, and returns when the action has begun in its listener. */
	private void runInListener(Application application, Kind kind, Runnable action) {
		CountDownLatch entered = new CountDownLatch(1);
		application.armed.set(new Action(kind, () -> {
			entered.countDown();
			action.run();
		}));
		ConfigurableApplicationContext sender = this.peer.context;
		ClusterTemplate cluster = sender.getBean(ClusterTemplate.class);
		switch (kind) {
			case MEMBER_EVENT, OWNERS_EVENT, SUBSCRIPTION -> cluster.updateTags(Map.of("version", "2"));
			case USER_EVENT, ON_USER_EVENT -> cluster.publish("note", null);
			case QUERY_EVENT, ON_QUERY ->
				cluster.ask("a", kind.name()).timeout(Eventually.TIMEOUT.multipliedBy(5)).answerAsync(String.class);
			case REMOTE_EVENT -> sender.publishEvent(new Note("text"));
			case ON_SERVICE_CHANGE, HEARTBEAT_EVENT ->
				sender.getBean(LocalServices.class).register(ServiceRegistration.of(ServiceDefinition.of("stock", 80)));
			case REPLICATED_STATE -> this.peer.channel.broadcast(new byte[1]);
		}
		awaitLatch(entered, "the listener");
	}

	private static Thread closeUntilItWaits(Application application) {
		Thread closing = new Thread(application.context::close);
		closing.start();
		awaitWaitingForListeners(closing);
		return closing;
	}

	private static void awaitWaitingForListeners(Thread closing) {
		await("the wait for listeners").until(() -> !closing.isAlive() || isWaitingForListeners(closing));
		assertThat(closing.isAlive()).as("the shutdown waits").isTrue();
	}

	private static boolean isWaitingForListeners(Thread closing) {
		List<String> classes = Stream.of(closing.getStackTrace()).map(StackTraceElement::getClassName).toList();
		return classes.contains("io.membership.internal.spi.RunningListeners")
				&& classes.contains("java.util.concurrent.locks.LockSupport");
	}

	private List<String> warnings() {
		return this.log.messagesAt(Level.WARN);
	}

	enum Kind {

		MEMBER_EVENT, USER_EVENT, ON_USER_EVENT, QUERY_EVENT, ON_QUERY, REMOTE_EVENT, ON_SERVICE_CHANGE,
		HEARTBEAT_EVENT, OWNERS_EVENT, REPLICATED_STATE, SUBSCRIPTION

	}

	private record Action(Kind kind, Runnable work) {
	}

	@RemoteEvent
	record Note(String text) {
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application implements ReplicatedState {

		/** Runs once, in the next listener of its kind. */
		private final AtomicReference<Action> armed = new AtomicReference<>();

		private final ConfigurableApplicationContext context;

		private volatile StateChannel channel;

		Application(ConfigurableApplicationContext context) {
			this.context = context;
		}

		private void runIfArmed(Kind kind) {
			Action action = this.armed.get();
			if (action != null && action.kind() == kind && this.armed.compareAndSet(action, null)) {
				action.work().run();
			}
		}

		@EventListener(ApplicationStartedEvent.class)
		void subscribe() {
			Cluster cluster = this.context.getBean(Cluster.class);
			cluster.subscribe((event) -> runIfArmed(Kind.SUBSCRIPTION));
			this.channel = Channels.of(cluster).open(StateChannelConfig.of("notes"), this);
			this.channel.catchUp(Eventually.TIMEOUT).join();
		}

		@Override
		public void merge(byte[] change) {
			runIfArmed(Kind.REPLICATED_STATE);
		}

		@Override
		public byte[] snapshot() {
			return new byte[0];
		}

		@EventListener(MemberEvent.class)
		void onMemberEvent() {
			runIfArmed(Kind.MEMBER_EVENT);
		}

		@EventListener(UserEvent.class)
		void onUserEvent() {
			runIfArmed(Kind.USER_EVENT);
		}

		@OnUserEvent("note")
		void handleUserEvent() {
			runIfArmed(Kind.ON_USER_EVENT);
		}

		@EventListener(QueryEvent.class)
		void onQueryEvent() {
			runIfArmed(Kind.QUERY_EVENT);
		}

		@OnQuery("ON_QUERY")
		void handleQuery() {
			runIfArmed(Kind.ON_QUERY);
		}

		@OnQuery("echo")
		String echo(String text) {
			return text;
		}

		@EventListener(Note.class)
		void onRemoteEvent() {
			runIfArmed(Kind.REMOTE_EVENT);
		}

		@OnServiceChange("stock")
		void onServiceChange() {
			runIfArmed(Kind.ON_SERVICE_CHANGE);
		}

		@EventListener(HeartbeatEvent.class)
		void onHeartbeat() {
			runIfArmed(Kind.HEARTBEAT_EVENT);
		}

		@EventListener(OwnersChangedEvent.class)
		void onOwnersChanged() {
			runIfArmed(Kind.OWNERS_EVENT);
		}

	}

	/** A program whose shutdown hook closes the context while a handler is exiting. */
	@EnableAutoConfiguration
	public static class ExitingHandler {

		static final int STATUS = 42;

		@OnQuery("exit")
		void exit() {
			System.exit(STATUS);
		}

		public static void main(String[] arguments) {
			TestApplications.of(ExitingHandler.class)
				.startAlone("a", "spring.lifecycle.timeout-per-shutdown-phase=10m")
				.getBean(ClusterTemplate.class)
				.ask("a", "exit")
				.timeout(Eventually.TIMEOUT.multipliedBy(5))
				.answer(String.class);
		}

	}

}
