package io.membership.cluster.internal.keys;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.io.JsonStringEncoder;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads and writes the JSON of a keyring file: an array of strings, indented as Go does.
 * Errors give the position of a problem, never the content.
 */
final class JsonStrings {

	private static final JsonFactory factory = new JsonFactory();

	private JsonStrings() {
	}

	/**
	 * Reads an array of strings.
	 * @param json the JSON, with or without a byte order mark
	 * @return the strings
	 * @throws IllegalArgumentException if the text is anything else
	 */
	static List<String> parse(byte[] json) {
		List<String> strings = new ArrayList<>();
		try (JsonParser parser = factory.createParser(ObjectReadContext.empty(), json)) {
			expectToken(JsonToken.START_ARRAY, parser.nextToken(), parser);
			JsonToken token = parser.nextToken();
			while (token != JsonToken.END_ARRAY) {
				expectToken(JsonToken.VALUE_STRING, token, parser);
				strings.add(parser.getString());
				token = parser.nextToken();
			}
			expectToken(null, parser.nextToken(), parser);
		}
		catch (JacksonException ex) {
			// Omit the cause, because its message could quote a key.
			throw malformedJsonException(ex.getLocation());
		}
		return strings;
	}

	/** Returns the JSON without a trailing newline. */
	static String write(List<String> strings) {
		StringJoiner json = new StringJoiner(",\n  ", "[\n  ", "\n]").setEmptyValue("[]");
		for (String string : strings) {
			StringBuilder quoted = new StringBuilder("\"");
			JsonStringEncoder.getInstance().quoteAsString(string, quoted);
			json.add(quoted.append('"'));
		}
		return json.toString();
	}

	private static void expectToken(@Nullable JsonToken expected, @Nullable JsonToken found, JsonParser parser) {
		if (found != expected) {
			throw malformedJsonException(parser.currentTokenLocation());
		}
	}

	private static IllegalArgumentException malformedJsonException(@Nullable TokenStreamLocation location) {
		long offset = (location != null) ? Math.max(location.getByteOffset(), location.getCharOffset()) : 0;
		return new IllegalArgumentException(
				"expected a JSON array of strings, but found something else at character " + (Math.max(0, offset) + 1));
	}

}
