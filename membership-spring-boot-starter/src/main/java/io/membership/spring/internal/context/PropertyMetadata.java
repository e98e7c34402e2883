package io.membership.spring.internal.context;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;

import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/**
 * Reads the configuration metadata on the class path with Jackson's streaming parser. The
 * starter does not depend on Jackson's data binding.
 */
final class PropertyMetadata {

	private static final String LOCATION = "classpath*:META-INF/spring-configuration-metadata.json";

	private static final String PREFIX = "membership.";

	/** The depth of a property or group: an object in an array in the root object. */
	private static final int ITEM_DEPTH = 3;

	private PropertyMetadata() {
	}

	/** Reports the name, without the prefix, and the type of each property and group. */
	static void forEach(ClassLoader classes, BiConsumer<String, String> action) {
		try {
			for (Resource resource : new PathMatchingResourcePatternResolver(classes).getResources(LOCATION)) {
				// Spring Boot's own metadata is large, and parsing it would delay
				// startup.
				String json = new String(resource.getContentAsByteArray(), StandardCharsets.UTF_8);
				if (json.contains('"' + PREFIX)) {
					parse(json, action);
				}
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Failed to read the configuration metadata", ex);
		}
	}

	private static void parse(String json, BiConsumer<String, String> action) {
		try (JsonParser parser = new JsonFactory().createParser(ObjectReadContext.empty(), json)) {
			Map<String, String> item = new HashMap<>();
			for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
				int depth = parser.streamReadContext().getNestingDepth();
				if (depth == ITEM_DEPTH && token == JsonToken.VALUE_STRING) {
					item.put(parser.currentName(), parser.getString());
				}
				else if (depth < ITEM_DEPTH) {
					String name = item.getOrDefault("name", "");
					String type = item.get("type");
					if (name.startsWith(PREFIX) && type != null) {
						action.accept(name.substring(PREFIX.length()), type);
					}
					item.clear();
				}
			}
		}
	}

}
