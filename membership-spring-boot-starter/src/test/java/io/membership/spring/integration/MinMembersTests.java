package io.membership.spring.integration;

import java.util.Map;

import io.membership.spring.internal.context.ClusterRuntime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Applications that start only when enough members are present. */
@ExtendWith(OutputCaptureExtension.class)
class MinMembersTests {

	@Test
	@Tag("slow")
	void startupWaitsForTheRequiredNumberOfMembers(CapturedOutput output) {
		try (ConfigurableApplicationContext one = run("one")) {
			assertThatThrownBy(() -> run("two", "--membership.join=127.0.0.1:" + port(one),
					"--membership.start.min-members=3", "--membership.wait-for-join=2s", "--membership.fail-fast=true"))
				.isNotNull();
			assertThat(output).contains("Only 2 of membership.start.min-members=3 members were present");
		}
	}

	@Test
	void anInvalidSettingIsReported(CapturedOutput output) {
		assertThatThrownBy(() -> run("one", "--membership.start.min-members=3")).isNotNull();
		assertThat(output).contains("The property membership.start.min-members is invalid");
	}

	private static int port(ConfigurableApplicationContext context) {
		return context.getBean(ClusterRuntime.class).node().memberlist().localMember().address().getPort();
	}

	private static ConfigurableApplicationContext run(String name, String... more) {
		return new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.properties(Map.of("membership.bind-address", "127.0.0.1", "membership.bind-port", "0",
					"membership.profile", "local", "membership.node-name", name, "spring.main.banner-mode", "off",
					"management.endpoints.web.exposure.include", "*"))
			.run(more);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
