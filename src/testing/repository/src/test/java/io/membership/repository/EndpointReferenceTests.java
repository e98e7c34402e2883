package io.membership.repository;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.membership.gossip.Diagnosis;
import io.membership.spring.actuate.ClusterEndpointContributor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import tools.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;

import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the field tables of the endpoint reference with the fields that Jackson writes
 * for the responses of all modules. A comment before each table names its record.
 */
@Tag("checks")
class EndpointReferenceTests {

	private static final Path PAGE = Path.of(System.getProperty("basedir", "."), "../../docs/reference/endpoints.md");

	private static final Pattern TABLE = Pattern.compile("<!-- fields: (\\S+) -->\\s+((?:\\|.*\\R)+)");

	/** A row can describe several fields of the same type. */
	private static final Pattern ROW = Pattern.compile("\\| `([^|]+)` \\| (\\w+) \\| \\S");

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
		ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false);
		scanner.addIncludeFilter(new AssignableTypeFilter(type));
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

}
