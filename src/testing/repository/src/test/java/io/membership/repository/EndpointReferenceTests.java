package io.membership.repository;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.membership.channel.ReplicatedMaps;
import io.membership.gossip.Diagnosis;
import io.membership.jobs.OnOwner;
import io.membership.spring.OnQuery;
import io.membership.spring.actuate.ClusterEndpointContributor;
import io.membership.testing.JsonApi;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import tools.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;

import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.core.type.filter.TypeFilter;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ClassUtils;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the field tables of the endpoint reference with the fields that Jackson writes
 * for the responses of all modules. A comment before each table names its record. Also
 * compares each sample with the response of a running cluster to the request that the
 * comment before the sample names.
 */
@Tag("checks")
class EndpointReferenceTests {

	private static final Path PAGE = Path.of(System.getProperty("basedir", "."), "../../docs/reference/endpoints.md");

	private static final Pattern TABLE = Pattern.compile("<!-- fields: (\\S+) -->\\s+((?:\\|.*\\R)+)");

	/** A row can describe several fields of the same type. */
	private static final Pattern ROW = Pattern.compile("\\| `([^|]+)` \\| (\\w+) \\| \\S");

	/** The groups are the method, the path, the optional request body, and the sample. */
	private static final Pattern SAMPLE = Pattern
		.compile("<!-- sample: (\\w+) /(\\S+) (\\{.*\\} )?-->\\s+```json\\R([^`]+)```");

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("spring.config.name=none", "spring.application.name=orders", "membership.tags.zone=eu-1",
				"membership.encryption.keys=" + Base64.getEncoder().encodeToString(new byte[32]));

	@Test
	void everyEndpointThatReturnsJsonHasASample() throws IOException {
		List<String> endpoints = classes(new AnnotationTypeFilter(Endpoint.class)).stream()
			.map((type) -> AnnotatedElementUtils.getMergedAnnotation(type, Endpoint.class).id())
			// its response has no body
			.filter((id) -> !id.equals("clusterrefresh"))
			.toList();
		assertThat(samples()).map((sample) -> sample.group(2).split("[/?]")[0]).hasSameElementsAs(endpoints);
		assertThat(Files.readString(PAGE).lines().filter("```json"::equals)).as("samples, each after its request")
			.hasSameSizeAs(samples());
	}

	@Test
	void everyFieldOfEverySampleIsInTheRealResponseWithTheSameType() throws IOException {
		this.applications.start("node-1");
		JsonApi http = TestApplications.http(this.applications.withWebServer()
			.start("node-2", "management.endpoints.web.exposure.include=*",
					"management.endpoints.access.default=unrestricted"));
		for (MatchResult sample : samples()) {
			JsonNode body = (sample.group(3) != null) ? JsonMapper.shared().readTree(sample.group(3)) : null;
			List<String> expected = typedPaths("", JsonMapper.shared().readTree(sample.group(4)));
			eventually(() -> {
				HttpResponse<String> response = http.send(sample.group(1), "actuator/" + sample.group(2), body);
				assertThat(typedPaths("", JsonMapper.shared().readTree(response.body())))
					.as("%s /%s returned %s", sample.group(1), sample.group(2), response.body())
					.containsAll(expected);
			});
		}
	}

	private static List<MatchResult> samples() throws IOException {
		return SAMPLE.matcher(Files.readString(PAGE)).results().toList();
	}

	/** Lists a node and its descendants, each as in {@code .members[].name: STRING}. */
	private static List<String> typedPaths(String path, JsonNode node) {
		List<String> paths = new ArrayList<>(List.of(path + ": " + node.getNodeType()));
		if (node.isArray()) {
			node.forEach((element) -> paths.addAll(typedPaths(path + "[]", element)));
		}
		node.forEachEntry((name, value) -> paths.addAll(typedPaths(path + "." + name, value)));
		return paths;
	}

