package io.membership.repository;

import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.repository.ShardedService.Devices;
import io.membership.testing.ApplicationProcess;
import io.membership.testing.Eventually;
import io.membership.testing.TestProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the examples of the sharding guide in real processes, under steady requests. Each
 * step appends its measurements to a file in {@code target/sharding}.
 */
class ShardingProcessTests {

	@AutoClose
	private static ExampleApplication example;

	@AutoClose
	private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private final List<ApplicationProcess> started = new ArrayList<>();

	/** The instances to which a load balancer would send requests. */
	private final List<ApplicationProcess> serving = new CopyOnWriteArrayList<>();

	/** The instances that may refuse or drop a connection. */
	private final Set<ApplicationProcess> ending = ConcurrentHashMap.newKeySet();

	private final Map<ApplicationProcess, Long> killedAt = new HashMap<>();

	private final AtomicInteger answers = new AtomicInteger();

	private final AtomicLong slowestAnswer = new AtomicLong();

	private volatile boolean sending;

	private Path logs;

	private int keys;

	@BeforeAll
	static void compile(@TempDir Path folder) throws IOException {
		example = ShardedService.compile(folder);
	}

	@AfterEach
	void stopAll() {
		this.started.forEach(ApplicationProcess::close);
	}

	@Test
	@Tag("ci")
	void keysMoveWithoutOverlapInAnUpdateAndAfterAKill() throws Exception {
		begin(300, 1);
		step("scale to three", () -> start(2));
		step("stop", () -> stop(List.of(this.serving.getFirst())));
		step("kill", () -> kill(this.serving.getFirst()));
		assertThat(replay(0).longestOverlap).isZero();
	}

	@Test
	@Tag("slow")
	@Timeout(900)
	void twentyThousandKeysKeepOnePollerEach() throws Exception {
		begin(20_000, 3);
		step("rolling update", () -> {
			for (ApplicationProcess old : List.copyOf(this.serving)) {
				start(1);
				stop(List.of(old));
			}
		});
		step("kill", () -> kill(this.serving.getFirst()));
		step("replace", () -> start(1));
		assertThat(replay(0).longestOverlap).isZero();
		step("pause", () -> pause(this.serving.getFirst()));
		long afterPause = System.currentTimeMillis();
		step("scale to five", () -> start(2));
		step("scale to one", () -> stop(List.copyOf(this.serving.subList(0, 4))));
		assertThat(replay(afterPause).longestOverlap).isZero();
	}

	private void begin(int keys, int instances) throws Exception {
		this.keys = keys;
		this.logs = TestProcess.newLogFolder("sharding");
		start(1);
		start(instances - 1);
		awaitOnePollerForEachKey();
	}

	private void step(String name, Change change) throws Exception {
		long begin = System.currentTimeMillis();
		this.answers.set(0);
		this.slowestAnswer.set(0);
		this.sending = true;
		List<CompletableFuture<Void>> clients = Stream
			.generate(() -> CompletableFuture.runAsync(this::sendRequests, Thread::startVirtualThread))
			.limit(4)
			.toList();
		try {
			change.run();
			awaitOnePollerForEachKey();
		}
		finally {
			this.sending = false;
		}
		clients.forEach((client) -> Eventually.result(client, "the last answer"));
		assertThat(this.answers).hasPositiveValue();
		assertThat(this.started).allSatisfy((instance) -> assertThat(instance.errors()).isEmpty());
		History history = replay(begin);
		String line = "%s: overlap %d ms, gap %d to %d ms, %s answers, the slowest after %s ms%n".formatted(name,
				history.longestOverlap, history.shortestGap, history.longestGap, this.answers, this.slowestAnswer);
		Files.writeString(this.logs.resolve("measurements.txt"), line, StandardOpenOption.CREATE,
				StandardOpenOption.APPEND);
	}

