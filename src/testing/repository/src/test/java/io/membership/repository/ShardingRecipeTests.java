package io.membership.repository;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.github.benmanes.caffeine.cache.Cache;
import io.membership.ClusterMember;
import io.membership.jobs.Owners;
import io.membership.repository.ShardedService.Devices;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.testing.Drain;
import io.membership.testing.SlowStart;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.util.ReflectionTestUtils;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Runs the examples of the sharding guide, as printed, in one JVM. */
@Tag("ci")
class ShardingRecipeTests {

	private static final int LIMIT = 100;

	@AutoClose
	private static ExampleApplication example;

	@RegisterExtension
	private final TestApplications applications = TestApplications.of()
		.withProperties("spring.config.name=none", "membership.suspicion.multiplier=60", "devices=20");

	private final TestApplications service = this.applications.withSources(example.type("Application"), Drain.class)
		.withBuilder((builder) -> builder.resourceLoader(new DefaultResourceLoader(example.loader())));

	@BeforeAll
	static void compile(@TempDir Path folder) throws IOException {
		example = ShardedService.compile(folder);
	}

	@Test
	void pollingFollowsTheDevicesAndEndsBeforeTheLeaveIsAnnounced() {
		ConfigurableApplicationContext context = this.service.start("only");
		Devices devices = context.getBean(Devices.class);
		eventually(() -> assertThat(devices.polled).hasSize(20));
		devices.setCount(10);
		eventually(() -> assertThat(devices.polled).isEqualTo(devices.ids()));
		context.pause();
		context.restart();
		try (GenericApplicationContext child = new GenericApplicationContext(context)) {
			child.refresh();
		}
		assertThat(devices.polled).hasSize(10);

		context.getBean(SimpleApplicationEventMulticaster.class).setTaskExecutor(new SimpleAsyncTaskExecutor());
		Owners owners = context.getBean(Owners.class);
		Map<String, List<?>> stops = new ConcurrentHashMap<>();
		devices.listener = (id, _) -> stops.put(id, List.of(Thread.currentThread(), owners.isOwner(id)));
		context.close();
		assertThat(devices.polled).isEmpty();
		assertThat(stops.values()).hasSize(10).containsOnly(List.of(Thread.currentThread(), true));
	}

	@Test
	void aLongJobOfTheApplicationDoesNotDelayThePolling() {
		ConfigurableApplicationContext context = this.service.withSources(LongJob.class).start("only");
		try {
			eventually(() -> assertThat(context.getBean(Devices.class).polled).hasSize(20));
		}
		finally {
			context.getBean(LongJob.class).end.complete(null);
		}
	}

	@Test
	void releasedKeysAreNotAcquiredAgainWhileTheInstanceStillOwnsThem() {
		ConfigurableApplicationContext context = this.service.start("only");
		Object polling = context.getBean("devicePolling");
		eventually(() -> assertThat(acquiredKeys(polling)).hasSize(20));
		ReflectionTestUtils.invokeMethod(polling, "onApplicationEvent", new ContextClosedEvent(context));
		ReflectionTestUtils.invokeMethod(polling, "reconcile");
		assertThat(context.getBean(Owners.class).isOwner("device-0")).isTrue();
		assertThat(acquiredKeys(polling)).isEmpty();
	}

	@Test
	void instancesShareALimitOnceTheyAreReady() {
		ConfigurableApplicationContext first = this.service.start("first");
		awaitLimiters(first, "first");
		ConfigurableApplicationContext second;
		try (SlowStart start = SlowStart.begin(this.service, "second")) {
			eventually(() -> assertThat(first.getBean(ClusterTemplate.class).members()).hasSize(2));
			awaitLimiters(first, "first");
			second = start.finish();
		}
		// A call can exceed its short timeout on a busy machine, so try other clients
		eventually(() -> assertThat(countAllowed(UUID.randomUUID().toString(), first, second)).isEqualTo(LIMIT));
	}

	@Test
	void aRejectedCallIsRepeatedOnTheNextOwnerButAnUnansweredOneIsNot() {
		ConfigurableApplicationContext caller = this.service.start("caller");
		ConfigurableApplicationContext next = this.service.start("next");
		TestApplications others = this.applications.withProperties("membership.tags.rate-limiter=ready");
		others.withSources(NoHandler.class).start("rejecting");
		others.withSources(NoHandler.class, NoAnswer.class).start("silent");
		awaitLimiters(caller, "caller", "next", "rejecting", "silent");
		eventually(() -> {
			String client = clientOf(caller, "rejecting", "next");
			assertThat(tryAcquire(caller, client)).isTrue();
			assertThat(List.of(caller, next)).filteredOn(hasCounted(client)).containsExactly(next);
		});
		String client = clientOf(caller, "silent", "next");
		assertThat(tryAcquire(caller, client)).isTrue();
		assertThat(List.of(caller, next)).filteredOn(hasCounted(client)).containsExactly(caller);
	}

	@Test
	void theLastInstanceAppliesTheLimitItselfWhileItShutsDown() {
		ConfigurableApplicationContext last = this.service.start("last");
		awaitLimiters(last, "last");
		Drain drain = Drain.begin(last);
		try {
			assertThat(last.getBean(Owners.class).owner("client")).isEmpty();
			assertThat(countAllowed("client", last)).isEqualTo(LIMIT);
		}
		finally {
			drain.finish();
		}
	}

	private static Set<?> acquiredKeys(Object polling) {
		synchronized (polling) {
			return Set.copyOf(((Map<?, ?>) ReflectionTestUtils.getField(polling, "ownedSince")).keySet());
		}
	}

	private static void awaitLimiters(ApplicationContext context, String... names) {
		eventually(() -> assertThat(ownersOf(context, "any", Integer.MAX_VALUE)).containsExactlyInAnyOrder(names));
	}

	private static List<String> ownersOf(ApplicationContext context, String client, int count) {
		Owners owners = (Owners) ReflectionTestUtils.getField(context.getBean("rateLimiter"), "owners");
		return owners.owners(client, count).stream().map(ClusterMember::name).toList();
	}

	/** Returns a new client whose first owners are the given ones. */
	private static String clientOf(ApplicationContext context, String... owners) {
		return Stream.generate(() -> UUID.randomUUID().toString())
			.limit(10_000)
			.filter((client) -> ownersOf(context, client, owners.length).equals(List.of(owners)))
			.findFirst()
			.orElseThrow();
	}

	private static long countAllowed(String client, ApplicationContext... instances) {
		return IntStream.range(0, 2 * LIMIT).filter((i) -> tryAcquire(instances[i % instances.length], client)).count();
	}

	private static boolean tryAcquire(ApplicationContext context, String client) {
		return ReflectionTestUtils.invokeMethod(context.getBean("rateLimiter"), "tryAcquire", client);
	}

	private static Predicate<ApplicationContext> hasCounted(String client) {
		return (context) -> ((Cache<?, ?>) ReflectionTestUtils.getField(context.getBean("rateLimiter"), "counts"))
			.asMap()
			.containsKey(client);
	}

	@ImportAutoConfiguration(MembershipAutoConfiguration.class)
	static class NoHandler {

	}

	static class LongJob {

		final CompletableFuture<Void> end = new CompletableFuture<>();

		@Scheduled(initialDelay = 0)
		void run() {
			this.end.join();
		}

	}

	static class NoAnswer {

		@OnQuery("rate-limiter.count")
		CompletableFuture<Boolean> count(String client) {
			return new CompletableFuture<>();
		}

	}

}
