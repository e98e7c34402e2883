package io.membership.channel.autoconfigure;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import ch.qos.logback.classic.Level;
import io.membership.channel.ReplicatedMap;
import io.membership.channel.ReplicatedMapEvent;
import io.membership.channel.ReplicatedMaps;
import io.membership.testing.RecordedLog;
import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.util.Assert;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** What the beans of an application see of a map while it starts and stops. */
@Tag("ci")
class MapStartupTests {

	@RegisterExtension
	final TestApplications applications = TestApplications.of(Application.class);

	private ReplicatedMap<String> map;

	private RecordedLog log;

	@AfterEach
	void closeLog() {
		if (this.log != null) {
			this.log.close();
		}
	}

	@Test
	@Verifies("maps-startup")
	void everyReadBeforeTheFetchThrowsAndInspectionDoesNot() {
		List<Runnable> reads = new ArrayList<>();
		ConfigurableApplicationContext context = start("first", (bean) -> {
			this.map = bean.maps.create("flags", String.class);
			this.map.put("k", "v");
			Map<String, String> view = this.map.asMap();
			List<Object> views = List.of(view, view.keySet(), view.values(), view.entrySet());
			reads.addAll(List.of(() -> this.map.get("k"), () -> view.get("k"), () -> view.getOrDefault("k", ""),
					() -> view.containsKey("k"), () -> view.containsValue("v"), view::size, view::isEmpty,
					() -> view.forEach(String::concat), () -> Map.copyOf(view), () -> view.equals(Map.of()),
					() -> view.keySet().contains("k"), () -> view.values().stream().toList(), view.values()::toArray,
					() -> view.entrySet().iterator().hasNext(), () -> view.entrySet().contains(Map.entry("k", "v"))));
			assertThat(reads).allSatisfy((read) -> assertThatIllegalStateException().isThrownBy(read::run)
				.withMessageContainingAll("'flags'", "loader"));

			assertThat(views.toString()).contains("k=v");
			views.hashCode();
			MeterRegistry registry = new SimpleMeterRegistry();
			registry.gaugeMapSize("flags", Tags.empty(), view);
			assertThat(registry.get("flags").gauge().value()).isOne();
			assertThatIllegalStateException().isThrownBy(() -> registry.timer("work").record(reads.getFirst()));
		});
		reads.forEach(Runnable::run);
		context.stop();
		reads.forEach(Runnable::run);
		context.start();
		context.close();
		reads.forEach(Runnable::run);
	}

	@Test
	void anApplicationThatDoesNotWaitMayReadAtAnyTime() {
		Consumer<Bean> read = (bean) -> assertThat(bean.maps.create("flags", String.class).get("k")).isNull();
		start("first", read, "membership.wait-for-join=0s");
		start("second", read, "membership.wait-for-join=0s");
	}

	@Test
	void aLoaderSeesTheFetchedAndLoadedEntriesOfEarlierMaps() {
		start("first", (bean) -> bean.maps.create("fetched", String.class).put("k", "a"));
		start("second", (bean) -> {
			ReplicatedMap<String> fetched = bean.maps.create("fetched", String.class);
			ReplicatedMap<String> loaded = bean.maps.create("loaded", String.class, () -> {
				LockSupport.parkNanos(50_000_000);
				return Map.of("k", "b");
			});
			this.map = bean.maps.create("derived", String.class,
					() -> Map.of("k", fetched.get("k") + loaded.get("k") + this.map.asMap().size()));
		});
		assertThat(this.map.get("k")).isEqualTo("ab0");
	}

	@Test
	void aLoaderRunsAlthoughAnApplicationWithoutOneHasStartedFirst() {
		start("first", (bean) -> this.map = bean.maps.create("flags", String.class));
		AtomicInteger calls = new AtomicInteger();
		Supplier<Map<String, String>> loader = () -> Map.of("k", "call " + calls.incrementAndGet());
		start("second", (bean) -> bean.maps.create("flags", String.class, loader)).close();
		assertThat(this.map.get("k")).isEqualTo("call 1");
		start("third", (bean) -> bean.maps.create("flags", String.class, loader));
		assertThat(calls).hasValue(1);
	}

	@Test
	void aWriteAfterTheShutdownLogsOneWarning() {
		ConfigurableApplicationContext context = start("first", (bean) -> {
			recordLog();
			this.map = bean.maps.create("flags", String.class);
			this.map.put("before the start", "v");
			bean.onDestroy = () -> IntStream.range(0, 3).forEach((i) -> this.map.remove("secret"));
		});
		context.stop();
		this.map.put("before a restart", "v");
		context.start();
		assertThat(this.log.messages()).isEmpty();
		context.close();
		assertThat(this.log.messages()).singleElement().asString().contains("flags", "lost").doesNotContain("secret");
	}

