package io.membership.bus.internal;

import java.util.List;

import ch.qos.logback.classic.Level;
import io.membership.bus.ReceivedRemoteEvent;
import io.membership.bus.RemoteEvent;
import io.membership.bus.RemoteEventsLostEvent;
import io.membership.bus.autoconfigure.MembershipRemoteEventsAutoConfiguration;
import io.membership.bus.internal.cache.CacheClock;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.internal.spi.MessageObserver;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.event.TransactionalEventListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** A remote event reaches a listener as a local one does, or the startup says why not. */
class ListenerParityTests {

	@Test
	void theAnnotationAppliesToSubtypes() {
		try (SimulatedApplications applications = new SimulatedApplications()) {
			applications.start(0, MessageObserver.NONE);
			ApplicationContext sender = applications.start(1, MessageObserver.NONE);
			sender.publishEvent(new Placed(1));
			sender.publishEvent(Signal.WITH_BODY);
			assertThat(applications.received()).containsExactly(new Placed(1), Signal.WITH_BODY);
		}
	}

	@Test
	void anEventArrivesBeforeTheEventsThatItsListenersPublish() {
		try (SimulatedApplications applications = new SimulatedApplications()) {
			applications.start(0, MessageObserver.NONE);
			applications.start(1, MessageObserver.NONE, FollowUp.class).publishEvent(new Untyped("first"));
			assertThat(applications.received()).containsExactly(new Untyped("first"), Signal.PLAIN);
		}
	}

	@Test
	void aGenericEventIsRefusedAtStartupAndWhenItIsPublished() {
		// local, so that only a context that names it finds it
		@RemoteEvent
		class Generic<T> {

			public T value;

		}
		runner(Generic.class.getName()).run((context) -> assertThat(context).getFailure()
			.hasMessageContaining("Generic is a @RemoteEvent with type parameters"));
		try (SimulatedApplications applications = new SimulatedApplications()) {
			ApplicationContext sender = applications.start(0, MessageObserver.NONE);
			assertThatIllegalArgumentException().isThrownBy(() -> sender.publishEvent(new Generic<>()))
				.withMessageContaining("type parameters");
		}
	}

	@Test
	void theStartupWarnsOfUntypedFields() {
		assertThat(messages(getClass().getPackageName(), Level.WARN)).singleElement()
			.asString()
			.contains("Untyped.value", "as maps");
	}

	@ParameterizedTest
	@ValueSource(classes = { OnlyReceived.class, OnlyLost.class })
	void aTransactionalListenerThatIsNeverCalledIsRefused(Class<?> listener) {
		runner("com.example").withBean(listener)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll(listener.getName(), "never called"));
	}

	@Test
	void aListenerWhoseWorkSpringModulithWouldRepeatIsRefused() {
		ApplicationContextRunner modulith = runner(getClass().getPackageName()).withBean(Listeners.class)
			.withBean("eventPublicationRegistry", Object.class);
		modulith.run((context) -> assertThat(context).getFailure()
			.hasMessageContainingAll("afterCommit", "Spring Modulith"));
		modulith.withPropertyValues("spring.modulith.events.registry-trigger-annotation=com.example.Recorded")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void aTransactionalListenerThatRunsOnlyOnThePublisherIsNamedWithoutAWarning() {
		assertThat(messages(getClass().getPackageName(), Level.INFO)).singleElement()
			.asString()
			.contains("afterCommit(", "outside a transaction")
			.doesNotContain("fallbackExecution");
	}

	@Test
	void aTransactionManagerMayHaveAnImmutableListOfListeners() {
		DataSourceTransactionManager manager = new DataSourceTransactionManager();
		TransactionExecutionListener listener = new TransactionExecutionListener() {
		};
		manager.setTransactionExecutionListeners(List.of(listener));
		new TransactionManagerPostProcessor(new CacheClock()).postProcessBeforeInitialization(manager, "manager");
		assertThat(manager.getTransactionExecutionListeners()).hasSize(3).contains(listener);
	}

	private static List<String> messages(String packages, Level level) {
		try (RecordedLog log = new RecordedLog(RemoteEventsCheck.class.getName())) {
			runner(packages).withBean(Listeners.class).run((context) -> assertThat(context).hasNotFailed());
			return log.messagesAt(level);
		}
	}

	private static ApplicationContextRunner runner(String packages) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(MembershipAutoConfiguration.class,
					MembershipRemoteEventsAutoConfiguration.class))
			.withPropertyValues("membership.bind-address=127.0.0.1", "membership.bind-port=0",
					"membership.profile=local", "membership.remote-events.packages=" + packages);
	}

	@RemoteEvent
	sealed interface OrderEvent {

	}

	record Placed(int id) implements OrderEvent {
	}

	@RemoteEvent
	record Untyped(Object value) {
	}

	@RemoteEvent
	enum Signal {

		PLAIN, WITH_BODY {
		}

	}

	static class FollowUp {

		@EventListener
		@Order(Ordered.HIGHEST_PRECEDENCE)
		Signal follow(Untyped event) {
			return Signal.PLAIN;
		}

	}

	static class OnlyReceived {

		@TransactionalEventListener
		void on(ReceivedRemoteEvent<Placed> event) {
		}

	}

	static class OnlyLost {

		@TransactionalEventListener(RemoteEventsLostEvent.class)
		void on() {
		}

	}

	static class Listeners {

		@TransactionalEventListener
		void afterCommit(OrderEvent event) {
		}

		@TransactionalEventListener(fallbackExecution = true)
		void withFallback(Placed event) {
		}

		@TransactionalEventListener
		void local(String event) {
		}

	}

}