	@Test
	void everyFieldOfEveryResponseIsDocumentedAndEveryDocumentedFieldExists() throws IOException {
		Map<String, Map<String, String>> tables = tables();
		List<Class<?>> responses = responses();
		assertThat(tables.keySet())
			.containsExactlyInAnyOrderElementsOf(responses.stream().map(ClassUtils::getShortName).toList());
		for (Class<?> response : responses) {
			Map<String, String> fields = new TreeMap<>();
			collect("", JsonMapper.shared().constructType(response), fields);
			String name = ClassUtils.getShortName(response);
			assertThat(tables.get(name)).as(name).containsExactlyInAnyOrderEntriesOf(fields);
		}
	}

	private static Map<String, Map<String, String>> tables() throws IOException {
		Map<String, Map<String, String>> tables = new TreeMap<>();
		for (Matcher table = TABLE.matcher(Files.readString(PAGE)); table.find();) {
			Map<String, String> fields = new TreeMap<>();
			for (Matcher row = ROW.matcher(table.group(2)); row.find();) {
				for (String path : row.group(1).split("`, `")) {
					fields.put(path, row.group(2));
				}
			}
			tables.put(table.group(1), fields);
		}
		return tables;
	}

	/**
	 * Finds the response records, and the sections that contributors register for native
	 * images.
	 */
	private static List<Class<?>> responses() {
		List<Class<?>> responses = new ArrayList<>(implementations(OperationResponseBody.class));
		responses.removeIf((type) -> !type.isRecord());
		responses.add(Diagnosis.class);
		for (Class<?> contributor : implementations(ClusterEndpointContributor.class)) {
			RegisterReflectionForBinding sections = contributor.getAnnotation(RegisterReflectionForBinding.class);
			assertThat(sections).as("the section types of %s", contributor).isNotNull();
			responses.addAll(List.of(sections.value()));
		}
		return responses;
	}

	private static List<Class<?>> implementations(Class<?> type) {
		return classes(new AssignableTypeFilter(type));
	}

	private static List<Class<?>> classes(TypeFilter filter) {
		ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false);
		scanner.addIncludeFilter(filter);
		return scanner.findCandidateComponents("io.membership")
			.stream()
			.map(BeanDefinition::getBeanClassName)
			.<Class<?>>map((name) -> ClassUtils.resolveClassName(name, null))
			.toList();
	}

	private static void collect(String prefix, JavaType record, Map<String, String> fields) {
		for (BeanProperty property : properties(record)) {
			String path = prefix + property.getName();
			JavaType type = property.getType();
			fields.put(path, jsonType(type));
			JavaType nested = type.isContainerType() ? type.getContentType() : type;
			// a nested response has a separate table
			if (nested.isRecordType() && !nested.isTypeOrSubTypeOf(OperationResponseBody.class)) {
				collect(path + (type.isCollectionLikeType() ? "[]." : type.isMapLikeType() ? ".*." : "."), nested,
						fields);
			}
		}
	}

	private static List<BeanProperty> properties(JavaType record) {
		List<BeanProperty> properties = new ArrayList<>();
		JsonMapper.shared().acceptJsonFormatVisitor(record, new JsonFormatVisitorWrapper.Base() {

			@Override
			public JsonObjectFormatVisitor expectObjectFormat(JavaType type) {
				return new JsonObjectFormatVisitor.Base(getContext()) {

					@Override
					public void optionalProperty(BeanProperty property) {
						properties.add(property);
					}

					@Override
					public void property(BeanProperty property) {
						properties.add(property);
					}

				};
			}

		});
		return properties;
	}

	private static String jsonType(JavaType type) {
		Class<?> raw = ClassUtils.resolvePrimitiveIfNecessary(type.getRawClass());
		if (type.isCollectionLikeType()) {
			return "Array";
		}
		if (type.isMapLikeType() || type.isRecordType()) {
			return "Object";
		}
		if (raw == Boolean.class) {
			return "Boolean";
		}
		return Number.class.isAssignableFrom(raw) ? "Number" : "String";
	}

	@EnableAutoConfiguration
	@EnableScheduling
	static class Application {

		Application(ReplicatedMaps maps) {
			maps.create("tokens", String.class);
		}

		@OnOwner("report")
		@Scheduled(cron = "@yearly")
		void report() {
		}

		@OnQuery("version")
		String version() {
			return "1.4";
		}

	}

}
