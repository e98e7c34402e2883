package io.membership.workload;

import java.util.Map;
import java.util.concurrent.CountDownLatch;

import ch.qos.logback.classic.Level;
import io.membership.bus.RemoteEvent;
import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;
import io.membership.cluster.Cluster;
import io.membership.discovery.OnServiceChange;
import io.membership.discovery.ServiceRegisteredEvent;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.OnUserEvent;
import io.membership.spring.QueryHandlerException;
import io.membership.spring.event.MemberUpdatedEvent;
import io.membership.testing.ExpectedError;
import io.membership.testing.RecordedLog;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static io.membership.testing.Eventually.awaitLatch;
import static io.membership.testing.Eventually.blockUntil;
import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** An error tracker sees the exceptions of application code that no caller receives. */
@ExpectedError({ "A listener of", "The listener of", "FailingListeners." })
@Tag("ci")
class FailingListenerTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class);

	@Test
	void aFailedListenerIsLoggedAsAnErrorAndAFailedQueryIsLeftToItsCaller() {
		this.applications.withSources(FailingListeners.class).start("failing");
		ConfigurableApplicationContext peer = this.applications.start("peer");
		ClusterTemplate cluster = peer.getBean(ClusterTemplate.class);
		eventually(() -> assertThat(cluster.members()).hasSize(2));
		try (RecordedLog log = new RecordedLog("io.membership", Level.WARN)) {
			assertThatExceptionOfType(QueryHandlerException.class)
				.isThrownBy(() -> cluster.ask("failing", "version").answer(String.class));
			cluster.updateTags(Map.of("version", "2"));
			cluster.publish("deploy", "1.2");
			peer.publishEvent(new Note("text"));
			peer.getBean(LocalServices.class).register(ServiceRegistration.of(ServiceDefinition.of("stock", 80)));
			eventually(() -> assertThat(String.join("\n", log.messagesWithStackTraces())).contains("Bug in memberEvent",
					"Bug in userEvent", "Bug in remoteEvent", "Bug in serviceEvent", "Bug in serviceChange",
					"Bug in heartbeat", "Bug in query"));
			assertThat(log.messagesAt(Level.WARN)).filteredOn((warning) -> warning.matches(".*[lL]istener.*"))
				.singleElement()
				.asString()
				.contains("FailingListeners.query");
		}
	}

	@Test
	void aListenerOfARemoteEventThatFailsBecauseItsMemberHasLeftIsOnlyAWarning() {
		ConfigurableApplicationContext leaving = this.applications.withSources(PublishingListener.class)
			.start("leaving");
		ConfigurableApplicationContext peer = this.applications.start("peer");
		PublishingListener listener = leaving.getBean(PublishingListener.class);
		peer.publishEvent(new Note("text"));
		awaitLatch(listener.entered, "the listener");
		try (RecordedLog log = new RecordedLog("io.membership", Level.WARN)) {
			result(leaving.getBean(Cluster.class).leave(), "the leave");
			listener.released.countDown();
			eventually(() -> assertThat(log.messagesWithStackTraces())
				.anyMatch((line) -> line.contains("has left the cluster")));
			assertThat(log.messagesAt(Level.ERROR)).isEmpty();
		}
	}

	@RemoteEvent
	record Note(String text) {
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

	static class PublishingListener {

		private final CountDownLatch entered = new CountDownLatch(1);

		private final CountDownLatch released = new CountDownLatch(1);

		private final ClusterTemplate cluster;

		PublishingListener(ClusterTemplate cluster) {
			this.cluster = cluster;
		}

		@EventListener(Note.class)
		void publish() {
			this.entered.countDown();
			blockUntil(this.released, "the leave");
			this.cluster.publish("handled", null).join();
		}

	}

	static class FailingListeners {

		@EventListener(MemberUpdatedEvent.class)
		void memberEvent() {
			throw new IllegalStateException("Bug in memberEvent");
		}

		@OnUserEvent("deploy")
		void userEvent() {
			throw new IllegalStateException("Bug in userEvent");
		}

		@EventListener(Note.class)
		void remoteEvent() {
			throw new IllegalStateException("Bug in remoteEvent");
		}

		@EventListener(ServiceRegisteredEvent.class)
		void serviceEvent() {
			throw new IllegalStateException("Bug in serviceEvent");
		}

		@OnServiceChange("stock")
		void serviceChange() {
			throw new IllegalStateException("Bug in serviceChange");
		}

		@EventListener(HeartbeatEvent.class)
		void heartbeat() {
			throw new IllegalStateException("Bug in heartbeat");
		}

		@OnQuery("version")
		String query() {
			throw new IllegalStateException("Bug in query");
		}

	}

}