	@Test
	void aWriteWhenTheContextBeginsToCloseArrives() {
		start("first", (bean) -> this.map = bean.maps.create("flags", String.class));
		ConfigurableApplicationContext second = start("second", (bean) -> recordLog());
		ReplicatedMap<String> copy = second.getBean(ReplicatedMaps.class).create("flags", String.class);
		second.addApplicationListener((event) -> {
			if (event instanceof ContextClosedEvent) {
				copy.put("k", "v");
			}
		});
		second.close();
		eventually(() -> assertThat(this.map.get("k")).isEqualTo("v"));
		assertThat(this.log.messages()).isEmpty();
	}

	@Test
	void aWriteWhileStoppedIsReportedOnlyIfNoStartFollows() {
		ConfigurableApplicationContext context = start("first", (bean) -> recordLog());
		ReplicatedMap<String> sent = context.getBean(ReplicatedMaps.class).create("sent", String.class);
		ReplicatedMap<String> unsent = context.getBean(ReplicatedMaps.class).create("unsent", String.class);
		context.stop();
		sent.put("k", "v");
		context.start();
		context.stop();
		unsent.put("k", "v");
		context.close();
		assertThat(this.log.messages()).singleElement().asString().contains("unsent");
	}

	@Test
	@Verifies("maps-startup")
	void listenersBeginAfterTheLifecyclesAndHaveTheFetchedEntriesAtReadiness() {
		start("first", (bean) -> bean.maps.create("flags", String.class, () -> entries(5000)));
		Bean second = start("second", (bean) -> {
			bean.maps.create("flags", String.class);
			bean.listener = (event) -> LockSupport.parkNanos(10_000);
		}).getBean(Bean.class);
		assertThat(second.eventsAtWebServerStart).isZero();
		assertThat(second.eventsWhenReady).isEqualTo(5000);
	}

	@Test
	void readinessWaitsForTheListenersOfALateMapButNotForLaterWrites() {
		CompletableFuture<Void> blocked = new CompletableFuture<>();
		Bean first = start("first", (bean) -> {
			recordLog();
			ReplicatedMap<String> early = bean.maps.create("early", String.class);
			bean.runner = () -> {
				early.put("later", "v");
				bean.maps.create("late", String.class, () -> entries(50)).put("later", "v");
			};
			bean.listener = (event) -> {
				LockSupport.parkNanos(1_000_000);
				if (event.key().equals("later")) {
					blocked.join();
				}
			};
		}).getBean(Bean.class);
		blocked.complete(null);
		assertThat(first.eventsWhenReady).isEqualTo(50);
		assertThat(this.log.messages()).isEmpty();
	}

	@Test
	@Tag("slow")
	void aListenerThatWaitsForReadinessDelaysItOnlyOnce() {
		Bean first = start("first", (bean) -> {
			recordLog();
			bean.maps.create("flags", String.class, () -> entries(2));
			bean.listener = (event) -> bean.ready.join();
		}).getBean(Bean.class);
		assertThat(this.log.messages()).singleElement().asString().contains("minute");
		eventually(() -> assertThat(first.events).hasValue(2));
	}

