package io.membership.repository;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

import io.membership.testing.JavaCommand;
import io.membership.testing.PrivateNetwork;
import io.membership.testing.Requirement;
import io.membership.testing.TestProcess;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.loader.tools.Library;
import org.springframework.boot.loader.tools.LibraryScope;
import org.springframework.boot.loader.tools.Repackager;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/**
 * Runs the guide's commands for an AOT cache on an application whose configuration has
 * seeds of every kind and Consul.
 */
@Tag("slow")
class AotCacheRecipeTests {

	private static final Path PAGE = Path.of("../../docs/guides/docker-and-clouds.md");

	private static final Pattern SHELL_BLOCK = Pattern.compile("(?ms)^```shell\n(.*?)^```$");

	private static final String CLASS_LOG = "-Xlog:class+load:file=classes.log";

	private static final Duration TRAINING_TIMEOUT = Duration.ofMinutes(10);

	/** Lets the production configuration start next to the mocks. */
	private static final String PRODUCTION_VARIABLES = """
			export GOSSIP_KEY=MDEyMzQ1Njc4OWFiY2RlZg== SERVER_PORT=0 MEMBERSHIP_BINDPORT=0 MEMBERSHIP_RPC_ENABLED=false
			export MEMBERSHIP_WAITFORJOIN=0s MEMBERSHIP_FAILFAST=false MEMBERSHIP_START_MINMEMBERS=2
			export MEMBERSHIP_BINDINTERFACE=lo
			""";

	@TempDir
	static Path jars;

	@TempDir
	Path folder;

	private Path application;

	@BeforeAll
	static void packageApplication() throws IOException {
		ConditionEvaluationResult possible = Requirement.evaluate(PrivateNetwork.missingRequirement());
		assumeFalse(possible.isDisabled(), () -> possible.getReason().orElse(""));
		List<Library> libraries = new ArrayList<>();
		for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
			Path path = Path.of(entry);
			Path jar = Files.isDirectory(path) ? createJar("classes-" + libraries.size() + ".jar", path) : path;
			libraries.add(new Library(jar.toFile(), LibraryScope.COMPILE));
		}
		Repackager repackager = new Repackager(
				createJar("application.jar", Files.createDirectory(jars.resolve("empty"))).toFile());
		repackager.setMainClass(TrainingEnvironment.Application.class.getName());
		repackager.repackage((callback) -> {
			for (Library library : libraries) {
				callback.library(library);
			}
		});
	}

	private static Path createJar(String name, Path classes) {
		Path jar = jars.resolve(name);
		assertThat(ToolProvider.findFirst("jar")
			.orElseThrow()
			.run(System.out, System.err, "-c0f", jar.toString(), "-C", classes.toString(), ".")).isZero();
		return jar;
	}

	@BeforeEach
	void extractApplication() throws IOException {
		Files.copy(jars.resolve("application.jar"), this.folder.resolve("application.jar"));
		run(this.folder, command("jarmode"));
		this.application = this.folder.resolve("application");
		TrainingEnvironment.configure(this.application);
	}

	@Test
	void aTrainingThatExitsOnRefreshContactsNothing() throws IOException {
		assertTrainsInIsolation(command("onRefresh"));
		assertCacheIsUsedByAMemberThatContactsEverything();
		assertJoinIsCached();
	}

	@Test
	void aCdsArchiveOfTheMemberlistProtocolHasTheClassesOfAJoin() throws IOException {
		Files.writeString(this.application.resolve("application.properties"), """
				membership.protocol=memberlist
				membership.encryption.keys=${GOSSIP_KEY}
				""");
		assertThat(run(this.application, command("onRefresh").replace("AOTCacheOutput", "ArchiveClassesAtExit")))
			.doesNotContain(TrainingEnvironment.CONTACTED, "training-1", "training-2");
		TestProcess production = start(this.application, PRODUCTION_VARIABLES
				+ command("-XX:AOTCache=").replace("-XX:AOTCache", CLASS_LOG + " -XX:SharedArchiveFile"));
		try {
			eventually(() -> assertThat(production.log()).contains(TrainingEnvironment.CONTACTED + "bean"));
		}
		finally {
			production.kill();
		}
		assertJoinIsCached();
	}

	private void assertJoinIsCached() throws IOException {
		assertThat(Files.readAllLines(this.application.resolve("classes.log")))
			.filteredOn((line) -> line.contains(".JoinAttempt source: "))
			.singleElement()
			.asString()
			.contains("shared objects file");
	}

	@Test
	void aTrainingWithARunningApplicationContactsNothing() throws IOException {
		// There is no other registry, so startup fails unless this source is turned off.
		assertTrainsInIsolation("export MEMBERSHIP_SEEDS_DISCOVERYCLIENT=true\n" + command("training.log"));
		assertThat(this.application.resolve("training.log")).content()
			.contains("Cluster member orders-")
			.doesNotContain(" ERROR ");
		assertCacheIsUsedByAMemberThatContactsEverything();
	}

	private void assertTrainsInIsolation(String script) throws IOException {
		assertThat(run(this.application, script)).doesNotContain(TrainingEnvironment.CONTACTED);
		assertThat(this.application.resolve("application.aot")).isNotEmptyFile();
		assertThat(this.application.resolve("snapshot")).hasContent(TrainingEnvironment.SNAPSHOT);
		assertThat(this.application.resolve("keyring.json")).doesNotExist();
		assertThat(this.application.resolve("handled")).doesNotExist();
	}

	/** Also shows that the mocks would have noticed a contact during the training. */
	private void assertCacheIsUsedByAMemberThatContactsEverything() throws IOException {
		String script = PRODUCTION_VARIABLES
				+ command("-XX:AOTCache=").replace("java ", "java -XX:AOTMode=on " + CLASS_LOG + " ");
		TestProcess production = start(this.application, script);
		try {
			eventually(() -> assertThat(production.log()).contains(
					TrainingEnvironment.MOCKS.stream().map((mock) -> TrainingEnvironment.CONTACTED + mock).toList()));
			eventually(() -> assertThat(this.application.resolve("handled")).exists());
		}
		finally {
			production.kill();
		}
	}

	/** Returns the only shell block of the page that contains a text. */
	private static String command(String text) throws IOException {
		List<String> blocks = SHELL_BLOCK.matcher(Files.readString(PAGE))
			.results()
			.map((block) -> block.group(1))
			.filter((block) -> block.contains(text))
			.toList();
		assertThat(blocks).hasSize(1);
		return blocks.getFirst();
	}

	private static String run(Path directory, String script) throws IOException {
		TestProcess process = start(directory, script);
		try {
			process.allowExit();
			await("the end of the script").atMost(TRAINING_TIMEOUT).until(() -> !process.isAlive());
			assertThat(process.awaitExit()).as(process::describeLog).isZero();
			return process.log();
		}
		finally {
			process.kill();
		}
	}

	private static TestProcess start(Path directory, String script) throws IOException {
		String prepared = "export JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1 PATH='%s':\"$PATH\"\ncd '%s'\n%s"
			.formatted(Path.of(JavaCommand.JAVA).getParent(), directory, script);
		return TestProcess.start("script", TestProcess.newLogFolder("aot-cache").resolve("script.log"),
				PrivateNetwork.command(JavaCommand.of("-cp", System.getProperty("java.class.path"),
						TrainingEnvironment.class.getName(), prepared)));
	}

}
