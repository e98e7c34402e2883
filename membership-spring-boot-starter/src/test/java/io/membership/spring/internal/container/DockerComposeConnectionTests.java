package io.membership.spring.internal.container;

import java.util.Map;
import java.util.Optional;

import io.membership.spring.autoconfigure.MembershipConnectionDetails;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetailsFactories;
import org.springframework.boot.docker.compose.core.ImageReference;
import org.springframework.boot.docker.compose.service.connection.DockerComposeConnectionSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** What Spring Boot finds for a service that Docker Compose runs. */
class DockerComposeConnectionTests {

	private static final String LABEL = "org.springframework.boot.service-connection";

	@Test
	void aServiceThatRunsAnAgentBecomesASeed() {
		assertThat(details("hashicorp/serf:0.9.4", Map.of(), Map.of())).hasValueSatisfying((details) -> {
			assertThat(details.getJoin()).containsExactly("docker.example.com:32768");
			assertThat(details.getEncryptionKeys()).isEmpty();
		});
	}

	@Test
	void aLabelMarksAnotherImageAsAnAgent() {
		assertThat(details("registry.example.com/agents/ours:3", Map.of(LABEL, "serf"), Map.of())).isPresent();
	}

	@Test
	void theKeysAreReadFromTheEnvironmentOfTheService() {
		assertThat(details("hashicorp/serf", Map.of(), Map.of("MEMBERSHIP_ENCRYPTION_KEYS", "Zmlyc3Q=, c2Vjb25k")))
			.hasValueSatisfying(
					(details) -> assertThat(details.getEncryptionKeys()).containsExactly("Zmlyc3Q=", "c2Vjb25k"));
	}

	@Test
	void aServiceThatRunsAnotherProgramIsIgnored() {
		assertThat(details("postgres:17", Map.of(), Map.of())).isEmpty();
	}

	private static Optional<MembershipConnectionDetails> details(String image, Map<String, String> labels,
			Map<String, String> environment) {
		DockerComposeConnectionSource source = mock(DockerComposeConnectionSource.class);
		given(source.getRunningService()).willReturn(new AgentService(ImageReference.of(image), labels, environment));
		Map<Class<?>, ConnectionDetails> found = new ConnectionDetailsFactories(null).getConnectionDetails(source,
				false);
		return found.values()
			.stream()
			.filter(MembershipConnectionDetails.class::isInstance)
			.map(MembershipConnectionDetails.class::cast)
			.findFirst();
	}

}
