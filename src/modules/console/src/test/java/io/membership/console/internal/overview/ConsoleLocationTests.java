package io.membership.console.internal.overview;

import java.net.InetAddress;
import java.net.UnknownHostException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

class ConsoleLocationTests {

	@ParameterizedTest
	@ValueSource(strings = { "", "javascript:1/alert", "http://example.org/", "http:80@example.org/a", "http:99999/a",
			"http:80/a?b=c", "http:80/\\example.org", "http:80/a\n", "http:80/<b>" })
	void aMemberCannotChooseTheTargetOfItsLink(String location) {
		assertThat(ConsoleLocation.toUrl(location, InetAddress.getLoopbackAddress())).isNull();
	}

	@Test
	void theLinkUsesHttpsIfTheActuatorDoes() throws UnknownHostException {
		MockEnvironment environment = new MockEnvironment().withProperty("local.server.port", "8443")
			.withProperty("server.ssl.bundle", "web")
			.withProperty("spring.webflux.base-path", "app");
		assertThat(
				ConsoleLocation.toUrl(ConsoleLocation.of(environment, "/console", false), InetAddress.getByName("::1")))
			.isEqualTo("https://[0:0:0:0:0:0:0:1]:8443/app/console/");
		environment.withProperty("local.management.port", "8081")
			.withProperty("management.server.ssl.enabled", "false");
		assertThat(ConsoleLocation.of(environment, "/console", false)).isEqualTo("http:8081/console");
	}

}
