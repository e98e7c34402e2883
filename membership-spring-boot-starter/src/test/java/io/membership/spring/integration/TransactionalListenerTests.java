package io.membership.spring.integration;

import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.event.MemberEvent;
import io.membership.spring.event.MemberJoinedEvent;
import io.membership.spring.event.UserEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationEvent;
import org.springframework.transaction.event.TransactionalEventListener;

import static org.assertj.core.api.Assertions.assertThat;

/** The cluster's events are published outside a transaction. */
class TransactionalListenerTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(MembershipAutoConfiguration.class))
		.withPropertyValues("membership.bind-port=0");

	@ParameterizedTest
	@ValueSource(classes = { ByParameter.class, ByAttribute.class })
	void aListenerThatIsNeverCalledIsRefused(Class<?> listener) {
		this.runner.withBean(listener)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll(listener.getName(), "never called"));
	}

	@Test
	void listenersThatCanBeCalledAreAccepted() {
		this.runner.withBean(Callable.class).run((context) -> assertThat(context).hasNotFailed());
	}

	static class ByParameter {

		@TransactionalEventListener
		void on(MemberEvent event) {
		}

	}

	static class ByAttribute {

		@TransactionalEventListener(UserEvent.class)
		void on() {
		}

	}

	static class Callable {

		@TransactionalEventListener(fallbackExecution = true)
		void joined(MemberJoinedEvent event) {
		}

		@TransactionalEventListener
		void any(ApplicationEvent event) {
		}

	}

}
