package io.membership.repository;

import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.membership.jobs.autoconfigure.MembershipJobsAutoConfiguration;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.testing.DocumentExamples;
import io.membership.testing.Drain;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.test.util.ReflectionTestUtils;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Runs the example {@code Coordinator} of the guide to leader election. */
@Tag("ci")
class CoordinatorExampleTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class, Drain.class)
		.withProperties("spring.config.name=none", "spring.application.name=orders", "membership.quorum.size=2");

	@Test
	void aDrainingCoordinatorGivesUpItsRoleToTheNextInstance(@TempDir Path classes) throws Exception {
		try (URLClassLoader loader = DocumentExamples.load(classes, "Coordinator")) {
			Class<?> example = loader.loadClass("Coordinator");
			List<?> coordinators = Stream.of("a", "b", "c")
				.map((name) -> this.applications.withSources(example).start(name).getBean(example))
				.toList();
			eventually(() -> assertThat(roles(coordinators)).containsExactly(true, false, false));
			Drain drain = Drain.begin(this.applications.get("a"));
			try {
				eventually(() -> assertThat(roles(coordinators).get(1)).isTrue());
				assertThat(roles(coordinators)).containsExactly(false, true, false);
			}
			finally {
				drain.finish();
			}
			eventually(() -> assertThat(roles(coordinators)).containsExactly(false, true, false));
		}
	}

	private static List<Boolean> roles(List<?> coordinators) {
		return coordinators.stream().map((each) -> ReflectionTestUtils.<Boolean>invokeMethod(each, "isLocal")).toList();
	}

	@ImportAutoConfiguration({ MembershipAutoConfiguration.class, MembershipJobsAutoConfiguration.class })
	static class Application {

	}

}
