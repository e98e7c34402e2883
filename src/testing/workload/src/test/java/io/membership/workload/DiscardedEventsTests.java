package io.membership.workload;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import ch.qos.logback.classic.Level;
import io.membership.bus.RemoteEvent;
import io.membership.catalog.CatalogEvent;
import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceCatalog;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;
import io.membership.cluster.Cluster;
import io.membership.cluster.SerfEvent;
import io.membership.internal.spi.Mailbox;
import io.membership.jobs.CoordinationEvent;
import io.membership.jobs.internal.JobsRuntime;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.OnUserEvent;
import io.membership.testing.Eventually;
import io.membership.testing.RecordedLog;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** Fails the startup of an application while events of every kind wait for it. */
@Tag("ci")
class DiscardedEventsTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class);

	/** Receives each event after it has been queued for the application. */
	private final List<Object> queued = new CopyOnWriteArrayList<>();

	private RecordedLog log;

	@AfterEach
	void closeLog() {
		if (this.log != null) {
			this.log.close();
		}
	}

	@Test
	void theWarningsNameEachKindOfEventAndSayThatNothingNeedsDoing() {
		ConfigurableApplicationContext peer = this.applications.start("peer");
		failToStart((context) -> sendEveryKindOfEvent(peer, context));
		assertThat(this.log.messagesAt(Level.WARN))
			.allSatisfy((line) -> assertThat(line).doesNotContain("$$Lambda")
				.startsWith("Discarded ")
				.contains("failed startup", "no action"))
			.anySatisfy((line) -> assertThat(line).contains("of member events"))
			.anySatisfy((line) -> assertThat(line).contains("of user events"))
			.anySatisfy((line) -> assertThat(line).contains("of queries"))
			.anySatisfy((line) -> assertThat(line).contains("@OnUserEvent methods"))
			.anySatisfy((line) -> assertThat(line).contains("@OnQuery methods"))
			.anySatisfy((line) -> assertThat(line).contains("of remote events"))
			.anySatisfy((line) -> assertThat(line).contains("of service events"))
			.anySatisfy((line) -> assertThat(line).contains("of quorum and owner events"));
	}

	@Test
	void theWarningAlsoNamesTheEventsOfTheMemberlistProtocol() {
		// The member's own join is waiting.
		failToStart((context) -> {
		}, "membership.protocol=memberlist");
		assertThat(this.log.messagesAt(Level.WARN))
			.anySatisfy((line) -> assertThat(line).startsWith("Discarded ").contains("of member events and messages"));
	}

	private void failToStart(Consumer<ApplicationContext> lastStep, String... properties) {
		assertThatException()
			.isThrownBy(
					() -> this.applications.withInitializer((context) -> context.registerBean(FailingLifecycle.class,
							() -> new FailingLifecycle(context, lastStep)))
						.start("failing", properties))
			.havingRootCause()
			.withMessage("No broker");
	}

	private void sendEveryKindOfEvent(ConfigurableApplicationContext peer, ApplicationContext context) {
		ClusterTemplate cluster = peer.getBean(ClusterTemplate.class);
		context.getBean(Cluster.class).subscribe(this.queued::add);
		context.getBean(ServiceCatalog.class).subscribe(this.queued::add);
		eventually(() -> assertThat(cluster.members()).hasSize(2));
		peer.publishEvent(new Note("text"));
		result(cluster.publish("note", "text"), "the user event");
		cluster.ask("failing", "echo").payload("text").timeout(Eventually.TIMEOUT).answerAsync(String.class);
		result(context.getBean(LocalServices.class).register(ServiceRegistration.of(ServiceDefinition.of("stock", 80))),
				"the registration");
		eventually(() -> assertThat(this.queued).hasAtLeastOneElementOfType(SerfEvent.User.class)
			.hasAtLeastOneElementOfType(SerfEvent.Query.class)
			.hasAtLeastOneElementOfType(CatalogEvent.class)
			.hasAtLeastOneElementOfType(CoordinationEvent.class));
		// Waits until the remote event has been acknowledged.
		peer.close();
	}

	private final class FailingLifecycle implements SmartLifecycle, SmartInitializingSingleton {

		private final ApplicationContext context;

		private final Consumer<ApplicationContext> lastStep;

		FailingLifecycle(ApplicationContext context, Consumer<ApplicationContext> lastStep) {
			this.context = context;
			this.lastStep = lastStep;
		}

		@Override
		public void afterSingletonsInstantiated() {
			this.context.getBean(JobsRuntime.class)
				.coordination()
				.subscribePaused(DiscardedEventsTests.this.queued::add)
				.resume();
		}

		@Override
		public void start() {
			this.lastStep.accept(this.context);
			// Spring Boot resets the logging system when an application starts.
			DiscardedEventsTests.this.log = new RecordedLog(Mailbox.class.getName());
			throw new IllegalStateException("No broker");
		}

		@Override
		public void stop() {
		}

		@Override
		public boolean isRunning() {
			return false;
		}

	}

	@RemoteEvent
	record Note(String text) {
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@Bean
		@ConditionalOnProperty(name = "membership.protocol", havingValue = "serf", matchIfMissing = true)
		Handlers handlers() {
			return new Handlers();
		}

	}

	static class Handlers {

		@OnUserEvent("note")
		void onNote(String text) {
		}

		@OnQuery("echo")
		String echo(String text) {
			return text;
		}

	}

}
