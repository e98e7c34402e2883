package io.membership.testing;

import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * The Java examples in the README and the user guide. Each is a complete source file, so
 * that a reader can paste it. The tests in {@code testing.md} are left to the module that
 * this page describes.
 */
public final class DocumentExamples {

	private static final Pattern JAVA_CODE_BLOCK = Pattern.compile("(?ms)^ *```java\n(.*?)^ *```$");

	private static final Pattern CLASS_DECLARATION = Pattern.compile("(?m)^(?:public )?(?:class|record) (\\w+)");

	private static final Pattern OPTIONAL_MODULE_IMPORT = Pattern
		.compile("import io\\.membership\\.(agent|bus|channel|catalog|console|discovery|jobs|test)\\.");

	private DocumentExamples() {
	}

	/**
	 * Reads all examples.
	 * @throws IOException if a document cannot be read
	 */
	public static List<Example> all() throws IOException {
		List<Example> examples = new ArrayList<>();
		for (Path document : findDocuments()) {
			for (MatchResult example : JAVA_CODE_BLOCK.matcher(Files.readString(document)).results().toList()) {
				String source = example.group(1);
				if (document.endsWith("testing.md") && source.contains("Tests {")) {
					continue;
				}
				Matcher name = CLASS_DECLARATION.matcher(source);
				if (!name.find()) {
					throw new AssertionError("An example of " + document + " is not a class:\n" + source);
				}
				examples.add(new Example(document.getFileName().toString(), name.group(1), source));
			}
		}
		return examples;
	}

	/**
	 * Compiles examples against the class path of this JVM.
	 * @param examples the examples
	 * @param output the directory for the class files
	 * @throws AssertionError if they do not compile
	 */
	public static void compile(List<Example> examples, Path output) {
		StringWriter errors = new StringWriter();
		List<String> options = List.of("-proc:none", "-d", output.toString(), "-classpath",
				System.getProperty("java.class.path"));
		if (!ToolProvider.getSystemJavaCompiler().getTask(errors, null, null, options, null, examples).call()) {
			throw new AssertionError(errors.toString());
		}
	}

	/**
	 * Compiles the named examples.
	 * @param output the directory for the class files
	 * @param names the names of their classes
	 * @return their class loader, which the caller closes
	 * @throws IOException if a document cannot be read
	 */
	public static URLClassLoader load(Path output, String... names) throws IOException {
		compile(all().stream()
			.filter((example) -> Stream.of(names).anyMatch((name) -> example.getName().endsWith("/" + name + ".java")))
			.toList(), output);
		return new URLClassLoader(new URL[] { output.toUri().toURL() }, DocumentExamples.class.getClassLoader());
	}

	private static List<Path> findDocuments() throws IOException {
		Path root = findRepositoryRoot();
		try (Stream<Path> files = Files.walk(root.resolve("src/docs"))) {
			return Stream.concat(Stream.of(root.resolve("README.md")), files)
				.filter((file) -> file.toString().endsWith(".md") && !file.startsWith(root.resolve("src/docs/site")))
				.sorted()
				.toList();
		}
	}

	/** Modules lie at different depths below the root of the repository. */
	private static Path findRepositoryRoot() {
		Path folder = Path.of("").toAbsolutePath();
		while (!Files.isDirectory(folder.resolve("src/docs"))) {
			folder = Objects.requireNonNull(folder.getParent(), "No parent directory contains src/docs");
		}
		return folder;
	}

	/** An example in memory. Its URI names the document in messages of the compiler. */
	public static final class Example extends SimpleJavaFileObject {

		private final String source;

		private Example(String document, String name, String source) {
			super(URI.create("string:///" + document + "/" + name + ".java"), Kind.SOURCE);
			this.source = source;
		}

		/**
		 * Returns whether the example imports a class of an optional module.
		 * @return {@code false} if the starter is sufficient
		 */
		public boolean requiresOptionalModule() {
			return OPTIONAL_MODULE_IMPORT.matcher(this.source).find() || requiresSpringCloud()
					|| requiresSpringSecurity();
		}

		/**
		 * Returns whether the example imports a class of Spring Security.
		 * @return {@code true} if it needs the class path of the console module's tests
		 */
		public boolean requiresSpringSecurity() {
			return this.source.contains("import org.springframework.security.");
		}

		/**
		 * Returns whether the example imports a class of Spring Cloud.
		 * @return {@code true} if it needs the class path of the discovery module's tests
		 */
		public boolean requiresSpringCloud() {
			return this.source.contains("import org.springframework.cloud.");
		}

		@Override
		public CharSequence getCharContent(boolean ignoreEncodingErrors) {
			return this.source;
		}

	}

}