	private void sendRequests() {
		try {
			while (this.sending) {
				List<ApplicationProcess> instances = List.copyOf(this.serving);
				send(instances.get(ThreadLocalRandom.current().nextInt(instances.size())));
				Thread.sleep(20); // limits the rate
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void send(ApplicationProcess instance) throws InterruptedException {
		URI uri = URI.create("http://127.0.0.1:%d/limits/client-%d".formatted(instance.httpPort(),
				ThreadLocalRandom.current().nextInt(this.keys)));
		long begin = System.currentTimeMillis();
		try {
			HttpResponse<String> response = this.http
				.send(HttpRequest.newBuilder(uri).timeout(Eventually.TIMEOUT).build(), BodyHandlers.ofString());
			assertThat(response.statusCode()).as("%s: %s", uri, response.body()).isEqualTo(200);
			this.answers.incrementAndGet();
			this.slowestAnswer.accumulateAndGet(System.currentTimeMillis() - begin, Math::max);
		}
		catch (IOException ex) {
			assertThat(this.ending).as("instances that may cause %s", ex).contains(instance);
		}
	}

	private void start(int count) {
		String seeds = this.serving.stream().map(ApplicationProcess::address).collect(Collectors.joining(","));
		List<ApplicationProcess> added = new ArrayList<>();
		while (added.size() < count) {
			String name = "instance-" + this.started.size();
			added.add(new ApplicationProcess(this.logs, name, ExampleApplication.MAIN_CLASS, example.classPath(),
					Map.of("spring.config.name", "none", "spring.application.name", "devices", "spring.main.sources",
							Journal.class.getName(), "membership.node-name", name, "membership.join", seeds, "devices",
							this.keys, "journal", journalOf(this.started.size()))));
			this.started.add(added.getLast());
			added.getLast().launch();
		}
		added.forEach(ApplicationProcess::awaitReady);
		this.serving.addAll(added);
	}

	/** The instances keep receiving requests until they have exited. */
	private void stop(List<ApplicationProcess> instances) {
		this.ending.addAll(instances);
		instances.forEach((instance) -> instance.process().terminate());
		instances.forEach((instance) -> instance.process().awaitExit());
		this.serving.removeAll(instances);
	}

	private void kill(ApplicationProcess instance) {
		this.ending.add(instance);
		this.killedAt.put(instance, System.currentTimeMillis());
		instance.process().kill();
		this.serving.remove(instance);
	}

	private void pause(ApplicationProcess instance) throws InterruptedException {
		this.serving.remove(instance);
		// Let its own requests finish, to measure only those that ask it as the owner
		int answered = this.answers.get();
		eventually(() -> assertThat(this.answers).hasValueGreaterThan(answered + 100));
		instance.process().signal("-STOP");
		try {
			Thread.sleep(Duration.ofSeconds(12));
		}
		finally {
			instance.process().signal("-CONT");
		}
		this.serving.add(instance);
		eventually(() -> assertThat(instance.log()).contains("own keys again"));
	}

	/** Also waits until each instance has its share, so that no move is pending. */
	private void awaitOnePollerForEachKey() {
		Eventually.await("one poller for each key").pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
			Map<String, Set<ApplicationProcess>> pollers = replay(0).pollers;
			assertThat(pollers.values().stream().filter((ofKey) -> ofKey.size() == 1).count()).isEqualTo(this.keys);
			assertThat(pollers.values().stream().flatMap(Set::stream).collect(Collectors.toSet()))
				.containsExactlyInAnyOrderElementsOf(this.serving);
		});
	}

	private Path journalOf(int instance) {
		return this.logs.resolve("instance-" + instance + ".journal").toAbsolutePath();
	}

	/** Merges the journals, and measures the overlaps and gaps that end after a time. */
	private History replay(long since) throws IOException {
		List<Entry> entries = new ArrayList<>();
		for (ApplicationProcess instance : this.started) {
			String journal = Files.readString(journalOf(this.started.indexOf(instance)));
			Set<String> keys = new HashSet<>();
			// The last line may be incomplete
			for (String line : journal.substring(0, journal.lastIndexOf('\n') + 1).lines().toList()) {
				String[] fields = line.split(" ");
				entries.add(new Entry(Long.parseLong(fields[0]), instance, fields[1], Boolean.parseBoolean(fields[2])));
				keys.add(fields[1]);
			}
			if (this.killedAt.containsKey(instance)) {
				keys.forEach((key) -> entries.add(new Entry(this.killedAt.get(instance), instance, key, false)));
			}
		}
		entries.sort(Comparator.comparingLong(Entry::time));
		History history = new History();
		entries.forEach((entry) -> history.add(entry, entry.time() >= since));
		return history;
	}

	private interface Change {

		void run() throws Exception;

	}

	private record Entry(long time, ApplicationProcess instance, String key, boolean start) {
	}

	private static final class History {

		final Map<String, Set<ApplicationProcess>> pollers = new HashMap<>();

		final Map<String, Long> changedAt = new HashMap<>();

		long longestOverlap;

		long shortestGap = Long.MAX_VALUE;

		long longestGap;

		void add(Entry entry, boolean measured) {
			Set<ApplicationProcess> ofKey = this.pollers.computeIfAbsent(entry.key(), (_) -> new HashSet<>());
			int before = ofKey.size();
			if (!(entry.start() ? ofKey.add(entry.instance()) : ofKey.remove(entry.instance()))) {
				return;
			}
			Long previous = this.changedAt.put(entry.key(), entry.time());
			if (measured && before > 1) {
				this.longestOverlap = Math.max(this.longestOverlap, Math.max(1, entry.time() - previous));
			}
			if (measured && before == 0 && previous != null) {
				this.shortestGap = Math.min(this.shortestGap, entry.time() - previous);
				this.longestGap = Math.max(this.longestGap, entry.time() - previous);
			}
		}

	}

	/** Records an instance's polling in a file, and makes its shutdown slow. */
	static class Journal {

		Journal(Devices devices, @Value("${journal}") String file) throws IOException {
			PrintStream journal = new PrintStream(Files.newOutputStream(Path.of(file)));
			devices.listener = (id, start) -> journal.println(System.currentTimeMillis() + " " + id + " " + start);
		}

		/** Outlasts the delay after which the next owners start. */
		@Order(0)
		@EventListener(ContextClosedEvent.class)
		void delayShutdown() throws InterruptedException {
			Thread.sleep(Duration.ofSeconds(7));
		}

	}

}
