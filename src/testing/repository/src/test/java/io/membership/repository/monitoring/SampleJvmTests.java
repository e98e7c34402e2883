package io.membership.repository.monitoring;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** The sample needs nothing that the JDK warns about or plans to remove. */
@Tag("ci")
class SampleJvmTests {

	@Test
	void theSampleRunsWithoutUnsafeOrNativeAccessAndWithoutAJvmWarning(@TempDir Path folder) {
		// A library can swallow a denial, so the second JVM keeps the defaults, which
		// warn
		try (SampleProcess strict = new SampleProcess(folder, "strict", Map.of()) {

			@Override
			protected List<String> jvmOptions() {
				return List.of("--sun-misc-unsafe-memory-access=deny", "--illegal-native-access=deny");
			}

		}; SampleProcess lenient = new SampleProcess(folder, "lenient", Map.of("membership.join", strict.address()))) {
			strict.start();
			lenient.start();
			eventually(() -> assertThat(strict.aliveMembers()).isEqualTo(2));
			assertThat(strict.say("hello")).isBetween(200, 299);
			eventually(() -> assertThat(lenient.messages()).containsExactly("hello"));
			assertThat(strict.actuator().send("GET", "prometheus", null).body()).contains("membership_members");
			assertThat(List.of(strict, lenient)).allSatisfy((member) -> {
				assertThat(member.log()).doesNotContain("WARNING: ", "VM warning", "[warning]");
				assertThat(member.errors()).isEmpty();
			});
		}
	}

}
