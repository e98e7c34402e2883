package io.membership.benchmarks.application;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.membership.testing.TestProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.io.TempDir;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Limits what the starter adds to the startup of a packaged web application. Counts
 * loaded classes and allocated bytes in two fresh JVMs, so the result does not depend on
 * the load of the machine.
 */
@EnabledOnJre(value = JRE.JAVA_17, disabledReason = "Other releases load more classes for the same work")
class StartupCostTests {

	/** Slightly above the measured 1,980. The goal of 1,700 is not met yet. */
	private static final long MAX_ADDED_CLASSES = 2_030;

	/** Slightly above the measured 88 MB. The goal of 75 MB is not met yet. */
	private static final long MAX_ADDED_ALLOCATION_KB = 95 * 1024;

	private static final Pattern STARTED = Pattern.compile("allocated_kb=(\\d+) classes=(\\d+)\\R");

	@TempDir
	private Path folder;

	@Test
	void theStarterStaysWithinItsBudget() {
		try (TestProcess without = start("plain"); TestProcess with = start("member")) {
			Cost plain = cost(without);
			Cost member = cost(with);
			assertThat(without.log()).doesNotContain("Cluster member");
			assertThat(with.log()).containsPattern("Cluster member .* started");
			Cost added = new Cost(member.allocatedKb() - plain.allocatedKb(), member.classes() - plain.classes());
			assertThat(added.classes()).as("classes of %s", added).isLessThanOrEqualTo(MAX_ADDED_CLASSES);
			assertThat(added.allocatedKb()).as("allocation of %s", added).isLessThanOrEqualTo(MAX_ADDED_ALLOCATION_KB);
		}
	}

	/**
	 * Only the first compiler tier runs, so escape analysis cannot vary the allocation.
	 */
	private TestProcess start(String variant) {
		return TestProcess.start(variant, this.folder.resolve(variant + ".log"),
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx512m",
						"-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-jar", "target/application-" + variant + ".jar",
						"--server.port=0", "--server.address=127.0.0.1", "--membership.bind-address=127.0.0.1",
						"--membership.bind-port=0"));
	}

	private static Cost cost(TestProcess application) {
		await("the startup").until(() -> STARTED.matcher(application.log()).find());
		Matcher line = STARTED.matcher(application.log());
		assertThat(line.find()).isTrue();
		return new Cost(Long.parseLong(line.group(1)), Long.parseLong(line.group(2)));
	}

	private record Cost(long allocatedKb, long classes) {
	}

}
