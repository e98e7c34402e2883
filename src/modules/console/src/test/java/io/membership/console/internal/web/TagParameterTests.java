package io.membership.console.internal.web;

import io.membership.console.internal.web.ConsoleCsrfTests.ReactiveChain;
import io.membership.console.internal.web.ConsoleCsrfTests.ServletChain;
import io.membership.testing.JsonApi;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.WebApplicationType;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The parameter {@code tag} of the starter's {@code cluster} endpoint. It is tested here,
 * because this module's tests have both Spring MVC and WebFlux.
 */
@Tag("ci")
class TagParameterTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of()
		.withWebServer()
		.withProperties("management.endpoints.web.exposure.include=cluster", "membership.tags.roles=web,worker",
				"membership.tags.zone=a");

	@ParameterizedTest
	@EnumSource(names = { "SERVLET", "REACTIVE" })
	void theValueOfATagCanContainCommas(WebApplicationType type) {
		JsonApi http = TestApplications.http(this.applications
			.withSources((type == WebApplicationType.SERVLET) ? ServletChain.class : ReactiveChain.class)
			.withBuilder((builder) -> builder.web(type))
			.start("self"));
		assertThat(countMembers(http, "")).isOne();
		assertThat(countMembers(http, "?tag=roles=web,worker")).isOne();
		assertThat(countMembers(http, "?tag=roles%3Dweb%2Cworker")).isOne();
		assertThat(countMembers(http, "?tag=roles=web,worker&tag=zone=a")).isOne();
		assertThat(countMembers(http, "?tag=roles=web,worker&tag=zone=b")).isZero();
		assertThat(countMembers(http, "?tag=roles=web")).isZero();
		assertThat(countMembers(http, "?tag=")).isOne();
	}

	private static int countMembers(JsonApi http, String query) {
		return http.get("actuator/cluster" + query).required("members").size();
	}

}
