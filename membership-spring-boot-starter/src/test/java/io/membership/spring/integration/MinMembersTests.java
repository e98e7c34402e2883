package io.membership.spring.integration;

import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Applications that start only when enough members are present. */
@ExtendWith(OutputCaptureExtension.class)
class MinMembersTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.profile=local", "management.endpoints.web.exposure.include=*");

	@Test
	@Tag("slow")
	void startupWaitsForTheRequiredNumberOfMembers(CapturedOutput output) {
		this.applications.start("one");
		assertThatThrownBy(() -> this.applications.start("two", "membership.start.min-members=3",
				"membership.wait-for-join=2s", "membership.fail-fast=true"))
			.isNotNull();
		assertThat(output).contains("Only 2 of membership.start.min-members=3 members were present");
	}

	@Test
	void anInvalidSettingIsReported(CapturedOutput output) {
		assertThatThrownBy(() -> this.applications.start("one", "membership.start.min-members=3")).isNotNull();
		assertThat(output).contains("The property membership.start.min-members is invalid");
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
