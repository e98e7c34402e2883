package io.membership.agent.internal.handler;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

import io.membership.agent.autoconfigure.MembershipAgentAutoConfiguration;
import io.membership.internal.spi.Mailbox;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.event.UserEvent;
import io.membership.testing.JavaCommand;
import io.membership.testing.RecordedLog;
import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/** Runs scripts alongside the listeners and handler methods of an application. */
class EventHandlersIntegrationTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.profile=local", "membership.events.queue-capacity=16",
				"membership.event-handler.timeout=10m", "membership.event-handler.environment=LC_ALL,LC_CTYPE");

	@TempDir
	private Path folder;

	private ClusterTemplate cluster;

	private Application application;

	@Test
	void aScriptWithoutAFilterAnswersOnlyTheQueriesThatNoMethodHandles() {
		start("*", "print script");
		CompletableFuture<String> price = ask("price");
		assertThat(result(ask("other"), "the script")).isEqualTo("script\n");
		this.application.price.complete("method");
		assertThat(result(price, "the method")).isEqualTo("method");
	}

	@Test
	@Tag("ci")
	void aMethodInAChildContextKeepsItsQueryUntilThatContextCloses() {
		start("query", "print script");
		try (ConfigurableApplicationContext child = TestApplications.of(Child.class)
			.withParent(this.applications.get("self"))
			.run()) {
			CompletableFuture<String> stock = ask("stock");
			assertThat(result(ask("other"), "the script")).isEqualTo("script\n");
			child.getBean(Child.class).stock.complete("method");
			assertThat(result(stock, "the method")).isEqualTo("method");
		}
		assertThat(result(ask("stock"), "the script")).isEqualTo("script\n");
	}

	@Test
	@Tag("ci")
	void aSlowScriptDelaysNoListenerMethodOrUnhandledQuery() {
		startBusyScript("user,query:price");
		publish("second");
		this.application.price.complete("method");
		assertThat(result(ask("price"), "the method")).isEqualTo("method");
		await("the refusal").until(ask("unknown")::isCompletedExceptionally);
		assertThat(this.folder.resolve("out")).hasContent("got first");
	}

	@Test
	@Tag("ci")
	@Verifies("security-bounded-queues")
	void onlyMatchingEventsAreQueuedAndTheirLossIsLogged() {
		startBusyScript("user:first,user:wanted");
		String listener = "listener that runs the event handler scripts";
		try (RecordedLog log = new RecordedLog(Mailbox.class.getName())) {
			for (int i = 0; i < 16; i++) {
				publish("wanted");
				publish("unwanted");
			}
			assertThat(log.messages()).noneMatch((line) -> line.contains("dropped"));
			publish("wanted");
			eventually(() -> assertThat(log.messages())
				.anyMatch((line) -> line.startsWith("The " + listener + " is too slow: 1 events dropped so far")));
			this.applications.closeAll();
			assertThat(log.messages()).anyMatch((line) -> line.startsWith("Discarded ") && line.contains(listener));
		}
	}

	@Test
	@Tag("ci")
	void aQueryThatExpiresBehindASlowScriptStillRunsItsScript() throws IOException {
		startBusyScript("user,query");
		await("the timeout").until(this.cluster.ask("self", "late")
			.payload("late")
			.timeout(Duration.ofMillis(200))
			.answerAsync(String.class)::isCompletedExceptionally);
		Files.createFile(this.folder.resolve("go"));
		eventually(() -> assertThat(this.folder.resolve("out")).content().endsWith("late\n"));
	}

	private void startBusyScript(String filter) {
		start(filter, "record-event got await-file go record-input");
		publish("first");
		eventually(() -> assertThat(this.folder.resolve("out")).hasContent("got first"));
	}

	private void start(String filter, String steps) {
		String script = JavaCommand.ofProgram(HandlerProgram.class, this.folder.resolve("out").toString())
			.stream()
			.map((argument) -> '"' + argument + '"')
			.collect(Collectors.joining(" "));
		ConfigurableApplicationContext context = this.applications.start("self",
				"membership.event-handlers[0]=" + filter + "=" + script + " " + steps);
		this.cluster = context.getBean(ClusterTemplate.class);
		this.application = context.getBean(Application.class);
	}

	/** Returns when the application's listener has received the event. */
	private void publish(String name) {
		this.application.received.clear();
		this.cluster.publish(name, null);
		eventually(() -> assertThat(this.application.received).containsExactly(name));
	}

	private CompletableFuture<String> ask(String name) {
		return this.cluster.ask("self", name).timeout(Duration.ofMinutes(10)).answerAsync(String.class);
	}

	@ImportAutoConfiguration(MembershipAutoConfiguration.class)
	static class Child {

		private final CompletableFuture<String> stock = new CompletableFuture<>();

		@OnQuery("stock")
		CompletableFuture<String> stock() {
			return this.stock;
		}

	}

	@ImportAutoConfiguration({ MembershipAutoConfiguration.class, MembershipAgentAutoConfiguration.class })
	static class Application {

		private final List<String> received = new CopyOnWriteArrayList<>();

		private final CompletableFuture<String> price = new CompletableFuture<>();

		@EventListener
		void record(UserEvent event) {
			this.received.add(event.getName());
		}

		@OnQuery("price")
		CompletableFuture<String> price() {
			return this.price;
		}

	}

}
