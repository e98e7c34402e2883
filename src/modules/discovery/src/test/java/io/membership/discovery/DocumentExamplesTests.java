package io.membership.discovery;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import io.membership.testing.DocumentExamples;
import io.membership.testing.DocumentExamples.Example;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("checks")
class DocumentExamplesTests {

	@Test
	void theExamplesForSpringCloudCompile(@TempDir Path output) throws IOException {
		List<Example> examples = DocumentExamples.all().stream().filter(Example::requiresSpringCloud).toList();
		assertThat(examples).isNotEmpty();
		DocumentExamples.compile(examples, output);
	}

}
