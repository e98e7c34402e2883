package io.membership.repository;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import com.jayway.jsonpath.JsonPath;
import org.jspecify.annotations.Nullable;

import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/** The configuration metadata of the starter and of the optional modules. */
final class ConfigurationMetadata {

	private ConfigurationMetadata() {
	}

	static List<Property> properties() {
		return items("properties").stream()
			.map((item) -> new Property((String) item.get("name"), (String) item.get("type"),
					(String) item.get("description"), item.get("defaultValue")))
			.toList();
	}

	static List<Map<String, Object>> items(String kind) {
		List<Map<String, Object>> items = new ArrayList<>();
		try {
			Resource[] resources = new PathMatchingResourcePatternResolver()
				.getResources("classpath*:META-INF/spring-configuration-metadata.json");
			for (Resource resource : resources) {
				String json = resource.getContentAsString(StandardCharsets.UTF_8);
				if (json.contains("io.membership.") || json.contains("\"membership.")) {
					items.addAll(JsonPath.<Map<String, List<Map<String, Object>>>>read(json, "$")
						.getOrDefault(kind, List.of()));
				}
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return items;
	}

	/**
	 * A property.
	 *
	 * @param name its name
	 * @param type fully qualified name of its type
	 * @param description what it does
	 * @param defaultValue its default, unless that depends on the profile
	 */
	record Property(String name, String type, @Nullable String description, @Nullable Object defaultValue) {

		boolean isOurs() {
			return this.name.startsWith("membership.");
		}

	}

}
