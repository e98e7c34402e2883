package io.membership.leadership;

import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.RecordComponent;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

import io.membership.leadership.internal.actuate.LeadershipMeters;
import io.membership.leadership.internal.consensus.ConsensusEngine;
import io.membership.leadership.internal.properties.MembershipLeadershipProperties;
import io.membership.leadership.internal.session.Candidacies;
import io.membership.leadership.internal.voter.VoterRunner;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** The reference lists every property and meter, and the guide's example compiles. */
@Tag("checks")
class LeadershipDocumentTests {

	private static final String PREFIX = "membership.leadership";

	private static final Pattern NAME = Pattern.compile("(?m)^\\| `(membership\\.leadership\\.[a-z.-]+)`");

	private static final Pattern EXAMPLE = Pattern.compile("(?ms)^```java\n(.*?)^```$");

	private final String page;

	LeadershipDocumentTests() throws IOException {
		this.page = Files.readString(Path.of("../../docs/guides/leader-election.md"));
	}

	@Test
	void theTablesNameEachPropertyAndMeter() throws IOException {
		String reference = Files.readString(Path.of("../../docs/reference/voters.md"));
		Set<String> expected = new TreeSet<>();
		addProperties(PREFIX, MembershipLeadershipProperties.class, expected);
		SimpleMeterRegistry registry = new SimpleMeterRegistry();
		ConsensusEngine engine = mock();
		given(engine.certificateExpiry()).willReturn(Optional.of(Instant.EPOCH));
		new LeadershipMeters(mock(Candidacies.class), Optional.of(mock(VoterRunner.class)), mock(), engine,
				Tags.empty())
			.bindTo(registry);
		registry.getMeters().forEach((meter) -> expected.add(meter.getId().getName()));
		assertThat(new TreeSet<>(NAME.matcher(reference).results().map((name) -> name.group(1)).toList()))
			.isEqualTo(expected);
	}

	private static void addProperties(String prefix, Class<?> type, Set<String> names) {
		for (RecordComponent component : type.getRecordComponents()) {
			String name = prefix + "."
					+ ConfigurationPropertyName.adapt(component.getName().replaceAll("([A-Z])", "-$1"), '.');
			if (component.getType().isRecord()) {
				addProperties(name, component.getType(), names);
			}
			else {
				names.add(name);
			}
		}
	}

	@Test
	void theExampleCompiles(@TempDir Path output) {
		Matcher example = EXAMPLE.matcher(this.page);
		assertThat(example.find()).isTrue();
		JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
		StringWriter errors = new StringWriter();
		List<String> options = List.of("-proc:none", "-d", output.toString(), "-classpath",
				System.getProperty("java.class.path"));
		boolean compiled = compiler.getTask(errors, null, null, options, null, List.of(new Source(example.group(1))))
			.call();
		assertThat(compiled).as("%s", errors).isTrue();
	}

	@Test
	void theConsumerExampleIsTheTestedOne() throws IOException {
		String source = Files
			.readString(Path.of("src/test/java/io/membership/leadership/autoconfigure/OrderConsumer.java"));
		assertThat(this.page).contains(source.substring(source.indexOf("import ")));
	}

	/** An example in memory. */
	private static final class Source extends SimpleJavaFileObject {

		private final String text;

		private Source(String text) {
			super(URI.create("string:///HourlyReport.java"), JavaFileObject.Kind.SOURCE);
			this.text = text;
		}

		@Override
		public CharSequence getCharContent(boolean ignoreEncodingErrors) {
			return this.text;
		}

	}

}
