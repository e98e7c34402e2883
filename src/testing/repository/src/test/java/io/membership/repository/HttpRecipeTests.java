package io.membership.repository;

import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.membership.Addresses;
import io.membership.cluster.Cluster;
import io.membership.cluster.LifecycleState;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.spring.ClusterTemplate;
import io.membership.testing.DocumentExamples;
import io.membership.testing.Eventually;
import io.membership.testing.ExpectedError;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.web.client.RestClientException;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Runs the recipe for HTTP calls in the guide to member events, on random ports. */
@Tag("ci")
class HttpRecipeTests {

	private static final int CALLERS = 2;

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("spring.config.name=none", "membership.suspicion.multiplier=60",
				"spring.autoconfigure.exclude=org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration");

	@AutoClose("shutdownNow")
	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final Map<String, Integer> responses = new ConcurrentHashMap<>();

	private final Queue<String> failures = new ConcurrentLinkedQueue<>();

	/** Odd while an instance is stopping. */
	private final AtomicInteger stopSteps = new AtomicInteger();

	private volatile boolean done;

	@Test
	void aRollingUpdateSendsCallsOnlyToInstancesThatAcceptTraffic(@TempDir Path classes) throws Exception {
		try (URLClassLoader loader = DocumentExamples.load(classes, "UrlTag", "WorkerClient")) {
			Class<?> clientClass = loader.loadClass("WorkerClient");
			TestApplications recipe = this.applications.withSources(loader.loadClass("UrlTag"), clientClass);
			ConfigurableApplicationContext caller = recipe.start("caller");
			Object client = caller.getBean(clientClass);
			assertThatIllegalStateException().isThrownBy(() -> call(client)).withMessage("No worker is ready");
			TestApplications workers = recipe.withWebServer().withProperties("membership.tags.tier=worker");
			workers.start("old-1");
			workers.start("old-2");
			await("both URLs").until(() -> urlOf("old-1", caller) != null && urlOf("old-2", caller) != null);
			List<CompletableFuture<Void>> load = Stream
				.generate(() -> CompletableFuture.runAsync(() -> callUntilDone(client), this.threads))
				.limit(CALLERS)
				.toList();
			try {
				for (int i = 1; i <= 2; i++) {
					String name = "new-" + i;
					// It has joined and listens, but is not ready for a hundred calls.
					workers
						.withInitializer((context) -> context.registerBean(ApplicationRunner.class,
								() -> (arguments) -> awaitCalls(100)))
						.start(name);
					await("a call to " + name).until(() -> this.responses.containsKey(name + " is ready"));
					stop("old-" + i, caller);
					awaitCalls(100);
				}
			}
			finally {
				this.done = true;
				load.forEach((calls) -> Eventually.result(calls, "the last call"));
			}
			assertThat(this.responses.keySet()).filteredOn((response) -> response.startsWith("new-"))
				.containsOnly("new-1 is ready", "new-2 is ready");
			assertThat(this.failures).as("failed calls while no instance was stopping").isEmpty();

			AvailabilityChangeEvent.publish(this.applications.get("new-1"), ReadinessState.REFUSING_TRAFFIC);
			await("the removal of the tag").until(() -> urlOf("new-1", caller) == null);
			assertThat(Stream.generate(() -> call(client)).limit(20)).containsOnly("new-2 is ready");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "leaving", "left", "stopped", "name lost", "internal error" })
	@ExpectedError({ "event loop", "worker" })
	void theContextClosesWhateverHasHappenedToItsMember(String situation, @TempDir Path classes) throws Exception {
		try (URLClassLoader loader = DocumentExamples.load(classes, "UrlTag")) {
			if (situation.equals("leaving")) {
				// A lone member would leave immediately.
				this.applications.start("peer");
			}
			ConfigurableApplicationContext context = this.applications.withWebServer()
				.withSources(loader.loadClass("UrlTag"))
				.start("worker");
			Cluster member = context.getBean(Cluster.class);
			switch (situation) {
				case "leaving" -> member.leave();
				case "left" -> Eventually.result(member.leave(), "the leave");
				case "stopped" -> context.stop();
				case "name lost" -> loseName(member);
				default -> {
					InternalMemberlist.of(member.memberlist()).runtime().fail(new IllegalStateException("provoked"));
					await("the failure").until(() -> context.getBean(ApplicationAvailability.class)
						.getLivenessState() == LivenessState.BROKEN);
				}
			}
			context.close();
			assertThat(context.isActive()).isFalse();
		}
	}

