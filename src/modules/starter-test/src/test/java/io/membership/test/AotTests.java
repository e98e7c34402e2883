package io.membership.test;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

import io.membership.testing.JavaCommand;
import io.membership.testing.TestProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

import org.springframework.aot.AotDetector;
import org.springframework.aot.generate.FileSystemGeneratedFiles;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.aot.TestContextAotGenerator;

import static org.assertj.core.api.Assertions.assertThat;

/** Spring can process a {@link MembershipTest} ahead of time, and run the result. */
class AotTests {

	@TempDir
	private Path folder;

	@Test
	@Tag("ci")
	void aTestIsProcessedAndRunsWithItsInstancesInAotMode() throws IOException {
		String classPath = System.getProperty("java.class.path") + File.pathSeparator + this.folder;
		run(classPath, Processor.class.getName(), this.folder.toString());
		List<String> javac = new ArrayList<>(
				List.of("-proc:none", "-nowarn", "-cp", classPath, "-d", this.folder.toString()));
		try (Stream<Path> files = Files.walk(this.folder)) {
			files.map(Path::toString).filter((file) -> file.endsWith(".java")).forEach(javac::add);
		}
		assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, javac.toArray(String[]::new))).isZero();
		assertThat(run(classPath, "-Dspring.aot.enabled=true", Example.class.getName())).contains("Tests passed: 1");
	}

	private String run(String classPath, String... arguments) {
		List<String> command = JavaCommand.of("-XX:TieredStopAtLevel=1", "-XX:MetaspaceSize=128m",
				"-Dspring.getenv.ignore=true", "-cp", classPath);
		command.addAll(List.of(arguments));
		try (TestProcess process = TestProcess.start("aot", this.folder.resolve(arguments[0].hashCode() + ".log"),
				command)) {
			assertThat(process.awaitExit()).as(process::describeLog).isZero();
			return process.log();
		}
	}

	/** Runs in a separate JVM, because processing registers proxy classes globally. */
	static class Processor {

		public static void main(String[] arguments) {
			new TestContextAotGenerator(new FileSystemGeneratedFiles((_) -> Path.of(arguments[0])), new RuntimeHints(),
					true)
				.processAheadOfTime(Stream.of(Example.class));
		}

	}

	@MembershipTest(members = 1, instances = 1, classes = Application.class)
	static class Example {

		public static void main(String[] arguments) {
			SummaryGeneratingListener summary = new SummaryGeneratingListener();
			LauncherFactory.create()
				.execute(LauncherDiscoveryRequestBuilder.request()
					.selectors(DiscoverySelectors.selectClass(Example.class))
					.build(), summary);
			summary.getSummary().getFailures().forEach((failure) -> failure.getException().printStackTrace());
			System.out.println("Tests passed: " + summary.getSummary().getTestsSucceededCount());
		}

		@Test
		void aCrashIsNoticed(@Autowired TestCluster cluster, @Autowired ClusterEvents events) {
			assertThat(AotDetector.useGeneratedArtifacts()).isTrue();
			cluster.member("instance-1").crash();
			assertThat(events).containsFailed("instance-1");
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Application {

	}

}
