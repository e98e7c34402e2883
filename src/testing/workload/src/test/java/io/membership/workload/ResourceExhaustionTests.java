package io.membership.workload;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.membership.spring.ClusterTemplate;
import io.membership.testing.Eventually;
import io.membership.testing.Ports;
import io.membership.testing.RequiresProgram;
import io.membership.testing.RequiresVirtualNetwork;
import io.membership.testing.TestCertificates;
import io.membership.testing.TestProcess;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Keeps a busy application, the victim, at a limit of the operating system, and verifies
 * that every feature works afterward. Most features are first used during the shortage.
 * The other members run in this JVM.
 */
@RequiresProgram("serf")
@RequiresVirtualNetwork // for Linux and root
class ResourceExhaustionTests {

	private static final Duration SHORTAGE = Duration.ofSeconds(20);

	private static final Duration RECOVERY = Duration.ofSeconds(10);

	private static final Duration RETRY_INTERVAL = Duration.ofSeconds(3);

	/** For the steps that follow the recovery. */
	private static final Duration STEP_TIMEOUT = Duration.ofSeconds(25);

	private static final int EXIT_CODE_OF_SIGTERM = 143;

	private static final List<Feature> FEATURES = List.of(new Feature("small calls", "ask", "completed ask", false),
			new Feature("large calls", "ask-large", "completed ask-large", false),
			new Feature("queries", "query", "completed query", false),
			new Feature("calls of an event handler script", "script", "script", false),
			new Feature("user events", "publish", "burst", true), new Feature("tags", "tag", "tagged", true),
			new Feature("remote events", "announce", "announced", true),
			new Feature("cache evictions", "evict", "evicted", true),
			new Feature("service registration", "register", "passing", true));

	private final Map<String, ConfigurableApplicationContext> contexts = new ConcurrentHashMap<>();

	private final Map<String, String> broken = new ConcurrentSkipListMap<>();

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final AtomicInteger ids = new AtomicInteger();

	private final int seedPort = Ports.reserve();

	@TempDir
	private Path temporary;

	private Path logs;

	private boolean tls;

	private LimitedProcess process;

	private Instance victim;

	private Instance peer;

	@AfterEach
	void stopAll() {
		this.threads.shutdownNow();
		if (this.process != null) {
			this.process.close();
		}
		this.contexts.values().forEach(ConfigurableApplicationContext::close);
	}

	@Test
	@Verifies("resource-shortage")
	void everyFeatureWorksAfterTwentySecondsWithoutThreads() throws Exception {
		assertRecoveryFromThreadShortage(true);
	}

	@Test
	@Tag("slow")
	void everyFeatureWorksInPlaintextAfterTwentySecondsWithoutThreads() throws Exception {
		assertRecoveryFromThreadShortage(false);
	}

	@Test
	@Verifies("resource-shortage")
	void everyFeatureWorksAfterTwentySecondsWithoutFileDescriptors() throws Exception {
		assertRecoveryFromFileDescriptorShortage(false);
	}

	@Test
	@Tag("slow")
	void everyFeatureWorksWithTlsAfterTwentySecondsWithoutFileDescriptors() throws Exception {
		assertRecoveryFromFileDescriptorShortage(true);
	}

	private void assertRecoveryFromThreadShortage(boolean tls) throws Exception {
		startCluster("threads", tls);
		String previous = this.process.setLimit("nproc", "1");
		workDuringShortage(FEATURES, "start-thread", "unable to create native thread");
		this.process.setLimit("nproc", previous);
		assertThatEveryFeatureWorks();
	}

	private void assertRecoveryFromFileDescriptorShortage(boolean tls) throws Exception {
		startCluster("descriptors", tls);
		this.process.setLimit("nofile", "1024");
		this.victim.submit("leak true");
		this.victim.awaitEntry("completed leak true");
		// If JDK 25.0.3 cannot create the pipes for a process, it closes two arbitrary
		// descriptors, such as the standard input that carries the victim's commands.
		List<Feature> features = FEATURES.stream().filter((feature) -> !feature.command().equals("script")).toList();
		workDuringShortage(features, "open-file", "Too many open files");
		this.victim.submit("leak false");
		this.victim.awaitEntry("completed leak false");
		assertThatEveryFeatureWorks();
	}

