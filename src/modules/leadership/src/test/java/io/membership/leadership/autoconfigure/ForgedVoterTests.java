package io.membership.leadership.autoconfigure;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;

import io.membership.leadership.internal.voter.GossipedVoters;
import io.membership.spring.ClusterTemplate;
import io.membership.testing.TestApplications;
import io.membership.testing.TestCertificates;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Any member can announce a voter, and Ratis deserializes the errors that a voter
 * returns.
 */
class ForgedVoterTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(ReportsApplication.class);

	@Test
	void aBundleWithoutATruststoreFailsTheStartupInsteadOfTrustingPublicAuthorities(@TempDir Path directory) {
		String files = TestCertificates.MEMBER.writeTo(directory).toUri().toString();
		String store = "spring.ssl.bundle.pem.web.keystore.";
		assertThatThrownBy(() -> this.applications.withProperties(ReportsApplication.properties(directory))
			.start("a", "membership.leadership.ssl.bundle=web", store + "certificate=" + files + "cert.pem",
					store + "private-key=" + files + "key.pem"))
			.rootCause()
			.hasMessageContainingAll("leadership.ssl.bundle", "truststore");
	}

	@Test
	void withoutTlsOnlyVotersOnTheLoopbackInterfaceAreCalled(@TempDir Path directory) {
		ConfigurableApplicationContext application = this.applications
			.withProperties(ReportsApplication.properties(directory))
			.start("a");
		GossipedVoters voters = application.getBean(GossipedVoters.class);
		ClusterTemplate cluster = application.getBean(ClusterTemplate.class);
		String rest = ":1/0000000000000001/00000000/" + new UUID(0, 1);
		cluster.updateTags(Map.of("leadership", "127.0.0.1" + rest));
		String voter = voters.largestGroup().orElseThrow().voters().get(0);
		assertThat(voters.find(voter)).isEqualTo(new InetSocketAddress("127.0.0.1", 1));
		cluster.updateTags(Map.of("leadership", "192.0.2.1" + rest));
		assertThat(voters.find(voter)).isNull();
	}

}
