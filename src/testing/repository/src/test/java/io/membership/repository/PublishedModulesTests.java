package io.membership.repository;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks what the module path requires of the published jars.
 */
@Tag("checks")
class PublishedModulesTests {

	private static final Path ROOT = Path.of(System.getProperty("basedir", "."), "../../..");

	private static final Pattern NAME = Pattern.compile("<module.name>io\\.membership\\.(\\w+)</module.name>");

	@Test
	void everyJarKeepsItsModuleName() throws IOException {
		List<String> names = new ArrayList<>();
		for (Path module : modules()) {
			assertThat(module.resolve("src/main/javadoc/overview.html")).exists();
			NAME.matcher(Files.readString(module.resolve("pom.xml")))
				.results()
				.forEach((name) -> names.add(name.group(1)));
		}
		assertThat(names).hasSameSizeAs(modules())
			.containsExactly("core", "spring", "agent", "bus", "channel", "console", "discovery", "jobs", "simulation",
					"test");
	}

	@Test
	void noPackageIsSplitBetweenJars() throws IOException {
		List<Path> packages = new ArrayList<>();
		for (Path module : modules()) {
			Path sources = module.resolve("src/main/java");
			try (Stream<Path> files = Files.walk(sources)) {
				files.filter(Files::isRegularFile)
					.map((file) -> sources.relativize(file.getParent()))
					.distinct()
					.forEach(packages::add);
			}
		}
		assertThat(packages).isNotEmpty().doesNotHaveDuplicates();
	}

	/** Returns the folders of the published modules. */
	static List<Path> modules() throws IOException {
		try (Stream<Path> optional = Files.list(ROOT.resolve("src/modules"))) {
			return Stream
				.concat(Stream.of("membership-core", "membership-spring-boot-starter").map(ROOT::resolve),
						optional.sorted())
				.filter((module) -> Files.exists(module.resolve("src/main/java")))
				.toList();
		}
	}

}
