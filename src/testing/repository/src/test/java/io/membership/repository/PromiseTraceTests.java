package io.membership.repository;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

/**
 * Each promise is an anchor in a document, which its tests name in
 * {@link io.membership.testing.Verifies}.
 */
@Tag("checks")
class PromiseTraceTests {

	private static final Path ROOT = Path.of("../../..");

	private static final String GUARANTEES = "src/docs/reference/guarantees.md";

	private static final String BOUNDS = "src/docs/internals/memory-bounds.md";

	private static final String THREAT_MODEL = "SECURITY.md";

	private static final Pattern ANCHOR = Pattern.compile("<a id=\"([^\"]+)\"></a>");

	/** The groups are the annotation's value and the name of the method. */
	private static final Pattern VERIFIES = Pattern.compile("(?ms)^\\t+@Verifies\\(([^)]*)\\).*?\\bvoid (\\w+)\\(");

	private static final Pattern LITERAL = Pattern.compile("[^\\s\"{},]+");

	private static final Pattern TEST = Pattern.compile("`(\\w+)#(\\w+)`");

	private static final Pattern EXCLUDED = Pattern.compile("@Tag\\(\"slow\"\\)|@Disabled\\b");

	@Test
	void everyGuaranteeAttackerAndBoundHasAnAnchor() {
		Stream<String> bullets = read(GUARANTEES).lines().filter((line) -> line.startsWith("- "));
		Stream<String> rows = Stream.of(GUARANTEES, THREAT_MODEL, BOUNDS).flatMap(PromiseTraceTests::tableRows);
		assertThat(Stream.concat(bullets, rows)).isNotEmpty()
			.filteredOn(ANCHOR.asPredicate().negate())
			.as("promises without an anchor")
			.isEmpty();
		assertThat(promises()).doesNotHaveDuplicates();
	}

	@Test
	void everyPromiseHasATestThatRunsInCi() {
		List<String> verified = claims().stream().filter(Claim::runsInCi).map(Claim::promise).toList();
		assertThat(promises()).filteredOn((promise) -> !verified.contains(promise))
			.as("promises that no test names in @Verifies, or only one that is slow or disabled")
			.isEmpty();
	}

	@Test
	void everyAnnotationNamesAPromiseThatExists() {
		List<String> promises = promises();
		assertThat(claims()).filteredOn((claim) -> !promises.contains(claim.promise()))
			.as("tests whose promise has no anchor")
			.isEmpty();
	}

	@Test
	void everyTestThatTheAlgorithmsPageNamesExists() {
		List<Path> sources = findJavaFiles(ROOT.toFile()).toList();
		assertThat(TEST.matcher(read("src/docs/internals/algorithms.md")).results()).isNotEmpty()
			.allSatisfy((test) -> assertThat(sources).filteredOn((file) -> file.endsWith(test.group(1) + ".java"))
				.as(test.group())
				.anyMatch((file) -> contentOf(file.toFile(), StandardCharsets.UTF_8)
					.contains("void " + test.group(2) + "(")));
	}

	/** Skips build output, which changes while other modules are built. */
	private static Stream<Path> findJavaFiles(File directory) {
		return Stream.of(directory.listFiles((parent, name) -> !name.matches("target|node_modules|\\..*")))
			.flatMap((file) -> file.isDirectory() ? findJavaFiles(file) : Stream.of(file.toPath()))
			.filter((file) -> file.toString().endsWith(".java"));
	}

	private static List<String> promises() {
		return Stream.of(GUARANTEES, THREAT_MODEL, BOUNDS, "src/docs/guides/security.md")
			.flatMap((document) -> ANCHOR.matcher(read(document)).results())
			.map((anchor) -> anchor.group(1))
			.toList();
	}

	private static List<Claim> claims() {
		return findJavaFiles(ROOT.toFile()).flatMap(PromiseTraceTests::claimsIn).toList();
	}

	private static Stream<Claim> claimsIn(Path source) {
		String text = contentOf(source.toFile(), StandardCharsets.UTF_8);
		return VERIFIES.matcher(text)
			.results()
			.flatMap((method) -> LITERAL.matcher(method.group(1))
				.results()
				.map(MatchResult::group)
				.map((promise) -> new Claim(promise, source.getFileName() + "#" + method.group(2),
						runsInCi(source, text, method.end()))));
	}

	private static boolean runsInCi(Path source, String text, int method) {
		String ofMethod = annotationsBefore(method, text);
		String type = "class " + source.getFileName().toString().replace(".java", "");
		String all = ofMethod + annotationsBefore(text.indexOf(type), text);
		// these modules are not part of the default build, so only a tag selects a test
		boolean selected = !source.startsWith(ROOT.resolve("src/testing/compatibility")) || all.contains("@Tag(");
		return ofMethod.matches("(?s).*@(\\w*Test\\w*|Property)\\b.*") && selected && !EXCLUDED.matcher(all).find();
	}

	/** The formatter puts a blank line before each declaration's annotations. */
	private static String annotationsBefore(int declaration, String source) {
		return source.substring(source.lastIndexOf("\n\n", declaration), declaration);
	}

	/** Omits the headers. */
	private static Stream<String> tableRows(String document) {
		return read(document).replaceAll("(?m)^\\|.*\\n\\| ---.*$", "").lines().filter((line) -> line.startsWith("| "));
	}

	private static String read(String document) {
		return contentOf(ROOT.resolve(document).toFile(), StandardCharsets.UTF_8);
	}

	private record Claim(String promise, String test, boolean runsInCi) {

	}

}