	private void startCluster(String resource, boolean tls) throws IOException {
		this.tls = tls;
		this.logs = TestProcess.newLogFolder("exhaustion/" + resource + (tls ? "-tls" : "")).toAbsolutePath();
		TestCertificates.MEMBER.writeTo(this.temporary);
		Map<String, Object> properties = properties("victim", "peer");
		properties.put("logging.exception-conversion-word", "%wEx{12}");
		properties.put("membership.rpc.enabled", true);
		properties.put("membership.rpc.address", (Supplier<String>) () -> this.process.rpcAddress());
		properties.put("management.endpoints.web.exposure.include", "health,cluster,clusterconsole");
		properties.put("management.endpoint.clusterconsole.access", "read-only");
		this.process = new LimitedProcess(this.logs, this.temporary, "victim", properties);
		this.victim = new Instance("victim", journalOf("victim"), this.process::submit);
		this.process.launch();
		this.peer = startMember("peer", this.seedPort);
		startMember("bystander", 0);
		this.process.awaitReady();
		this.victim.awaitEntry("ran as owner");
		this.peer.awaitEntry("health victim PASSING");
		this.process.actuator().get("health/liveness");
	}

	private Instance startMember(String name, int port) {
		Map<String, Object> properties = properties(name, "victim");
		properties.putAll(Map.of("membership.bind-address", "127.0.0.1", "membership.bind-port", port, "server.address",
				"127.0.0.1", "server.port", Ports.reserve(), "spring.main.banner-mode", "off"));
		ConfigurableApplicationContext context = new SpringApplicationBuilder(AllModulesApplication.class)
			.properties(properties)
			.run();
		this.contexts.put(name, context);
		return new Instance(name, journalOf(name), context.getBean(AllModulesApplication.Commands.class)::submit);
	}

	private Map<String, Object> properties(String name, String partner) {
		Map<String, Object> properties = new HashMap<>();
		properties.put("test.partner", partner);
		properties.put("test.journal", journalOf(name).toString());
		properties.put("spring.application.name", "shop");
		properties.put("spring.task.scheduling.pool.size", 5);
		properties.put("membership.node-name", name);
		properties.put("membership.join", "127.0.0.1:" + this.seedPort);
		properties.put("membership.snapshot.path", this.temporary.resolve(name + ".snapshot").toString());
		properties.put("membership.remote-events.caches", "stock");
		properties.put("membership.event-handlers", "query:script=cat");
		if (this.tls) {
			String bundle = "spring.ssl.bundle.pem.members.";
			properties.put(bundle + "keystore.certificate", "file:" + this.temporary.resolve("cert.pem"));
			properties.put(bundle + "keystore.private-key", "file:" + this.temporary.resolve("key.pem"));
			properties.put(bundle + "truststore.certificate", "file:" + this.temporary.resolve("ca.pem"));
			properties.put("membership.ssl.bundle", "members");
		}
		return properties;
	}

	private Path journalOf(String name) {
		return this.logs.resolve(name + ".journal");
	}

	private void workDuringShortage(List<Feature> features, String probe, String error) {
		Instant end = Instant.now().plus(SHORTAGE);
		awaitFailure(probe + " first", error);
		use(features);
		CompletableFuture<?> joined = CompletableFuture.runAsync(() -> startMember("newcomer", 0), this.threads);
		this.peer.submit("announce during-shortage");
		this.peer.submit("register during-shortage");
		for (int secondsLeft : new int[] { 13, 6 }) {
			await("the next burst").until(() -> Instant.now().isAfter(end.minusSeconds(secondsLeft)));
			use(features);
		}
		joined.join();
		await("the end of the shortage").until(() -> Instant.now().isAfter(end));
		awaitFailure(probe + " last", error);
	}

	/** Proves that the limit is in effect. */
	private void awaitFailure(String command, String error) {
		await(error).until(() -> {
			this.victim.submit(command);
			return this.victim.lastEntry("failed " + command).contains(error);
		});
	}

	private void use(List<Feature> features) {
		for (Feature feature : features) {
			this.victim.submit(feature.command() + " " + newId());
			this.peer.submit(feature.command() + " " + newId());
		}
		this.threads.execute(() -> this.process.serf().tryRun("members"));
	}

	private void assertThatEveryFeatureWorks() throws InterruptedException {
		verify(RECOVERY, recoveryChecks());
		this.threads.execute(this.contexts.get("newcomer")::close);
		verify(STEP_TIMEOUT, Map.of("member event for a leave", () -> this.victim.awaitEntry("member newcomer LEFT")));
		verify(STEP_TIMEOUT, Map.of("graceful shutdown", this::checkShutdown));
		assertThat(this.broken).withFailMessage(this::describeBrokenFeatures).isEmpty();
	}

	private String describeBrokenFeatures() {
		StringBuilder text = new StringBuilder("These features do not work. See the logs in " + this.logs);
		this.broken.forEach((feature, reason) -> text.append("\n  " + feature + ": " + reason));
		return text.toString();
	}

