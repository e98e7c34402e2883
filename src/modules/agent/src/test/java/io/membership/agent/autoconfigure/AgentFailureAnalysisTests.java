package io.membership.agent.autoconfigure;

import java.net.InetAddress;
import java.net.ServerSocket;

import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.testing.Ports;
import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Tests the messages that explain why an agent feature prevents the startup. */
@ExtendWith(OutputCaptureExtension.class)
class AgentFailureAnalysisTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class);

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', value = {
			"event-handlers=nonsense:x=./a.sh|The property membership.event-handlers is invalid|[FILTER=]SCRIPT",
			"event-handler.timeout=999999d|The property membership.event-handler.timeout is invalid|at most 10 years",
			"event-handler.timeout=0s|The property membership.event-handler.timeout is invalid|positive",
			"rpc.auth-kee=secret|could leave the cluster unprotected|membership.rpc.auth-key",
			"seeds.mdns=a b|The property membership.seeds.mdns is invalid|the same on all members" })
	void aBadPropertyIsReportedWithAdvice(String property, String description, String action, CapturedOutput output) {
		assertThatThrownBy(() -> this.applications.run("membership." + property));
		assertThat(output).contains("APPLICATION FAILED TO START").contains(description).contains(action);
	}

	@ParameterizedTest
	@ValueSource(strings = { "rpc.enabled=true", "event-handlers=./any.sh", "seeds.mdns=shop" })
	void theFeaturesAreAnErrorWithMemberlistsProtocol(String property, CapturedOutput output) {
		assertThatThrownBy(() -> this.applications.run("membership.protocol=memberlist", "membership." + property));
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains("memberlist's protocol")
			.contains("set membership.protocol=serf");
	}

	@Test
	void anRpcServerThatOthersReachNeedsAKey(CapturedOutput output) {
		assertThatThrownBy(
				() -> this.applications.run("membership.rpc.enabled=true", "membership.rpc.address=0.0.0.0:0"));
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains("The property membership.rpc.address is invalid")
			.contains("Set rpc.auth-key");
	}

	@Test
	void anRpcPortThatIsInUseIsReportedWithItsProperty(CapturedOutput output) throws Exception {
		try (ServerSocket taken = new ServerSocket(Ports.reserve(), 1, InetAddress.getLoopbackAddress())) {
			assertThatThrownBy(() -> this.applications.run("membership.rpc.enabled=true",
					"membership.rpc.address=127.0.0.1:" + taken.getLocalPort()));
			assertThat(output).contains("APPLICATION FAILED TO START")
				.contains("cannot listen on 127.0.0.1 port " + taken.getLocalPort() + ": ")
				.contains("membership.rpc.address");
		}
	}

	@Test
	@Verifies("encryption-configured")
	void anEmptyRpcKeyDoesNotTurnOffAuthentication(CapturedOutput output) {
		assertThatThrownBy(() -> this.applications.run("membership.rpc.enabled=true",
				"membership.rpc.address=127.0.0.1:0", "membership.rpc.auth-key="));
		assertThat(output).contains("membership.rpc.auth-key is invalid: it is set, but empty");
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ MembershipAutoConfiguration.class, MembershipAgentAutoConfiguration.class })
	static class Application {

	}

}
