package io.membership.workload;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.testing.ApplicationProcess;
import io.membership.testing.TestProcess;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Replaces three busy instances of {@link ShopApplication} with its next version. They
 * have all modules, and share the cluster with an instance that their selector excludes.
 * With {@code -Dworkload.previous=DIRECTORY}, the first version uses the library's jars
 * from that directory, there is no {@link WebShop}, and the update is then rolled back.
 */
@Tag("slow")
class WorkloadTests {

	private static final String KEY = Base64.getEncoder().encodeToString(new byte[32]);

	private static final Pattern LIBRARY_JAR = Pattern
		.compile("membership-(core|spring-boot-starter|channels|bus|jobs)-\\d.*(?<!-sources|-javadoc|-tests)\\.jar");

	/**
	 * Only the web shop uses these modules, which may not work with the previous core.
	 */
	private static final Pattern UNUSED_MODULE = Pattern.compile("(modules.|membership-)(agent|console|discovery)\\b");

	private static final Pattern ERROR_LINE = Pattern.compile("^\\S+\\s+ERROR ");

	/** What a task prints if it outlasts its member. */
	private static final Pattern LATE_TASK_LINE = Pattern
		.compile("^EXPECT (shipped|paid) |^PROBLEM no answer |Unexpected error occurred in scheduled task");

	private final List<Path> previousJars = findPreviousJars();

	private final List<ApplicationProcess> all = new ArrayList<>();

	private final List<ApplicationProcess> running = new ArrayList<>();

	private final Path logs;

	@TempDir
	private Path database;

	/** The excluded instance. */
	private ApplicationProcess production;

	WorkloadTests() throws IOException {
		this.logs = TestProcess.newLogFolder("workload");
	}

	@AfterEach
	void killAll() {
		this.all.forEach(ApplicationProcess::close);
	}

	@Test
	void aRollingUpdateCausesNoWrongAnswerDoubleRunStaleCacheOrError() {
		if (this.previousJars.isEmpty()) {
			this.production = launch("production", "production");
			assertThat(this.production.http().send("POST", "store/orders", "no CSRF token").statusCode())
				.isEqualTo(403);
		}
		for (int i = 0; i < 3; i++) {
			start("v1");
		}
		replaceAll("v2");
		if (!this.previousJars.isEmpty()) {
			replaceAll("v1");
		}
		while (!this.running.isEmpty()) {
			stopOldest();
		}
		assertThat(problems().distinct().limit(20)).as("problems in %s", this.logs).isEmpty();
		Set<String> ran = new HashSet<>();
		assertThat(lines("RAN ").filter((work) -> !ran.add(work))).as("double runs").isEmpty();
		assertThat(lines("EXPECT ").filter((work) -> !ran.contains(work))).as("lost work").isEmpty();
		assertThat(lines("AUDITED ").map(Integer::valueOf)).as("flushed writes that each instance has found")
			.hasSameSizeAs(this.all)
			.last(InstanceOfAssertFactories.INTEGER)
			.isPositive();
		this.all.stream()
			.filter((each) -> each.name().endsWith(ShopApplication.AWAITING))
			.forEach((each) -> assertThatLossesAreLogged(each, ran));
	}

	/** A member logs each type of lost event only once a minute. */
	private void assertThatLossesAreLogged(ApplicationProcess sender, Set<String> ran) {
		List<String> log = sender.log().lines().toList();
		assertThat(log).anyMatch((line) -> line.contains("CacheEviction was not sent"));
		Map.of("EXPECT shipped ", "Shipped was not sent", "EXPECT paid ", "Paid was not sent")
			.forEach((expectation, warning) -> {
				if (log.stream()
					.anyMatch((line) -> line.startsWith(expectation)
							&& !ran.contains(line.substring("EXPECT ".length())))) {
					assertThat(log).as("'%s' on %s", warning, sender.name()).anyMatch((line) -> line.contains(warning));
				}
			});
	}

	private static List<Path> findPreviousJars() throws IOException {
		String directory = System.getProperty("workload.previous");
		if (directory == null) {
			return List.of();
		}
		try (Stream<Path> files = Files.walk(Path.of(directory).toRealPath())) {
			List<Path> jars = files.filter((file) -> LIBRARY_JAR.matcher(file.getFileName().toString()).matches())
				.toList();
			assertThat(jars).as("one jar each of the core, starter, channels, bus, and jobs in %s", directory)
				.hasSameSizeAs(ShopApplication.LIBRARY);
			return jars;
		}
	}

	private String replaceLibraryIn(String classPath) {
		List<Path> entries = new ArrayList<>(Stream.of(classPath.split(File.pathSeparator)).map(Path::of).toList());
		List<Path> current = ShopApplication.LIBRARY.stream().map(ShopApplication::locationOf).toList();
		assertThat(entries).containsAll(current);
		entries.removeAll(current);
		entries.addAll(this.previousJars);
		return entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
	}

	private void replaceAll(String version) {
		for (int i = 0; i < 3; i++) {
			start(version);
			stopOldest();
		}
	}

