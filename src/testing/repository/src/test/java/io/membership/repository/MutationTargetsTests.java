package io.membership.repository;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** PIT ignores a pattern that matches nothing, so a renamed class would go untested. */
@Tag("checks")
class MutationTargetsTests {

	private static final Path ROOT = Path.of("../../..");

	@Test
	void everyClassAndTestOfATargetExists() throws IOException {
		List<String> files = fileNames(ROOT.toFile()).toList();
		assertThat(Pattern.compile("[>,]\\*\\.(\\w+)\\*")
			.matcher(Files.readString(ROOT.resolve("pom.xml")))
			.results()
			.map((pattern) -> pattern.group(1) + ".java")).isNotEmpty().isSubsetOf(files);
	}

	/** Skips build output, which changes while other modules are built. */
	private static Stream<String> fileNames(File directory) {
		return Stream.of(directory.listFiles((parent, name) -> !name.matches("target|node_modules|\\..*")))
			.flatMap((file) -> file.isDirectory() ? fileNames(file) : Stream.of(file.getName()));
	}

}
