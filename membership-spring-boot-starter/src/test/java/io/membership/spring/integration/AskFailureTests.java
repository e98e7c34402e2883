package io.membership.spring.integration;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import io.membership.cluster.Cluster;
import io.membership.cluster.SerfEvent;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.QueryHandlerException;
import io.membership.spring.QueryRejectedException;
import io.membership.spring.QueryTimeoutException;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.event.QueryEvent;
import io.membership.spring.internal.handler.HandlerMethodDispatcher;
import io.membership.spring.internal.handler.QueryThreads;
import io.membership.spring.internal.spi.ClusterRuntime;
import io.membership.testing.Eventually;
import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.test.util.ReflectionTestUtils;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/** What the exception of a call says about its handler. */
class AskFailureTests {

	@RegisterExtension
	private static final TestApplications shared = TestApplications.of(Handlers.class);

	private static ClusterTemplate caller;

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Handlers.class);

	@BeforeAll
	static void startMembers() {
		caller = shared.start("self").getBean(ClusterTemplate.class);
		shared.start("peer");
		await("the join").until(() -> caller.members().size() == 2);
	}

	@ParameterizedTest
	@ValueSource(strings = { "self", "peer" })
	@Verifies("ask-outcome")
	void aMissingHandlerCertainlyDidNotRun(String member) {
		QueryHandlerException failure = failureOf(caller, member, "missing", "");
		assertThat(failure).isInstanceOf(QueryRejectedException.class).hasMessageContaining("no handler");
		assertThat(failure.getExceptionClassName()).isNull();
	}

	@ParameterizedTest
	@CsvSource({ "unchecked, java.lang.IllegalStateException", "checked, java.io.IOException",
			"future, java.io.IOException", "join, java.io.IOException", "get, java.io.IOException",
			"mono, java.io.IOException", "block, java.io.IOException",
			"wrapper, java.util.concurrent.CompletionException",
			"forward, io.membership.spring.QueryRejectedException" })
	@Verifies("ask-outcome")
	void aHandlerThatThrowsDisclosesOnlyTheClassName(String how, String className) {
		for (String member : new String[] { "self", "peer" }) {
			QueryHandlerException failure = failureOf(caller, member, "fail", how);
			assertThat(failure).isExactlyInstanceOf(QueryHandlerException.class)
				.hasMessage("Member '%s' did not answer 'fail': its handler has failed", member)
				.hasNoCause();
			assertThat(failure.getExceptionClassName()).isEqualTo(className);
		}
	}

	@Test
	void aPayloadThatCannotBeConvertedIsNoExceptionOfTheHandler() {
		QueryHandlerException failure = failureOf(caller, "peer", "count", "many");
		assertThat(failure).isExactlyInstanceOf(QueryHandlerException.class);
		assertThat(failure.getExceptionClassName()).isNull();
	}

	@Test
	void theTextOfARefusalDoesNotMakeItCertain() {
		ConfigurableApplicationContext context = this.applications.start("self");
		context.getBean(Cluster.class).subscribe((event) -> {
			if (event instanceof SerfEvent.Query query) {
				query.query().refuse("it has no handler for this query");
			}
		});
		assertThat(failureOf(context.getBean(ClusterTemplate.class), "self", "missing", ""))
			.isExactlyInstanceOf(QueryHandlerException.class);
	}

	@Test
	void aRejectionIsUncertainWhileAnotherContextHasAHandlerOfThatName() {
		ConfigurableApplicationContext context = this.applications.start("self");
		ClusterTemplate cluster = context.getBean(ClusterTemplate.class);
		((QueryThreads) ReflectionTestUtils.getField(context.getBean(HandlerMethodDispatcher.class), "queryThreads"))
			.close();
		assertThat(failureOf(cluster, "self", "count", "1")).isInstanceOf(QueryRejectedException.class);
		context.getBean(ClusterRuntime.class).handledQueries().add("count"::equals);
		assertThat(failureOf(cluster, "self", "count", "1")).isExactlyInstanceOf(QueryHandlerException.class);
	}

	@Test
	void aListenerInAChildContextThatStartedLaterIsAHandler() {
		ConfigurableApplicationContext parent = this.applications.start("self");
		ClusterTemplate cluster = parent.getBean(ClusterTemplate.class);
		assertThat(failureOf(cluster, "self", "later", "")).isInstanceOf(QueryRejectedException.class);
		try (ConfigurableApplicationContext child = TestApplications
			.of(MembershipAutoConfiguration.class, SilentListener.class)
			.withParent(parent)
			.run()) {
			assertThatExceptionOfType(QueryTimeoutException.class)
				.isThrownBy(() -> cluster.ask("self", "later").timeout(Duration.ofMillis(300)).answer(String.class));
		}
		assertThat(failureOf(cluster, "self", "later", "")).isInstanceOf(QueryRejectedException.class);
	}

	@Test
	@Verifies("ask-outcome")
	void aLambdaThatHasReadTheQueryMayHaveHandledIt() {
		ConfigurableApplicationContext context = this.applications.start("self");
		ClusterTemplate cluster = context.getBean(ClusterTemplate.class);
		context.addApplicationListener((event) -> event.toString());
		assertThat(failureOf(cluster, "self", "book", "")).isInstanceOf(QueryRejectedException.class);
		// Spring cannot determine the event type of a lambda
		context.addApplicationListener((QueryEvent event) -> event.getName());
		assertThat(failureOf(cluster, "self", "book", "")).isExactlyInstanceOf(QueryHandlerException.class);
		assertThat(cluster.ask("self", "count").payload(1).timeout(Eventually.TIMEOUT).answer(Integer.class)).isOne();
	}

	@Test
	void aListenerInAChildContextThatReplacedAnotherIsAHandler() {
		ConfigurableApplicationContext parent = this.applications.start("self");
		ClusterTemplate cluster = parent.getBean(ClusterTemplate.class);
		try (ConfigurableApplicationContext _ = plainChildOf(parent, MembershipAutoConfiguration.class)) {
			assertThat(failureOf(cluster, "self", "later", "")).isInstanceOf(QueryRejectedException.class);
		}
		try (ConfigurableApplicationContext _ = plainChildOf(parent, MembershipAutoConfiguration.class,
				SilentListener.class)) {
			assertThatExceptionOfType(QueryTimeoutException.class)
				.isThrownBy(() -> cluster.ask("self", "later").timeout(Duration.ofMillis(300)).answer(String.class));
		}
	}

	/** Spring Boot would leave a listener in the parent for each child. */
	private static ConfigurableApplicationContext plainChildOf(ConfigurableApplicationContext parent,
			Class<?>... sources) {
		AnnotationConfigApplicationContext child = new AnnotationConfigApplicationContext();
		child.setParent(parent);
		child.register(sources);
		child.refresh();
		return child;
	}

	private static QueryHandlerException failureOf(ClusterTemplate cluster, String member, String name,
			String payload) {
		return catchThrowableOfType(QueryHandlerException.class,
				() -> cluster.ask(member, name).payload(payload).timeout(Eventually.TIMEOUT).answer(String.class));
	}

	static class SilentListener {

		@EventListener
		void on(QueryEvent event) {
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ MembershipAutoConfiguration.class, JacksonAutoConfiguration.class })
	static class Handlers {

		@OnQuery("count")
		int count(int count) {
			return count;
		}

		@OnQuery("fail")
		Object fail(String how) throws Exception {
			IOException secret = new IOException("secret");
			return switch (how) {
				case "unchecked" -> throw new IllegalStateException("secret", secret);
				case "checked" -> throw secret;
				case "future" -> CompletableFuture.failedFuture(secret).thenApply(String::valueOf);
				case "join" -> CompletableFuture.failedFuture(secret).join();
				case "get" -> CompletableFuture.failedFuture(secret).get();
				case "mono" -> Mono.error(secret);
				case "block" -> Mono.error(secret).block();
				case "wrapper" -> throw new CompletionException("secret", null);
				default -> caller.ask("peer", "missing").timeout(Eventually.TIMEOUT).answer(String.class);
			};
		}

	}

}
