package io.membership.repository;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The page about problems quotes the texts that the code really logs. */
@Tag("checks")
class TroubleshootingTests {

	private static final Path PAGE = Path.of("../../docs/reference/troubleshooting.md");

	/** The first cell of a row. */
	private static final Pattern QUOTE = Pattern.compile("(?m)^\\| `([^`]+)` \\|");

	private static final Pattern LITERAL = Pattern.compile("\"((?:[^\"\\\\\n]|\\\\.)*)\"");

	@Test
	void everyQuotedTextIsInTheSources() throws IOException {
		List<String> texts = texts();
		List<String> quotes = QUOTE.matcher(Files.readString(PAGE)).results().map((quote) -> quote.group(1)).toList();
		assertThat(quotes).hasSizeGreaterThan(20).allSatisfy((quote) -> {
			for (String part : quote.split("…")) {
				assertThat(texts).as("'%s' of '%s'", part, quote).anyMatch((text) -> text.contains(part.strip()));
			}
		});
	}

	/** Each text of the sources, with the literals that a plus sign joins in one. */
	private static List<String> texts() throws IOException {
		List<String> texts = new ArrayList<>();
		for (Path file : DocumentsTests.mainSources()) {
			if (file.toString().endsWith(".java")) {
				Matcher literal = LITERAL.matcher(Files.readString(file).replaceAll("\"\\s*\\+\\s*\"", ""));
				while (literal.find()) {
					texts.add(literal.group(1));
				}
			}
		}
		return texts;
	}

}