	@Test
	void concurrentCallersGetTheSameLoadedMap() {
		ReplicatedMaps maps = start("first", (bean) -> recordLog()).getBean(ReplicatedMaps.class);
		AtomicInteger calls = new AtomicInteger();
		Supplier<String> read = () -> maps.create("flags", String.class, () -> {
			LockSupport.parkNanos(20_000_000);
			Assert.state(calls.incrementAndGet() > 1, "no database");
			return Map.of("k", "v");
		}).get("k");
		try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
			List<CompletableFuture<String>> results = IntStream.range(0, 4)
				.mapToObj((i) -> CompletableFuture.supplyAsync(read, threads).exceptionally((ex) -> "failed"))
				.toList();
			assertThat(results).map(CompletableFuture::join).containsExactlyInAnyOrder("failed", "v", "v", "v");
		}
		assertThat(calls).hasValue(2);
	}

	@Test
	@SuppressWarnings("rawtypes")
	void aListenerGetsOnlyTheEventsOfItsTypeIfThatHasWildcardsOrIsRaw() {
		ConfigurableApplicationContext context = this.applications.withSources(Listeners.class).startAlone("first");
		ReplicatedMaps maps = context.getBean(ReplicatedMaps.class);
		maps.create("wildcard", new ParameterizedTypeReference<Map<String, ?>>() {
		}).put("k", Map.of("a", 1));
		maps.create("raw", new ParameterizedTypeReference<List<List>>() {
		}).put("k", List.of());
		maps.create("legacy", Legacy.class).put("k", new Legacy(1));
		maps.create("text", String.class).put("k", "v");
		eventually(() -> assertThat(context.getBean(Listeners.class).seen).containsExactlyInAnyOrder(
				"wildcard: wildcard", "any map: wildcard", "raw map: wildcard", "raw: raw", "legacy: legacy",
				"text: text", "any: wildcard", "any: raw", "any: legacy", "any: text", "untyped: wildcard",
				"untyped: raw", "untyped: legacy", "untyped: text"));
	}

	/** Called from a bean, because the start of an application resets the logging. */
	private void recordLog() {
		this.log = new RecordedLog("io.membership.channel", Level.WARN);
	}

	private static Map<String, String> entries(int count) {
		return IntStream.range(0, count).boxed().collect(Collectors.toMap((i) -> "key-" + i, (i) -> "v"));
	}

	/** Starts an application with a bean whose constructor runs the given code. */
	private ConfigurableApplicationContext start(String name, Consumer<Bean> constructor, String... properties) {
		List<String> all = new ArrayList<>(List.of(properties));
		if (!this.applications.running().isEmpty()) {
			all.add(TestApplications.joining(this.applications.get("first")));
		}
		return this.applications
			.withInitializer((context) -> context.registerBean(Bean.class,
					() -> new Bean(context.getBean(ReplicatedMaps.class), constructor)))
			.startAlone(name, all.toArray(String[]::new));
	}

	static class Bean implements SmartLifecycle, ApplicationRunner, DisposableBean {

		private final AtomicInteger events = new AtomicInteger();

		private final CompletableFuture<Void> ready = new CompletableFuture<>();

		private final ReplicatedMaps maps;

		private Consumer<ReplicatedMapEvent<String>> listener = (event) -> {
		};

		private Runnable runner = () -> {
		};

		private Runnable onDestroy = () -> {
		};

		private int eventsAtWebServerStart;

		private int eventsWhenReady;

		Bean(ReplicatedMaps maps, Consumer<Bean> constructor) {
			this.maps = maps;
			constructor.accept(this);
		}

		@EventListener
		void onChange(ReplicatedMapEvent<String> event) {
			this.listener.accept(event);
			this.events.incrementAndGet();
		}

		@EventListener(ApplicationReadyEvent.class)
		void onReady() {
			this.eventsWhenReady = this.events.get();
			this.ready.complete(null);
		}

		@Override
		public void run(ApplicationArguments arguments) {
			this.runner.run();
		}

		@Override
		public void destroy() {
			this.onDestroy.run();
		}

		@Override
		public void start() {
			this.eventsAtWebServerStart = this.events.get();
		}

		@Override
		public void stop() {
		}

		@Override
		public boolean isRunning() {
			return false;
		}

		@Override
		public int getPhase() {
			return DEFAULT_PHASE - 2048;
		}

	}

	@SuppressWarnings("rawtypes")
	record Legacy(int rank) implements Comparable {

		@Override
		public int compareTo(Object other) {
			return 0;
		}

	}

	@SuppressWarnings("rawtypes")
	static class Listeners {

		private final List<String> seen = new CopyOnWriteArrayList<>();

		@EventListener
		void onWildcard(ReplicatedMapEvent<Map<String, ?>> event) {
			this.seen.add("wildcard: " + event.mapName());
		}

		@EventListener
		void onNumbers(ReplicatedMapEvent<Map<String, Long>> event) {
			this.seen.add("numbers: " + event.mapName());
		}

		@EventListener
		void onAnyMap(ReplicatedMapEvent<? extends Map<?, ?>> event) {
			this.seen.add("any map: " + event.mapName());
		}

		@EventListener
		void onRawMap(ReplicatedMapEvent<Map> event) {
			this.seen.add("raw map: " + event.mapName());
		}

		@EventListener
		void onRaw(ReplicatedMapEvent<List<List>> event) {
			this.seen.add("raw: " + event.mapName());
		}

		@EventListener
		void onLegacy(ReplicatedMapEvent<Legacy> event) {
			this.seen.add("legacy: " + event.mapName());
		}

		@EventListener(condition = "#event.key() == 'k'")
		void onText(ReplicatedMapEvent<String> event) {
			this.seen.add("text: " + event.mapName());
		}

		@EventListener
		void onAny(ReplicatedMapEvent<?> event) {
			this.seen.add("any: " + event.mapName());
		}

		@EventListener
		void onUntyped(ReplicatedMapEvent event) {
			this.seen.add("untyped: " + event.mapName());
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
