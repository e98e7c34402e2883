package io.membership.testing;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

class ClassArchiveTests {

	private static final String LIST = "-XX:DumpLoadedClassList=";

	@TempDir
	private Path folder;

	@Test
	void theJarsComeFirstOnTheClassPath() {
		assertThat(archiveOf("tests", "b.jar", "classes", "a.jar").jvmOptions()).endsWith("-cp",
				String.join(File.pathSeparator, "b.jar", "a.jar", "tests", "classes"));
	}

	@Test
	void applicationsThatHaveNotStartedProduceNoArchive() throws IOException {
		ClassArchive archive = archiveOf("a.jar");
		for (int i = 0; i <= ClassArchive.MIN_CLASS_LISTS; i++) {
			list(archive, "java/lang/Object\n");
		}
	}

	@Tag("ci")
	@Test
	void aJvmAcceptsTheArchiveThatFollowsSeveralStarts() throws IOException {
		Path jar = this.folder.resolve("a.jar");
		new JarOutputStream(Files.newOutputStream(jar), new Manifest()).close();
		ClassArchive archive = archiveOf(this.folder.toString(), jar.toString());
		for (int i = 0; i < ClassArchive.MIN_CLASS_LISTS; i++) {
			list(archive, "java/lang/Object\n" + ClassArchive.STARTUP_MARKER_CLASS + "\n@lambda-pro");
		}
		await("the archive").until(() -> archive.jvmOptions().get(0).startsWith("-XX:SharedArchiveFile="));
		List<String> command = new ArrayList<>(List.of(JavaCommand.JAVA, "-Xshare:on"));
		command.addAll(archive.jvmOptions());
		command.add("-version");
		ProgramResult result = ProgramResult.of(command.toArray(String[]::new));
		assertThat(result.isSuccess()).as(result.output()).isTrue();
	}

	private ClassArchive archiveOf(String... classPath) {
		return new ClassArchive(this.folder.resolve("archives"), String.join(File.pathSeparator, classPath));
	}

	private static void list(ClassArchive archive, String classes) throws IOException {
		String option = archive.jvmOptions().get(0);
		assertThat(option).startsWith(LIST);
		Files.writeString(Path.of(option.substring(LIST.length())), classes);
	}

}
