package io.membership.compatibility;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Map;

import io.membership.testing.ApplicationProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The starter, as it was built, on every supported version of Spring Boot. Not tagged
 * {@code slow}, because the result depends on the JDK: the build repeats the test on the
 * newest one.
 */
@Tag("ci")
class BootVersionTests {

	/** With these, a JVM refuses what it otherwise only warns of. */
	private static final String[] STRICT = { "--sun-misc-unsafe-memory-access=deny", "--illegal-native-access=deny" };

	@Test
	void applicationsOnAllVersionsFormOneClusterWithoutAWarning() {
		try (Applications applications = new Applications()) {
			ApplicationProcess oldest = applications.start("boot-4.0", MemberApplication.class, Map.of());
			ApplicationProcess middle = applications.start("boot-4.1", MemberApplication.class, Map.of());
			ApplicationProcess newest = applications.start("boot-4.2", MemberApplication.class, Map.of(), STRICT);
			List<ApplicationProcess> all = List.of(oldest, middle, newest);
			for (ApplicationProcess application : all) {
				eventually(() -> assertThat(application.http().get("versions").toString()).contains("\"4.0.", "\"4.1.",
						"\"4.2."));
				assertThat(application.actuator().get("cluster").get("counts").get("alive").asInt()).isEqualTo(3);
				assertThat(application.actuator().get("health").get("status").asString()).isEqualTo("UP");
				assertThat(Applications.warnings(application)).isEmpty();
			}
		}
	}

	/** The first test follows the advice. Disabling the member is no alternative. */
	@Test
	void anApplicationOnSpringBoot3LearnsWhichVersionItNeeds() {
		try (Applications applications = new Applications()) {
			ApplicationProcess old = applications.launch("boot-3.5", MemberApplication.class,
					Map.of("membership.enabled", false));
			assertThat(old.process().awaitExit()).isNotZero();
			assertThat(old.log())
				.contains(
						"The application runs on Spring Boot 3.5.16, but "
								+ "membership-spring-boot-starter needs Spring Boot 4.0 or newer.",
						"Raise the version of")
				.doesNotContain("membership.enabled=false");
		}
	}

	/** The first test follows the advice: it runs boot-4.1 with the managed version. */
	@Test
	void anApplicationWithNetty41LearnsWhichVersionItNeeds() throws IOException {
		String pinned = Applications.select("boot-4.1", (jar) -> !jar.startsWith("netty-")) + File.pathSeparator
				+ Applications.select("boot-3.5", (jar) -> jar.startsWith("netty-"));
		try (Applications applications = new Applications()) {
			ApplicationProcess old = applications.launch("netty-4.1", pinned, MemberApplication.class.getName(),
					Map.of());
			assertThat(old.process().awaitExit()).isNotZero();
			assertThat(old.log()).contains("APPLICATION FAILED TO START", "needs Netty 4.2 or newer",
					"netty-transport 4.1.", "remove the netty.version property");
		}
	}

}