	private void start(String version) {
		// Spring waits for tasks in two different ways
		String suffix = (this.all.size() % 2 == 1) ? ShopApplication.AWAITING : "";
		this.running.add(launch(version + "-" + this.all.size() + suffix, version));
		awaitWork();
	}

	private ApplicationProcess launch(String name, String version) {
		Map<String, Object> properties = new HashMap<>(Map.of("spring.application.name", "shop",
				"spring.profiles.active", version, "spring.task.scheduling.pool.size", 10, "membership.node-name", name,
				"membership.remote-events.caches", "stock", "shop.database", this.database, "shop.peers",
				this.running.size(), "spring.main.web-application-type", "none"));
		properties.put("membership.encryption.keys", KEY);
		if (!this.running.isEmpty()) {
			properties.put("membership.join", this.running.get(0).address());
		}
		if (name.endsWith(ShopApplication.AWAITING)) {
			properties.put("spring.task.scheduling.shutdown.await-termination", true);
			properties.put("spring.task.scheduling.shutdown.await-termination-period", "1m");
		}
		if (this.previousJars.isEmpty()) {
			addWebProperties(properties);
		}
		boolean previous = version.equals("v1") && !this.previousJars.isEmpty();
		String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
			.filter((entry) -> this.previousJars.isEmpty() || !UNUSED_MODULE.matcher(entry).find())
			.collect(Collectors.joining(File.pathSeparator));
		ApplicationProcess application = new ApplicationProcess(this.logs, name, ShopApplication.class.getName(),
				previous ? replaceLibraryIn(classPath) : classPath, properties);
		this.all.add(application);
		new Newcomer(this.database.toString()).announce();
		application.start();
		for (Path jar : this.previousJars) {
			assertThat(application.log().contains("LOADED " + jar)).as("%s uses %s", name, jar).isEqualTo(previous);
		}
		return application;
	}

	private void addWebProperties(Map<String, Object> properties) {
		properties.put("spring.main.web-application-type", "servlet");
		properties.put("spring.main.sources", WebShop.class.getName());
		properties.put("server.servlet.context-path", WebShop.CONTEXT_PATH);
		properties.put("management.endpoints.web.exposure.include", "health,cluster,clusterconsole");
		properties.put("management.endpoint.clusterconsole.access", "read-only");
		properties.put("membership.rpc.enabled", true);
		properties.put("membership.rpc.address", "127.0.0.1:0");
		properties.put("membership.services.registration.metadata.env",
				(this.production != null) ? "staging" : "production");
		// the JVMs share few cores, so a caller can take long between choosing and
		// connecting
		properties.put("membership.services.registration.deregister-delay", "2s");
		if (this.production == null) {
			return;
		}
		properties.putIfAbsent("membership.join", this.production.address());
		properties.put("membership.services.selector.default", "env=staging");
		Map.of("shop", "production", "billing", "production", "mail", "staging").forEach((service, environment) -> {
			String instance = "spring.cloud.discovery.client.simple.instances." + service + "[0].";
			properties.put(instance + "uri", this.production.http().baseUrl());
			properties.put(instance + "metadata.env", environment);
		});
	}

	private void stopOldest() {
		TestProcess process = this.running.remove(0).process();
		process.allowExit();
		process.terminate();
		process.awaitExit();
		if (!this.running.isEmpty()) {
			awaitWork();
		}
	}

	/** Waits for a run of the job, and for each kind of message between each pair. */
	private void awaitWork() {
		long runsBefore = lines("RAN job").count();
		// each check reads megabytes of logs, with processor time that the members need
		await("work on all members").pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
			if (problems().findAny().isEmpty()) {
				assertThat(this.running.stream().flatMap(this::missingMessages)).as("missing messages").isEmpty();
				assertThat(lines("RAN job").count()).as("runs of the job").isGreaterThan(runsBefore);
			}
		});

	}

	private Stream<String> missingMessages(ApplicationProcess receiver) {
		String log = receiver.log();
		Stream<String> web = (this.production != null) ? Stream.of("request", "paid") : Stream.empty();
		return Stream.concat(web, Stream.of("call", "confirm", "event", "shipped"))
			.flatMap((kind) -> this.running.stream()
				.map((sender) -> String.join(" ", "RAN", kind, receiver.name(), sender.name())))
			.filter((line) -> !log.contains(line));
	}

	/** Includes failed calls, because Spring logs the exception of a task as an error. */
	private Stream<String> problems() {
		return Stream.concat(lines("PROBLEM "), lines("").filter(ERROR_LINE.asPredicate()));
	}

	/** A scheduler that awaits termination keeps running tasks after the member stops. */
	private static Stream<String> checkedLines(ApplicationProcess application) {
		String log = application.log();
		int end = application.name().endsWith(ShopApplication.AWAITING) ? log.indexOf(ShopApplication.LAST_WAIT) : -1;
		return (end < 0) ? log.lines() : Stream.concat(log.substring(0, end).lines(),
				log.substring(end).lines().filter(LATE_TASK_LINE.asPredicate().negate()));
	}

	private Stream<String> lines(String prefix) {
		return this.all.stream()
			.flatMap(WorkloadTests::checkedLines)
			.filter((line) -> line.startsWith(prefix))
			.map((line) -> line.substring(prefix.length()));
	}

}
