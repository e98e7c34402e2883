package io.membership.spring.autoconfigure;

import io.membership.gossip.MemberlistConfig;
import io.membership.spring.internal.properties.MembershipProperties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

@ExtendWith(OutputCaptureExtension.class)
class NodeNameTests {

	private final MockEnvironment environment = new MockEnvironment().withProperty("spring.application.name", "orders");

	@Test
	void theNameCombinesApplicationHostAndPortAndSurvivesARestart() {
		assertThat(NodeName.of(this.environment, "host-1.example", 7946)).isEqualTo("orders-host-1.example-7946")
			.isEqualTo(NodeName.of(this.environment, "host-1.example", 7946));
	}

	@Test
	void instancesThatDifferInEitherPortHaveDifferentNames() {
		assertThat(nameWithPorts(7946, 17946)).endsWith("-7946-17946");
		assertThat(nameWithPorts(7947, 17946)).endsWith("-7947-17946");
		assertThat(nameWithPorts(7946, 7946)).endsWith("-7946").doesNotEndWith("-7946-7946");
	}

	private String nameWithPorts(int bindPort, int advertisePort) {
		this.environment.setProperty("membership.bind-port", bindPort);
		this.environment.setProperty("membership.advertise-port", advertisePort);
		return NodeName.of(Binder.get(this.environment).bindOrCreate("membership", MembershipProperties.class),
				this.environment);
	}

	@Test
	void theServerPortStandsInForARandomPort() {
		this.environment.setProperty("server.port", "8081");
		assertThat(NodeName.of(this.environment, "host", 0)).isEqualTo("orders-host-8081");
	}

	@Test
	void theNameIsUniqueWithoutAFixedPort() {
		this.environment.setProperty("server.port", "0");
		String name = NodeName.of(this.environment, "host", 0);
		assertThat(name).matches("orders-host-[0-9a-f]{8}").isNotEqualTo(NodeName.of(this.environment, "host", 0));
	}

	@Test
	void charactersThatAreUnsafeInALogOrAUrlAreReplaced() {
		this.environment.setProperty("spring.application.name", " my\napp/\u202e ");
		assertThat(NodeName.of(this.environment, "ho st\u001b[31m", 1)).isEqualTo("my-app-ho-st-31m-1");
	}

	@Test
	void anApplicationWithoutANameStillGetsAMemberName() {
		assertThat(NodeName.of(new MockEnvironment(), "host", 7946)).isEqualTo("application-host-7946");
	}

	@Test
	void membersOnHostsWithoutANameHaveDifferentNames() {
		String name = NodeName.of(this.environment, "", 7946);
		assertThat(name).matches("orders-[0-9a-f]{8}-7946").isNotEqualTo(NodeName.of(this.environment, "", 7946));
	}

	@Test
	void veryLongNamesAreShortened() {
		this.environment.setProperty("spring.application.name", "a".repeat(500));
		String name = NodeName.of(this.environment, "h".repeat(500), 7946);
		assertThatCode(() -> MemberlistConfig.lan(name).check()).doesNotThrowAnyException();
	}

}
