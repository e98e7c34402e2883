package io.membership.spring.docs;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import io.membership.testing.DocumentExamples;
import io.membership.testing.DocumentExamples.Example;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** The examples in the documents that require only the starter compile. */
@Tag("checks")
class DocumentExamplesTests {

	private static final Pattern ANSWERED = Pattern.compile("(?m)^\\s+@OnQuery\\(\"([^\"]+)\"\\)");

	@Test
	void everyExampleCompiles(@TempDir Path output) throws IOException {
		List<Example> examples = DocumentExamples.all()
			.stream()
			.filter((example) -> !example.requiresOptionalModule())
			.toList();
		assertThat(examples).hasSizeGreaterThan(5);
		DocumentExamples.compile(examples, output);
	}

	/** A reader who pastes all of them has an application that starts. */
	@Test
	void noTwoExamplesAnswerTheSameQuery() throws IOException {
		List<String> queries = new ArrayList<>();
		for (Example example : DocumentExamples.all()) {
			ANSWERED.matcher(example.getCharContent(true)).results().forEach((query) -> queries.add(query.group(1)));
		}
		assertThat(queries).isNotEmpty().doesNotHaveDuplicates();
	}

}
