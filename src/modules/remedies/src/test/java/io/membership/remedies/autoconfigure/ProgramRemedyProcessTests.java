package io.membership.remedies.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.membership.testing.ApplicationProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three applications, each a process of its own; one is killed, and a script restarts it.
 */
@Tag("slow")
@EnabledOnOs({ OS.LINUX, OS.MAC })
class ProgramRemedyProcessTests {

	/** Starts the member that it is told, and leaves the id of the process in a file. */
	private static final String SCRIPT = """
			#!/bin/sh
			cd "$(dirname "$0")"
			nohup sh "$SERF_REMEDY_MEMBER.sh" > "$SERF_REMEDY_MEMBER.again.log" 2>&1 &
			echo $! >> restarted.pid
			""";

	@TempDir
	private Path folder;

	private final List<Application> applications = new ArrayList<>();

	@AfterEach
	void end() throws IOException {
		this.applications.forEach(Application::close);
		for (long pid : restarted()) {
			ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
		}
	}

	@Test
	void aKilledProcessIsRestartedOnceByAnotherMember() throws IOException {
		Path script = this.folder.resolve("restart");
		Files.writeString(script, SCRIPT);
		assertThat(script.toFile().setExecutable(true)).isTrue();
		for (int i = 1; i <= 3; i++) {
			Application application = new Application("member-" + i, script);
			this.applications.add(application);
			Files.writeString(this.folder.resolve(application.name() + ".sh"), application.script());
			application.launch();
		}
		this.applications.forEach(ApplicationProcess::awaitReady);
		Application killed = this.applications.get(2);
		this.applications.forEach((each) -> eventually(() -> assertThat(alive(each)).isEqualTo(3)));
		killed.kill();
		eventually(() -> assertThat(events(this.applications.get(0))).contains("done recover member-3",
				"undone member-3"));
		assertThat(alive(killed)).isEqualTo(3);
		assertThat(restarted()).hasSize(1);
		assertThat(this.applications.subList(0, 2)).extracting(ProgramRemedyProcessTests::recoveriesObserved)
			.containsExactlyInAnyOrder(true, false);
		// the members share the progress, which takes a moment
		eventually(() -> assertThat(events(this.applications.get(1)))
			.containsExactlyElementsOf(events(this.applications.get(0))));
	}

	private static int alive(Application application) {
		return application.actuator().get("cluster").path("counts").path("alive").asInt();
	}

	private static boolean recoveriesObserved(Application application) {
		return application.actuator()
			.send("GET", "metrics/membership.remedy?tag=remedy:program&tag=step:recover", null)
			.statusCode() == 200;
	}

	/** What has happened, the oldest first. */
	private static List<String> events(Application application) {
		List<String> events = new ArrayList<>();
		for (JsonNode event : application.actuator().get("clusterremedies").path("history")) {
			events.add(0, (event.path("kind").asString() + " " + event.path("step").asString("") + " "
					+ event.path("member").asString(""))
				.replace("  ", " "));
		}
		return events;
	}

	private List<Long> restarted() throws IOException {
		Path pids = this.folder.resolve("restarted.pid");
		if (!Files.exists(pids)) {
			return List.of();
		}
		try (Stream<String> lines = Files.lines(pids)) {
			return lines.map(Long::valueOf).toList();
		}
	}

	private final class Application extends ApplicationProcess {

		private Application(String name, Path script) {
			super(ProgramRemedyProcessTests.this.folder, name, RemediesApplication.class.getName(),
					System.getProperty("java.class.path"), Map.of("membership.remedies.program.recover", script));
		}

		@Override
		protected Map<String, Object> properties() {
			Map<String, Object> all = new LinkedHashMap<>(super.properties());
			all.put("membership.node-name", name());
			all.put("membership.profile", "local");
			// logback-test.xml would hide the line that signals readiness
			all.put("logging.level.io.membership", "info");
			all.put("membership.join", ProgramRemedyProcessTests.this.applications.get(0).address());
			all.put("management.endpoints.web.exposure.include", "cluster,clusterremedies,metrics");
			all.put("membership.quorum.grace", "1s");
			all.put("membership.remedies.dry-run", "false");
			all.put("membership.remedies.isolate-after", "2s");
			all.put("membership.remedies.recover-after", "3s");
			all.put("membership.remedies.undo-after", "1s");
			all.put("membership.remedies.brakes.storm-delay", "1s");
			return all;
		}

		/** The command line for a shell. */
		private String script() {
			return "exec " + String.join(" ", command().stream().map((each) -> "'" + each + "'").toList()) + "\n";
		}

	}

}
