package io.membership.workload;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.Phased;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares the lifecycle table of the architecture page with a running application. */
@Tag("checks")
class LifecycleTableTests {

	private static final Path PAGE = Path.of("../../docs/internals/architecture.md");

	private static final Pattern PHASE = Pattern.compile("`MAX(?:/(\\d+))?([+-]\\d+)?`");

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withWebServer()
		.withProperties("spring.application.name=shop");

	@Test
	void theTableHasExactlyTheLifecyclesOfAnApplicationWithEveryModule() throws IOException {
		List<Lifecycle> actual = this.applications.start("a")
			.getBeansOfType(Lifecycle.class)
			.values()
			.stream()
			.filter((bean) -> bean.getClass().getName().startsWith("io.membership."))
			.toList();
		List<Row> documented = rows().stream().filter(Row::isOurs).toList();
		assertThat(documented).extracting(Row::lifecycle)
			.containsExactlyInAnyOrderElementsOf(actual.stream().map(LifecycleTableTests::nameOf).toList());
		assertThat(documented).extracting((row) -> row.lifecycle() + " " + row.phase())
			.containsExactlyInAnyOrderElementsOf(
					actual.stream().map((bean) -> nameOf(bean) + " " + phaseOf(bean)).toList());
	}

	@Test
	void theRowsAreInTheOrderOfTheirPhases() throws IOException {
		assertThat(rows().stream().map(Row::phase).toList()).isSorted();
	}

	@Test
	void theOtherRowsHaveThePhasesOfTheExecutorsAndTheWebServers() throws IOException {
		assertThat(rows()).filteredOn((row) -> !row.isOurs())
			.extracting(Row::phase)
			.containsExactly(ExecutorConfigurationSupport.DEFAULT_PHASE,
					WebServerApplicationContext.START_STOP_LIFECYCLE_PHASE,
					WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE);
	}

	private static String nameOf(Lifecycle bean) {
		return "`" + bean.getClass().getSimpleName() + "`";
	}

	private static int phaseOf(Lifecycle bean) {
		return (bean instanceof Phased phased) ? phased.getPhase() : 0;
	}

	private static List<Row> rows() throws IOException {
		return Files.readAllLines(PAGE)
			.stream()
			.dropWhile((line) -> !line.startsWith("| lifecycle |"))
			.takeWhile((line) -> line.startsWith("|"))
			.skip(2)
			.map((line) -> line.split("\\|"))
			.map((cells) -> new Row(cells[1].strip(), cells[2].strip()))
			.toList();
	}

	private record Row(String lifecycle, String formula) {

		/** The table names our lifecycles by their classes, and Spring's in words. */
		boolean isOurs() {
			return this.lifecycle.startsWith("`");
		}

		int phase() {
			Matcher parts = PHASE.matcher(this.formula);
			assertThat(parts.matches()).as("'%s' is a phase, in the row of %s", this.formula, this.lifecycle).isTrue();
			int divisor = (parts.group(1) != null) ? Integer.parseInt(parts.group(1)) : 1;
			int offset = (parts.group(2) != null) ? Integer.parseInt(parts.group(2)) : 0;
			return Integer.MAX_VALUE / divisor + offset;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