	@Test
	@ExpectedError("worker")
	void anInstanceThatRefusesTrafficAfterLosingItsNameReturnsWithoutItsUrl(@TempDir Path classes) throws Exception {
		try (URLClassLoader loader = DocumentExamples.load(classes, "UrlTag")) {
			ConfigurableApplicationContext context = this.applications.withWebServer()
				.withSources(loader.loadClass("UrlTag"))
				.start("worker", "membership.tags.version=2");
			ConfigurableApplicationContext winner = loseName(context.getBean(Cluster.class));
			AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
			winner.close();
			ConfigurableApplicationContext seed = this.applications.get("seed");
			await("its return")
				.until(() -> !seed.getBean(ClusterTemplate.class).members(Map.of("version", "2")).isEmpty());
			assertThat(urlOf("worker", seed)).isNull();
		}
	}

	@Test
	void theUrlHasTheIpAddressEvenAfterTheHostNameWasLookedUp(@TempDir Path classes) throws Exception {
		try (URLClassLoader loader = DocumentExamples.load(classes, "UrlTag")) {
			ConfigurableApplicationContext context = this.applications.withWebServer()
				.withSources(loader.loadClass("UrlTag"))
				.start("worker");
			// The address caches the result, and returns it as its host string.
			context.getBean(ClusterTemplate.class).self().address().getHostName();
			AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
			assertThat(urlOf("worker", context)).isEqualTo("http://127.0.0.1:" + TestApplications.httpPort(context));
		}
	}

	@Test
	void removingATagWaitsOnlyBrieflyForAListenerThatIsBusy() {
		ConfigurableApplicationContext context = this.applications.start("worker", "membership.tags.url=old");
		ClusterTemplate template = context.getBean(ClusterTemplate.class);
		CountDownLatch released = new CountDownLatch(1);
		context.getBean(Cluster.class).subscribe((event) -> Eventually.blockUntil(released, "the end of the test"));
		try {
			template.updateTags(Map.of("url", "new"));
			long start = System.nanoTime();
			template.removeTags("url");
			assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofMillis(200));
			assertThat(urlOf("worker", context)).isNull();
		}
		finally {
			released.countDown();
		}
	}

	/** Joins a cluster that has a member of the same name, and returns that one. */
	private ConfigurableApplicationContext loseName(Cluster member) {
		ConfigurableApplicationContext seed = this.applications.startAlone("seed");
		ConfigurableApplicationContext winner = this.applications.startAlone(member.name(),
				TestApplications.joining(seed));
		ClusterTemplate view = seed.getBean(ClusterTemplate.class);
		await("the winner").until(() -> view.member(member.name()).isPresent());
		member.join(List.of(Addresses.format(view.self().address())), false);
		await("the vote").until(() -> member.state() == LifecycleState.NAME_LOST);
		return winner;
	}

	private void stop(String name, ConfigurableApplicationContext caller) {
		this.stopSteps.incrementAndGet();
		this.applications.get(name).close();
		await("the leave").until(() -> caller.getBean(ClusterTemplate.class)
			.members()
			.stream()
			.noneMatch((member) -> member.name().equals(name)));
		this.stopSteps.incrementAndGet();
	}

	private void callUntilDone(Object client) {
		while (!this.done) {
			int steps = this.stopSteps.get();
			try {
				this.responses.merge(call(client), 1, Integer::sum);
			}
			catch (RestClientException ex) {
				// A call can be on its way when an instance stops.
				if (steps % 2 == 0 && steps == this.stopSteps.get()) {
					this.failures.add(ex.getMessage());
				}
			}
		}
	}

	private void awaitCalls(int count) {
		int expected = callCount() + count;
		await(count + " more calls").until(() -> callCount() >= expected);
	}

	private int callCount() {
		return this.responses.values().stream().mapToInt(Integer::intValue).sum();
	}

	private static String call(Object client) {
		return ReflectionTestUtils.invokeMethod(client, "get", "/state");
	}

	private static String urlOf(String member, ConfigurableApplicationContext observer) {
		return observer.getBean(ClusterTemplate.class).member(member).map((it) -> it.tags().get("url")).orElse(null);
	}

	@EnableAutoConfiguration
	static class Application {

		@Bean
		RouterFunction<ServerResponse> routes(ClusterTemplate cluster, ApplicationAvailability availability) {
			return RouterFunctions.route().GET("/state", (request) -> {
				boolean ready = availability.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC;
				return ServerResponse.ok().body(cluster.self().name() + (ready ? " is ready" : " is not ready"));
			}).build();
		}

	}

}
