package io.membership.repository;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.membership.discovery.internal.registration.ApplicationService;
import io.membership.spring.internal.spi.MeterDefinition;
import io.membership.spring.observation.DefaultMessageProcessObservationConvention;
import io.membership.spring.observation.DefaultMessageSendObservationConvention;
import io.membership.spring.observation.MembershipObservation;
import io.membership.testing.DocumentExamples;
import io.membership.testing.DocumentExamples.Example;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** What the documents name exists. */
@Tag("checks")
class DocumentsTests {

	private static final Path ROOT = Path.of("../../..");

	/** Links and images; the second group is the heading that a link leads to. */
	private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#]*)#?([^)]*)\\)");

	private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

	private static final Pattern NAME = Pattern.compile("(?<![\\w./:])(?:membership|management)\\.[a-z][a-z.-]*[a-z]");

	/**
	 * The documents that lead through the code, of which the pictures name classes as
	 * well.
	 */
	private static final List<String> GUIDES = List.of("internals/algorithms.md", "internals/architecture.md",
			"images/gossip-parts.svg", "images/cluster-parts.svg");

	private static final Pattern CLASS = Pattern
		.compile("(?<=`)[A-Z][a-z]+(?=`)|(?<![\\w@.-])[A-Z][a-z]+(?:[A-Z][a-z]+)+\\b");

	/** Their names continue with what the user chooses. */
	private static final List<String> ENTRIES = List.of("membership.tags.", "membership.services.selector.",
			"membership.services.registration.metadata.", "management.observations.enable.");

	@Test
	void everyLinkPointsToAnExistingFileAndHeading() throws IOException {
		for (Path document : documents()) {
			Matcher link = LINK.matcher(Files.readString(document));
			while (link.find()) {
				Path target = link.group(1).isEmpty() ? document : document.resolveSibling(link.group(1));
				assertThat(target).as("%s links to it", document).exists();
				if (!link.group(2).isEmpty()) {
					assertThat(headings(target)).as("%s links to a heading of %s", document, target)
						.contains(link.group(2));
				}
			}
		}
	}

	@Test
	void theExamplesOfOptionalModulesCompile(@TempDir Path output) throws IOException {
		List<Example> examples = DocumentExamples.all()
			.stream()
			.filter((example) -> example.requiresOptionalModule() && !example.requiresSpringCloud()
					&& !example.requiresSpringSecurity())
			.toList();
		assertThat(examples).isNotEmpty();
		DocumentExamples.compile(examples, output);
	}

	@Test
	void everyImageIsUsed() throws IOException {
		StringBuilder all = new StringBuilder();
		for (Path document : documents()) {
			all.append(Files.readString(document));
		}
		try (Stream<Path> images = Files.list(ROOT.resolve("src/docs/images"))) {
			assertThat(images.map((image) -> "images/" + image.getFileName()))
				.allMatch((image) -> all.indexOf(image) >= 0);
		}
	}

	@Test
	void everyClassThatAGuideNamesExists() throws IOException {
		Set<String> sources = new HashSet<>();
		for (String module : List.of("membership-core", "membership-spring-boot-starter", "src/testing/repository",
				"src/modules")) {
			try (Stream<Path> files = Files.walk(ROOT.resolve(module))) {
				files.map((file) -> file.getFileName().toString())
					.filter((name) -> name.endsWith(".java"))
					.forEach((name) -> sources.add(name.substring(0, name.length() - ".java".length())));
			}
		}
		for (String guide : GUIDES) {
			Set<String> unknown = new TreeSet<>();
			Matcher name = CLASS.matcher(Files.readString(ROOT.resolve("src/docs").resolve(guide)));
			while (name.find()) {
				if (!sources.contains(name.group())) {
					unknown.add(name.group());
				}
			}
			assertThat(unknown).as("%s names classes that do not exist", guide).isEmpty();
		}
	}

	@Test
	void everyPropertyAndMeterThatIsNamedExists() throws IOException {
		Set<String> known = properties();
		// a map of groups in Boot's metadata
		known.add("management.endpoint.health.group.readiness.include");
		AllMeters.list().stream().map(MeterDefinition::name).forEach(known::add);
		AllMeters.list().stream().flatMap((meter) -> meter.tags().keySet().stream()).forEach(known::add);
		known.add(MembershipObservation.LowCardinalityKey.CLUSTER.asString());
		ConfigurationMetadata.properties().forEach((property) -> known.add(property.name()));
		known.add(ApplicationService.MANAGEMENT_PORT_KEY);
		known.add(ApplicationService.MANAGEMENT_PATH_KEY);
		known.add(new DefaultMessageSendObservationConvention().getName());
		known.add(new DefaultMessageProcessObservationConvention().getName());
		List<Path> named = new ArrayList<>(documents());
		named.add(ROOT.resolve("src/deploy/grafana/alerts.yml"));
		for (Path document : named) {
			Set<String> unknown = new TreeSet<>();
			Matcher name = NAME.matcher(Files.readString(document));
			while (name.find()) {
				String start = name.group() + ".";
				boolean isEntryOfMap = ENTRIES.stream().anyMatch(start::startsWith);
				if (!isEntryOfMap && !known.contains(name.group())
						&& known.stream().noneMatch((it) -> it.startsWith(start))) {
					unknown.add(name.group());
				}
			}
			assertThat(unknown).as(document.toString()).isEmpty();
		}
	}

	private static List<Path> documents() throws IOException {
		try (Stream<Path> top = Files.list(ROOT); Stream<Path> src = Files.walk(ROOT.resolve("src"))) {
			return Stream.concat(top, src)
				.filter((path) -> path.toString().endsWith(".md"))
				.filter((path) -> !path.toString().contains("/target/") && !path.toString().contains("/node_modules/"))
				.sorted()
				.toList();
		}
	}

	/** The Java sources and metadata of all modules that are no tests. */
	static List<Path> mainSources() throws IOException {
		List<Path> sources = new ArrayList<>();
		for (String folder : List.of("membership-core", "membership-spring-boot-starter", "sample-app", "src")) {
			try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
				files
					.filter((path) -> path.toString()
						.replace('\\', '/')
						.matches(".*/src/main/.*\\.(java|json|properties|yml)"))
					.filter((path) -> !path.toString().contains("target"))
					.forEach(sources::add);
			}
		}
		assertThat(sources).as("main sources").hasSizeGreaterThan(100);
		return sources;
	}

	/** The names by which links lead to the headings of a document. */
	private static Set<String> headings(Path document) throws IOException {
		Set<String> names = new HashSet<>();
		Matcher heading = HEADING.matcher(Files.readString(document));
		while (heading.find()) {
			names.add(heading.group(1).toLowerCase(Locale.ROOT).replaceAll("[^\\w\\- ]", "").replace(' ', '-'));
		}
		return names;
	}

	private static Set<String> properties() throws IOException {
		Set<String> names = new HashSet<>();
		for (URL metadata : Collections
			.list(DocumentsTests.class.getClassLoader().getResources("META-INF/spring-configuration-metadata.json"))) {
			try (InputStream input = metadata.openStream()) {
				JsonMapper.shared()
					.readTree(input)
					.path("properties")
					.forEach((property) -> names.add(property.path("name").asString()));
			}
		}
		return names;
	}

}
