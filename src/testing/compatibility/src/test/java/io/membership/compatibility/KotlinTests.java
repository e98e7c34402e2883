package io.membership.compatibility;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.membership.testing.ApplicationProcess;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Suspending functions as handlers and jobs, in {@code src/test/kotlin}. */
@Tag("slow")
class KotlinTests {

	private static final String MAIN = "io.membership.compatibility.Main";

	@TempDir
	static Path classes;

	@BeforeAll
	static void compile() throws IOException, InterruptedException {
		Compilers.kotlin("src/test/kotlin", classPath("kotlin-compiler"), classes);
	}

	@Test
	void suspendingFunctionsHandleMessagesAndKeepTheirJobUntilTheyEnd() throws IOException {
		try (Applications applications = new Applications()) {
			ApplicationProcess application = applications.launch("kotlin", classPath("kotlin-compiler"), MAIN,
					Map.of("spring.task.scheduling.pool.size", 3));
			application.awaitReady();
			assertThat(application.http().get("query/stock").get(0).asString()).contains("\"item\":\"pear\"",
					"\"count\":5");
			assertThat(application.http().get("query/observed")).isEmpty();
			assertThat(application.http().get("query/broken")).isEmpty();
			application.http().get("publish");
			eventually(() -> assertThat(application.process().log())
				.containsSubsequence("paused for 300", "Handlers.pause failed to process", "paused for 0")
				.contains("Handlers.broken failed to process", "service app-0 changed", "billing started",
						"report started"));
			application.process().terminate();
			application.process().awaitExit();
			assertThat(application.process().log())
				.containsSubsequence("The shutdown waits for", "report ended", "beans destroyed")
				.containsSubsequence("billing ended", "beans destroyed");
			assertThat(application.process().log().lines()).filteredOn((line) -> line.contains(" ERROR "))
				.singleElement()
				.asString()
				.contains("Handlers.pause failed to process");
		}
	}

	@Test
	void aSuspendingJobRunsLateAndCleansUpBeforeItIsReleased() throws IOException {
		try (Applications applications = new Applications()) {
			ApplicationProcess application = applications.launch("kotlin", classPath("kotlin-compiler"), MAIN,
					Map.of("spring.task.scheduling.pool.size", 3, "membership.quorum.size", 2,
							"membership.quorum.grace", "2s", "membership.jobs.scope", ""));
			application.awaitReady();
			eventually(() -> assertThat(application.process().log()).contains("waits until the owner of job 'late'"));
			application.http().get("acquire");
			eventually(() -> assertThat(application.process().log()).containsSubsequence("late of job 'late' runs late",
					"caught up"));
			for (String how : List.of("cancel", "revoke")) {
				assertThat(application.http().get("end/" + how))
					.hasToString("[\"started\",\"cleaned up\",\"released\"]");
			}
		}
	}

	@Test
	void theMissingCoroutinesLibraryIsReported() throws IOException {
		try (Applications applications = new Applications()) {
			ApplicationProcess application = applications.launch("kotlin",
					classPath("kotlin-compiler", "kotlinx-coroutines-reactor"), MAIN, Map.of());
			assertThat(application.process().awaitExit()).isNotZero();
			assertThat(application.process().log()).contains("APPLICATION FAILED TO START", "is a suspending function",
					"org.jetbrains.kotlinx:kotlinx-coroutines-reactor");
		}
	}

	private static String classPath(String... without) throws IOException {
		return classes + File.pathSeparator
				+ Applications.select("kotlin", (jar) -> Stream.of(without).noneMatch(jar::startsWith));
	}

}
