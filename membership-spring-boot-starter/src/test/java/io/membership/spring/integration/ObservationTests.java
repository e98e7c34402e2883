package io.membership.spring.integration;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.OnUserEvent;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.autoconfigure.actuate.MembershipMetricsAutoConfiguration;
import io.membership.spring.autoconfigure.actuate.MembershipObservationAutoConfiguration;
import io.membership.spring.internal.spi.MessageObserver;
import io.membership.spring.observation.DefaultMessageProcessObservationConvention;
import io.membership.spring.observation.MessageProcessObservationContext;
import io.membership.spring.observation.MessageProcessObservationConvention;
import io.membership.spring.observation.MessageSendObservationContext;
import io.membership.testing.Eventually;
import io.micrometer.common.KeyValue;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Observations of the messages that an application sends and handles. */
@Tag("ci")
class ObservationTests {

	private static final Duration DEADLINE = Eventually.TIMEOUT;

	private final Recorder recorder = new Recorder();

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(MembershipAutoConfiguration.class, MembershipObservationAutoConfiguration.class))
		.withBean(Methods.class)
		.withPropertyValues("membership.bind-address=127.0.0.1", "membership.bind-port=0", "membership.profile=local",
				"membership.node-name=self");

	@Test
	void aQueryAndItsHandlerAreObserved() {
		observed((template) -> {
			assertThat(template.query("load").timeout(DEADLINE).answers(String.class)).hasSize(1);
			eventually(() -> assertThat(this.recorder.stopped).contains(
					new Stopped("membership.message.send", Map.of("name", "load", "type", "query", "answers", "1"),
							null),
					new Stopped("membership.message.process",
							Map.of("name", "load", "type", "query", "method", "ObservationTests.Methods.load"), null)));
		});
	}

	@Test
	void aUserEventIsObservedUnderANameThatItsHandlerDeclares() {
		observed((template) -> {
			template.publish("deploy", "shop").join();
			eventually(() -> assertThat(this.recorder.stopped).contains(
					new Stopped("membership.message.send", Map.of("name", "deploy", "type", "event"), null),
					new Stopped("membership.message.process",
							Map.of("name", "deploy", "type", "event", "method", "ObservationTests.Methods.deploy"),
							null),
					new Stopped("membership.message.process",
							Map.of("name", "*", "type", "event", "method", "ObservationTests.Methods.any"), null)));
		});
	}

	@Test
	void aHandlerContinuesTheSpanOfTheSender() {
		String span = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
		this.recorder.headers = Map.of("traceparent", span, "tracestate", "other=1");
		observed((template) -> {
			template.query("load").timeout(DEADLINE).answers(String.class);
			template.publish("deploy", "shop").join();
			eventually(() -> assertThat(this.recorder.spans).containsOnly(span).hasSize(3));
		});
	}

	@Test
	void aHandlerStartsANewSpanWithoutAW3cTraceContext() {
		this.recorder.headers = Map.of("b3", "4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-1");
		observed((template) -> {
			template.query("load").timeout(DEADLINE).answers(String.class);
			eventually(() -> assertThat(this.recorder.spans).containsExactly("none"));
		});
	}

	@Test
	void anObservationEndsWithTheFailureOfAHandler() {
		observed((template) -> {
			assertThat(template.query("broken").timeout(DEADLINE).answers(String.class)).isEmpty();
			assertThat(template.query("broken-later").timeout(DEADLINE).answers(String.class)).isEmpty();
			eventually(() -> assertThat(this.recorder.stopped).extracting(Stopped::error)
				.contains("broken", "broken later"));
		});
	}

	@Test
	void theTimerOfACallHasItsExceptionAsATag() {
		withMeters((template, meters) -> {
			template.ask("self", "load").timeout(DEADLINE).answerAsync(String.class);
			template.ask("self", "broken").timeout(DEADLINE).answerAsync(String.class);
			template.ask("other", "load").timeout(DEADLINE).answerAsync(String.class);
			template.ask("self", "silent").timeout(Duration.ofMillis(50)).answerAsync(String.class);
			eventually(() -> assertThat(meters.find("membership.message.send").timers())
				.extracting((timer) -> timer.getId().getTag("error"))
				.containsExactlyInAnyOrder("none", "QueryHandlerException", "UnknownMemberException",
						"QueryTimeoutException"));
		});
	}

	@Test
	void onlyAHundredMessageNamesGetMeters() {
		withMeters((template, meters) -> {
			IntStream.range(0, 300).forEach((i) -> template.publish("order-" + i, null).join());
			assertThat(meters.getMeters()
				.stream()
				.filter((meter) -> meter.getId().getName().startsWith("membership.message.send"))
				.map((meter) -> meter.getId().getTag("name"))
				.distinct()).hasSize(100);
		});
	}

	private void withMeters(BiConsumer<ClusterTemplate, MeterRegistry> test) {
		this.runner.withBean(SimpleMeterRegistry.class)
			.withConfiguration(AutoConfigurations.of(MetricsAutoConfiguration.class, ObservationAutoConfiguration.class,
					MembershipMetricsAutoConfiguration.class))
			.run((context) -> test.accept(context.getBean(ClusterTemplate.class),
					context.getBean(MeterRegistry.class)));
	}

	@Test
	void anObservationEndsWithTheReasonWhyAMessageWasNotSent() {
		observed((template) -> {
			assertThatIllegalArgumentException().isThrownBy(() -> template.publish("large", new byte[100_000]));
			assertThatIllegalArgumentException().isThrownBy(() -> template.query("large")
				.payload(new byte[100_000])
				.timeout(Duration.ofMillis(300))
				.answers(String.class));
			eventually(() -> assertThat(this.recorder.stopped).filteredOn((each) -> each.keys.containsValue("large"))
				.hasSize(2)
				.extracting(Stopped::error)
				.doesNotContainNull());
		});
	}

	@Test
	void aCustomConventionReplacesTheDefault() {
		this.runner.withBean(ObservationRegistry.class, this.recorder::registry)
			.withBean(MessageProcessObservationConvention.class, OwnConvention::new)
			.run((context) -> {
				context.getBean(ClusterTemplate.class).query("load").timeout(DEADLINE).answers(String.class);
				eventually(() -> assertThat(this.recorder.stopped).extracting(Stopped::name).contains("own.name"));
			});
	}

	@Test
	void theClusterKeyMatchesTheMeterTag() {
		this.runner.withBean(ObservationRegistry.class, this.recorder::registry)
			.withPropertyValues("membership.cluster-name=eu")
			.run((context) -> {
				context.getBean(ClusterTemplate.class).query("load").timeout(DEADLINE).answers(String.class);
				eventually(() -> assertThat(this.recorder.stopped).hasSize(2)
					.allSatisfy((each) -> assertThat(each.keys).containsEntry("membership.cluster", "eu")));
			});
	}

	@Test
	void messagesArriveWithoutARegistryAndWithoutMicrometer() {
		this.runner.run((context) -> assertThat(context).doesNotHaveBean(MessageObserver.class));
		this.runner.withClassLoader(new FilteredClassLoader("io.micrometer")).run((context) -> {
			assertThat(context).doesNotHaveBean(MessageObserver.class);
			assertThat(context.getBean(ClusterTemplate.class).query("load").timeout(DEADLINE).answers(String.class))
				.hasSize(1);
		});
	}

	@Test
	void theLogLinesOfHandlersNameTheMember() {
		this.runner.run((context) -> {
			ClusterTemplate template = context.getBean(ClusterTemplate.class);
			assertThat(template.query("scope").timeout(DEADLINE).answers(String.class)).containsValue("self");
			template.publish("scope", null).join();
			eventually(() -> assertThat(context.getBean(Methods.class).scopes).containsOnly("event self"));
		});
	}

	private void observed(Consumer<ClusterTemplate> test) {
		this.runner.withBean(ObservationRegistry.class, this.recorder::registry)
			.run((context) -> test.accept(context.getBean(ClusterTemplate.class)));
	}

	private record Stopped(String name, Map<String, String> keys, @Nullable String error) {

	}

	private static final class Recorder implements ObservationHandler<Observation.Context> {

		private final Queue<Stopped> stopped = new ConcurrentLinkedQueue<>();

		/** What a tracer would send with a message. */
		private Map<String, String> headers = Map.of();

		/** What a tracer would find in the received messages. */
		private final Queue<String> spans = new ConcurrentLinkedQueue<>();

		ObservationRegistry registry() {
			ObservationRegistry registry = ObservationRegistry.create();
			registry.observationConfig().observationHandler(this);
			return registry;
		}

		@Override
		public void onStart(Observation.Context context) {
			if (context instanceof MessageSendObservationContext sent) {
				this.headers.forEach((name, value) -> sent.getSetter().set(sent.getCarrier(), name, value));
			}
			else if (context instanceof MessageProcessObservationContext received) {
				String span = received.getGetter().get(received.getCarrier(), "traceparent");
				this.spans.add(Objects.requireNonNullElse(span, "none"));
			}
		}

		@Override
		public void onStop(Observation.Context context) {
			Throwable error = context.getError();
			this.stopped.add(new Stopped(context.getName(),
					context.getAllKeyValues().stream().collect(Collectors.toMap(KeyValue::getKey, KeyValue::getValue)),
					(error != null) ? error.getMessage() : null));
		}

		@Override
		public boolean supportsContext(Observation.Context context) {
			return true;
		}

	}

	private static final class OwnConvention extends DefaultMessageProcessObservationConvention {

		@Override
		public String getName() {
			return "own.name";
		}

	}

	static class Methods {

		private final Queue<String> scopes = new ConcurrentLinkedQueue<>();

		@OnQuery("scope")
		String scope() {
			return MDC.get("membership.member");
		}

		@OnUserEvent("scope")
		void scopeOfEvent() {
			this.scopes.add("event " + scope());
		}

		@OnQuery("load")
		String load() {
			return "0.5";
		}

		@OnQuery("silent")
		CompletableFuture<String> silent() {
			return new CompletableFuture<>();
		}

		@OnQuery("broken")
		String broken() {
			throw new IllegalStateException("broken");
		}

		@OnQuery("broken-later")
		CompletableFuture<String> brokenLater() {
			return CompletableFuture.failedFuture(new IllegalStateException("broken later"));
		}

		@OnUserEvent("deploy")
		void deploy(String what) {
		}

		@OnUserEvent
		void any() {
		}

	}

}
