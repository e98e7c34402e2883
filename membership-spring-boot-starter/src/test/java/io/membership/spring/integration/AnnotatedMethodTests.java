package io.membership.spring.integration;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;

import io.membership.cluster.Cluster;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.OnUserEvent;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.event.QueryEvent;
import io.membership.spring.event.UserEvent;
import io.membership.testing.Eventually;
import io.membership.testing.ExpectedError;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.event.EventListener;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Methods that take user events and answer queries, and the template that sends them. */
@ExtendWith(OutputCaptureExtension.class)
class AnnotatedMethodTests {

	private static final Duration DEADLINE = Eventually.TIMEOUT;

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(MembershipAutoConfiguration.class, JacksonAutoConfiguration.class))
		.withPropertyValues("membership.bind-address=127.0.0.1", "membership.bind-port=0", "membership.profile=local",
				"membership.node-name=self", "event.name=deploy");

	@Test
	void aUserEventReachesTheMethodsForItsNameConvertedToTheirParameterTypes() {
		with(EventMethods.class, (template, methods) -> {
			template.publish("deploy", new Deployment("shop", 2)).join();
			assertThat(methods.next("event")).isEqualTo("UserEvent[deploy, 27 bytes]");
			assertThat(methods.next("json")).isEqualTo(new Deployment("shop", 2));
			assertThat(methods.next("text and event")).asString().contains("\"what\":\"shop\"").endsWith("deploy");
			assertThat(methods.next("any")).isEqualTo("deploy");
			template.publish("bytes", new byte[] { 1, 2 }).join();
			assertThat((byte[]) methods.next("bytes")).containsExactly(1, 2);
			template.publish("other", null).join();
			assertThat(methods.next("any")).isEqualTo("bytes");
			assertThat(methods.next("any")).isEqualTo("other");
			assertThat(methods.queues.values()).allMatch(BlockingQueue::isEmpty);
		});
	}

	@Test
	@ExpectedError("failed to process the event or query")
	@Verifies("listener-exceptions")
	void aMethodThatThrowsIsLoggedAndTheNextEventArrives(CapturedOutput output) {
		with(EventMethods.class, (template, methods) -> {
			template.publish("bad", "first").join();
			template.publish("bad", "second").join();
			assertThat(methods.next("bad")).isEqualTo("first");
			assertThat(methods.next("bad")).isEqualTo("second");
			template.publish("deploy", "no json").join();
			assertThat(methods.next("event")).isNotNull();
			eventually(() -> assertThat(output).contains("EventMethods.bad failed to process the event or query 'bad'")
				.contains("The payload of 7 bytes is not JSON for a")
				.doesNotContain("no json"));
		});
	}

	@Test
	void theReturnValueOfAMethodIsTheAnswer() {
		with(QueryMethods.class, (template, methods) -> {
			assertThat(answers(template, "text")).containsExactly("hello you");
			assertThat(answers(template, "json")).containsExactly("{\"value\":0.5}");
			assertThat(template.query("json").payload("you").timeout(DEADLINE).answers(Load.class))
				.containsValue(new Load(0.5));
			assertThat(answers(template, "later")).containsExactly("promised");
			assertThat(answers(template, "by-event")).containsExactly("from self");
			assertThat(template.query("bytes")
				.payload(new byte[] { 7 })
				.timeout(DEADLINE)
				.answers(byte[].class)
				.get("self")).containsExactly(7);
		});
	}

	@Test
	void theValueOfAMonoIsTheAnswer() {
		with(ReactiveMethods.class, (template, methods) -> {
			assertThat(answers(template, "mono")).containsExactly("{\"value\":0.5}");
			assertThat(answers(template, "slow-mono")).containsExactly("slow");
			assertThat(answers(template, "promised-mono")).containsExactly("promised");
			assertThat(answers(template, "mono-of-list")).containsExactly("[{\"value\":1.0}]");
			assertThat(answers(template, "generic")).containsExactly("{\"value\":2.0}");
			assertThat(answers(template, "undeclared")).containsExactly("undeclared");
		});
	}

	@Test
	void anEmptyMonoDoesNotAnswerAndAFailedOneIsLogged(CapturedOutput output) {
		with(ReactiveMethods.class, (template, methods) -> {
			assertThat(template.query("empty").timeout(Duration.ofMillis(300)).answers(String.class)).isEmpty();
			// A loaded machine may skip a query whose deadline has passed.
			eventually(() -> {
				assertThat(template.query("void").timeout(Duration.ofMillis(300)).answers(String.class)).isEmpty();
				assertThat(methods.subscribed).isTrue();
			});
			assertThat(template.query("failed").timeout(DEADLINE).answers(String.class)).isEmpty();
			assertThat(template.query("undeclared-flux").timeout(DEADLINE).answers(String.class)).isEmpty();
			eventually(() -> assertThat(output)
				.contains("ReactiveMethods.failed failed to process the event or query 'failed'")
				.contains("ReactiveMethods.undeclaredFlux failed to process the event or query 'undeclared-flux'"));
		});
	}

	@Test
	void withoutReactorACompletionStageIsStillAnAnswer() {
		this.runner.withClassLoader(new FilteredClassLoader("reactor", "org.reactivestreams"))
			.withBean(PromisedText.class)
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void anUnansweredQueryEndsAtItsDeadline() {
		with(QueryMethods.class, (template, methods) -> {
			assertThat(template.query("nothing").payload("you").timeout(Duration.ofMillis(300)).answers(String.class))
				.isEmpty();
			assertThat(template.query("nobody").timeout(Duration.ofMillis(300)).answers(String.class)).isEmpty();
		});
	}

	@Test
	void unsentAnswersDoNotFloodTheLog(CapturedOutput output) {
		with(QueryMethods.class, (template, methods) -> {
			for (int i = 0; i < 20; i++) {
				assertThat(template.query("large").timeout(DEADLINE).answers(String.class)).isEmpty();
			}
			eventually(() -> assertThat(output.getAll().lines().filter((line) -> line.contains("'large' was not sent")))
				.hasSizeBetween(1, 10));
		});
	}

	@Test
	void anAnswerThatIsTooLargeOrCannotBeProducedIsLogged(CapturedOutput output) {
		with(QueryMethods.class, (template, methods) -> {
			eventually(() -> {
				assertThat(template.query("large").timeout(Duration.ofMillis(300)).answers(String.class)).isEmpty();
				assertThat(output).contains("QueryMethods.large to the query 'large' was not sent");
			});
			assertThat(template.query("broken").timeout(DEADLINE).answers(String.class)).isEmpty();
			assertThat(template.query("broken-later").timeout(DEADLINE).answers(String.class)).isEmpty();
			eventually(() -> assertThat(output).contains("exceeds limit of 1048576 bytes")
				.contains("QueryMethods.broken failed to process the event or query 'broken'")
				.contains("QueryMethods.brokenLater failed to process the event or query 'broken-later'"));
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "broken", "broken-later" })
	void theSenderOfAQueryLearnsThatAMethodHasFailedAndDoesNotWait(String name, CapturedOutput output) {
		with(QueryMethods.class, (template, methods) -> {
			assertThat(template.query(name).timeout(Duration.ofMinutes(10)).answersAsync(String.class))
				.succeedsWithin(DEADLINE)
				.isEqualTo(Map.of());
			assertThat(output).contains("could not answer the query '" + name + "': its handler has failed");
		});
	}

	@Test
	void methodsAndListenersGetAnswersToTheirOwnQueries() {
		with(AskingMethods.class, (template, methods) -> {
			template.publish("ask", null).join();
			assertThat(poll(methods.byMethod)).containsExactly("[inner]");
			assertThat(poll(methods.byListener)).containsExactly("[inner]");
		});
	}

	@Test
	@Tag("ci")
	void membersWhoseMethodsQueryEachOtherDoNotDeadlock() {
		this.runner.withBean(AskingMethods.class).run((one) -> {
			String address = "127.0.0.1:" + one.getBean(Cluster.class).memberlist().localMember().address().getPort();
			this.runner.withBean(AskingMethods.class)
				.withPropertyValues("membership.node-name=other", "membership.join=" + address)
				.run((other) -> {
					eventually(() -> assertThat(List.of(one, other))
						.allMatch((each) -> each.getBean(Cluster.class).memberlist().gossipMembers().size() == 2));
					one.getBean(ClusterTemplate.class).publish("ask", null).join();
					for (AskingMethods methods : List.of(one.getBean(AskingMethods.class),
							other.getBean(AskingMethods.class))) {
						assertThat(poll(methods.byMethod)).containsExactly("[inner, inner]", "[inner, inner]");
						assertThat(poll(methods.byListener)).containsExactly("[inner, inner]", "[inner, inner]");
					}
				});
		});
	}

	@Test
	void aMethodReceivesABurstOfUserEventsInOrder() {
		with(BurstMethods.class, (template, methods) -> {
			List<String> sent = IntStream.range(0, 3000).mapToObj(Integer::toString).toList();
			sent.forEach((text) -> template.publish("burst", text));
			eventually(() -> assertThat(methods.received).hasSize(sent.size()));
			assertThat(methods.received).isEqualTo(sent);
		});
	}

	@Test
	void anOversizedPayloadThrowsInTheCaller() {
		with(QueryMethods.class, (template, methods) -> {
			assertThatIllegalArgumentException().isThrownBy(() -> template.publish("deploy", "x".repeat(513)))
				.withMessageContaining("512");
			assertThatIllegalArgumentException()
				.isThrownBy(
						() -> template.query("text").payload("x".repeat(2000)).timeout(DEADLINE).answers(String.class))
				.withMessageContaining("1024");
		});
	}

	@ParameterizedTest
	@MethodSource
	void aMethodThatCannotBeCalledFailsStartup(Class<?> bean, String problem) {
		this.runner.withBean(bean).run((context) -> assertThat(context).getFailure().hasMessageContaining(problem));
	}

	static List<Object[]> aMethodThatCannotBeCalledFailsStartup() {
		return List.of(new Object[] { TwoPayloads.class, "has more than one parameter for the event" },
				new Object[] { WrongEvent.class, "takes a QueryEvent, which is not a UserEvent" },
				new Object[] { EventWithResult.class, "return values of event handlers are ignored" },
				new Object[] { EventWithMono.class, "return values of event handlers are ignored" },
				new Object[] { FluxAnswer.class, "returns a reactor.core.publisher.Flux, but a query has one answer" },
				new Object[] { PublisherAnswer.class, "but a query has one answer" },
				new Object[] { FlowAnswer.class, "but a query has one answer" },
				new Object[] { FutureAnswer.class,
						"returns a java.util.concurrent.Future, but a query has one answer" },
				new Object[] { PromisedFlux.class,
						"returns a reactor.core.publisher.Flux, but a query has one answer" },
				new Object[] { NoName.class, "has no name" },
				new Object[] { TwoAnswers.class, "answers the query 'load', as " });
	}

	@Test
	void withoutJacksonTextAndBytesWorkAndObjectsFailStartup() {
		ApplicationContextRunner without = this.runner.withClassLoader(new FilteredClassLoader(JsonMapper.class));
		without.withBean(EventMethods.class)
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("which needs a PayloadCodec"));
		without.withBean(PromisedText.class).run((context) -> assertThat(context).hasNotFailed());
		without.withBean(JsonAnswer.class)
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("which needs a PayloadCodec"));
		without.run((context) -> {
			ClusterTemplate template = context.getBean(ClusterTemplate.class);
			template.publish("deploy", "text").join();
			assertThatIllegalArgumentException().isThrownBy(() -> template.publish("deploy", new Load(1)))
				.withMessageContainingAll("PayloadCodec bean", "byte[] or String",
						"tools.jackson.core:jackson-databind");
		});
	}

	private <T> void with(Class<T> bean, Use<T> use) {
		this.runner.withBean(bean).run((context) -> {
			assertThat(context).hasNotFailed();
			use.use(context.getBean(ClusterTemplate.class), context.getBean(bean));
		});
	}

	private static List<String> answers(ClusterTemplate template, String name) {
		return List.copyOf(template.query(name).payload("you").timeout(DEADLINE).answers(String.class).values());
	}

	private static <T> T poll(BlockingQueue<T> queue) {
		await("a call of the method").until(() -> !queue.isEmpty());
		return queue.remove();
	}

	@FunctionalInterface
	interface Use<T> {

		void use(ClusterTemplate template, T bean);

	}

	record Deployment(String what, int version) {

	}

	record Load(double value) {

	}

	static class EventMethods {

		final Map<String, BlockingQueue<Object>> queues = new ConcurrentHashMap<>();

		@OnUserEvent("${event.name}")
		void event(UserEvent event) {
			add("event", event.toString());
		}

		@OnUserEvent("deploy")
		void json(Deployment deployment) {
			add("json", deployment);
		}

		@OnUserEvent({ "deploy", "never" })
		private void textAndEvent(String text, UserEvent event) {
			add("text and event", text + event.getName());
		}

		@OnUserEvent("bytes")
		void bytes(byte[] payload) {
			add("bytes", payload);
		}

		@OnUserEvent
		void any(UserEvent event) {
			if (!event.getName().equals("bad")) {
				add("any", event.getName());
			}
		}

		@OnUserEvent("bad")
		void bad(String text) {
			add("bad", text);
			throw new IllegalStateException("on purpose");
		}

		private void add(String method, Object value) {
			this.queues.computeIfAbsent(method, (it) -> new LinkedBlockingQueue<>()).add(value);
		}

		Object next(String method) {
			return poll(this.queues.computeIfAbsent(method, (it) -> new LinkedBlockingQueue<>()));
		}

	}

	static class QueryMethods {

		@OnQuery("text")
		String text(String who) {
			return "hello " + who;
		}

		@OnQuery("json")
		Load json() {
			return new Load(0.5);
		}

		@OnQuery("bytes")
		byte[] bytes(byte[] payload) {
			return payload;
		}

		@OnQuery("later")
		CompletableFuture<String> later() {
			return CompletableFuture.supplyAsync(() -> "promised");
		}

		@OnQuery("by-event")
		void byEvent(QueryEvent event) {
			assertThat(event.getRemaining()).isPositive();
			event.respond("from " + event.getSourceMember());
		}

		@OnQuery("nothing")
		String nothing() {
			return null;
		}

		@OnQuery("large")
		String large() {
			return "x".repeat(2_000_000);
		}

		@OnQuery("broken")
		String broken() {
			throw new IllegalStateException("on purpose");
		}

		@OnQuery("broken-later")
		CompletableFuture<String> brokenLater() {
			return CompletableFuture.failedFuture(new IllegalStateException("on purpose"));
		}

	}

	static class AskingMethods {

		final BlockingQueue<List<String>> byMethod = new LinkedBlockingQueue<>();

		final BlockingQueue<List<String>> byListener = new LinkedBlockingQueue<>();

		private final ClusterTemplate template;

		AskingMethods(ClusterTemplate template) {
			this.template = template;
		}

		@OnUserEvent("ask")
		void ask() {
			this.byMethod.add(answers(this.template, "outer"));
		}

		@EventListener
		void ask(UserEvent event) {
			this.byListener.add(answers(this.template, "outer"));
		}

		@OnQuery("outer")
		String outer() {
			return answers(this.template, "inner").toString();
		}

		@OnQuery("inner")
		String inner() {
			return "inner";
		}

	}

	static class BurstMethods {

		final List<String> received = new CopyOnWriteArrayList<>();

		@OnUserEvent("burst")
		void burst(String text) {
			this.received.add(text);
		}

	}

	static class GenericAnswer<T> {

		private final T answer;

		GenericAnswer(T answer) {
			this.answer = answer;
		}

		@OnQuery("generic")
		Mono<T> generic() {
			return Mono.just(this.answer);
		}

	}

	static class ReactiveMethods extends GenericAnswer<Load> {

		ReactiveMethods() {
			super(new Load(2));
		}

		volatile boolean subscribed;

		@OnQuery("mono")
		Mono<Load> mono() {
			return Mono.just(new Load(0.5));
		}

		@OnQuery("slow-mono")
		Mono<String> slowMono() {
			return Mono.fromFuture(CompletableFuture.supplyAsync(() -> "slow"));
		}

		@OnQuery("promised-mono")
		CompletableFuture<Mono<String>> promisedMono() {
			return CompletableFuture.completedFuture(Mono.just("promised"));
		}

		@OnQuery("mono-of-list")
		Mono<List<Load>> monoOfList() {
			return Flux.just(new Load(1)).collectList();
		}

		@OnQuery("undeclared")
		Object undeclared() {
			return Mono.just("undeclared");
		}

		@OnQuery("undeclared-flux")
		Object undeclaredFlux() {
			return Flux.just("one", "two");
		}

		@OnQuery("empty")
		Mono<String> empty() {
			return Mono.empty();
		}

		@OnQuery("void")
		Mono<Void> nothing() {
			return Mono.fromRunnable(() -> this.subscribed = true);
		}

		@OnQuery("failed")
		Mono<String> failed() {
			return Mono.error(new IllegalStateException("on purpose"));
		}

	}

	static class EventWithMono {

		@OnUserEvent("deploy")
		Mono<Void> on() {
			return Mono.empty();
		}

	}

	static class FluxAnswer {

		@OnQuery("load")
		Flux<Load> on() {
			return Flux.empty();
		}

	}

	static class PublisherAnswer {

		@OnQuery("load")
		Publisher<Load> on() {
			return Flux.empty();
		}

	}

	static class FlowAnswer {

		@OnQuery("load")
		Flow.Publisher<Load> on() {
			return JdkFlowAdapter.publisherToFlowPublisher(Flux.empty());
		}

	}

	static class FutureAnswer {

		@OnQuery("load")
		Future<String> on() {
			return CompletableFuture.completedFuture("");
		}

	}

	static class PromisedFlux {

		@OnQuery("load")
		CompletableFuture<Flux<Load>> on() {
			return CompletableFuture.completedFuture(Flux.empty());
		}

	}

	static class TwoPayloads {

		@OnUserEvent("deploy")
		void on(String one, byte[] other) {
		}

	}

	static class WrongEvent {

		@OnUserEvent("deploy")
		void on(QueryEvent event) {
		}

	}

	static class EventWithResult {

		@OnUserEvent("deploy")
		String on() {
			return "";
		}

	}

	static class NoName {

		@OnQuery({})
		String on() {
			return "";
		}

	}

	static class TwoAnswers {

		@OnQuery({ "load", "one" })
		String one() {
			return "";
		}

		@OnQuery({ "two", "load" })
		void two() {
		}

	}

	static class PromisedText {

		@OnQuery("load")
		CompletableFuture<String> on() {
			return CompletableFuture.completedFuture("");
		}

	}

	static class JsonAnswer {

		@OnQuery("load")
		CompletableFuture<Load> on() {
			return CompletableFuture.completedFuture(new Load(1));
		}

	}

}