	private Map<String, Runnable> recoveryChecks() {
		Map<String, Runnable> checks = new LinkedHashMap<>();
		addChecks(checks, this.victim, this.peer);
		addChecks(checks, this.peer, this.victim);
		checks.put("join during the shortage", () -> this.victim.awaitEntry("member newcomer ALIVE"));
		checks.put("remote event during the shortage", () -> this.victim.awaitEntry("announced during-shortage"));
		checks.put("registration during the shortage", () -> this.victim.awaitEntry("passing during-shortage"));
		checks.put("liveness", () -> this.process.actuator().get("health/liveness"));
		checks.put("RPC server", () -> assertThat(this.process.statusOf("newcomer")).isEqualTo("alive"));
		checks.put("console history", this::checkHistory);
		return checks;
	}

	private void addChecks(Map<String, Runnable> checks, Instance sender, Instance receiver) {
		String suffix = " (" + sender.name() + ")";
		for (Feature feature : FEATURES) {
			Instance observer = feature.observedRemotely() ? receiver : sender;
			// a slow attempt still counts after the next one has begun
			List<String> expected = new ArrayList<>();
			checks.put(feature.name() + suffix, () -> {
				String id = newId();
				expected.add(feature.entry() + " " + id);
				sender.submit(feature.command() + " " + id);
				Eventually.attempt(feature.name())
					.pollInSameThread()
					.atMost(RETRY_INTERVAL)
					.untilAsserted(() -> assertThat(observer.entries())
						.withFailMessage(
								() -> "No effect. " + sender.lastEntry("failed " + feature.command() + " " + id))
						.containsAnyElementsOf(expected));
			});
		}
		checks.put("@OnOwner job" + suffix, () -> sender.awaitNextEntry("ran as owner"));
		checks.put("health changes" + suffix, () -> {
			String health = "health " + sender.name();
			sender.submit("readiness REFUSING_TRAFFIC");
			await("critical").until(() -> receiver.lastEntry(health).endsWith("CRITICAL"));
			sender.submit("readiness ACCEPTING_TRAFFIC");
			await("passing").until(() -> receiver.lastEntry(health).endsWith("PASSING"));
		});
	}

	private void checkHistory() {
		this.contexts.get("bystander").getBean(ClusterTemplate.class).publish("note", "after-shortage");
		assertThat(this.process.actuator().send("GET", "clusterconsole/events", null).body())
			.withFailMessage("The event is missing")
			.contains("after-shortage");
	}

	private void checkShutdown() {
		this.process.process().terminate();
		assertThat(this.process.process().awaitExit()).isEqualTo(EXIT_CODE_OF_SIGTERM);
		assertThat(this.peer.lastEntry("member victim")).endsWith("LEFT");
	}

	/** Repeats the checks concurrently, and records those that do not pass in time. */
	private void verify(Duration limit, Map<String, Runnable> checks) throws InterruptedException {
		Instant start = Instant.now();
		Map<String, String> pending = new ConcurrentSkipListMap<>();
		List<Callable<Object>> tasks = new ArrayList<>();
		checks.forEach((name, check) -> {
			pending.put(name, "No effect within " + limit.toSeconds() + " s");
			tasks.add(Executors.callable(() -> Eventually.attempt(name).pollInSameThread().atMost(limit).until(() -> {
				try {
					check.run();
					pending.remove(name);
					System.out
						.println("Passed after " + Duration.between(start, Instant.now()).toMillis() + " ms: " + name);
					return true;
				}
				catch (RuntimeException | AssertionError ex) {
					pending.put(name, NestedExceptionUtils.getMostSpecificCause(ex).toString().replaceAll("\\s+", " "));
					return false;
				}
			})));
		});
		this.threads.invokeAll(tasks, limit.toMillis(), TimeUnit.MILLISECONDS);
		this.broken.putAll(pending);
	}

	private String newId() {
		return "id-" + this.ids.incrementAndGet();
	}

	/** A command, and the journal entry that proves its effect. */
	private record Feature(String name, String command, String entry, boolean observedRemotely) {
	}

	private record Instance(String name, Path journal, Consumer<String> commands) {

		void submit(String command) {
			this.commands.accept(command);
		}

		void awaitEntry(String entry) {
			await(this.name + ": " + entry).until(() -> entries().contains(entry));
		}

		void awaitNextEntry(String entry) {
			int known = entries().size();
			await(this.name + ": " + entry).until(() -> entries().lastIndexOf(entry) >= known);
		}

		String lastEntry(String prefix) {
			return entries().stream().filter((entry) -> entry.startsWith(prefix)).reduce("", (first, last) -> last);
		}

		List<String> entries() {
			try {
				return Files.readAllLines(this.journal);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

	}

}
