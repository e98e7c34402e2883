package io.membership.spring.internal.diagnostics;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.cluster.ClusterConfig;
import io.membership.gossip.UserDelegate;
import io.membership.internal.FileProblem;
import io.membership.spring.OnUserEvent;
import io.membership.spring.autoconfigure.ClusterConfigCustomizer;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.testing.Ports;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchIOException;

/** Messages that explain why an application does not start. */
@ExtendWith(OutputCaptureExtension.class)
class FailureAnalysisTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', value = {
			"probe.interval=200|is not shorter than probe.interval|A number without a unit is in milliseconds",
			"bind-address[0]=127.0.0.1|The property membership.bind-address is invalid: it cannot be written as membership.bind-address[0]|Set a single value",
			"tags=role=web|The property membership.tags is invalid: it cannot be written as membership.tags|membership.tags.<key>=<value>",
			"probe.timeout=2s|The property membership.probe.timeout is invalid|Shorten",
			"bind-address=nowhere.invalid|'nowhere.invalid' is neither an IP address|Use an address without a port",
			"encryption.keys=c2VjcmV0|The property membership.encryption.keys is invalid: key 1 of 1 has 6 bytes|openssl",
			"quorum.size=2|membership.quorum.size is invalid: it requires|io.membership:membership-jobs",
			"encryption.required=true|The property membership.encryption.required is invalid|Set membership.encryption.keys",
			"transport.cidrs-allowed=ten|The property membership.transport.cidrs-allowed is invalid: 'ten'|Use CIDR notation",
			"metadata=a|The property membership.metadata is invalid: Serf's protocol uses|Use membership.tags",
			"events.size-limit=10KB|The property membership.events.size-limit is invalid|Send larger data reliably",
			"members.reconnect-timeout=0s|The property membership.members.reconnect-timeout is invalid|Use a positive duration",
			"queries.buffer=0|The property membership.queries.buffer is invalid: 0 is out of range|Use a number from 1",
			"seeds.dns=a:b|The property membership.seeds.dns is invalid: 'a:b' has an invalid port|host or host:port",
			"join=127.0.0.1:abc|The property membership.join is invalid: '127.0.0.1:abc' has an invalid port 'abc'|Correct or remove",
			"join=:7946|The property membership.join is invalid: ':7946' names no host|Correct or remove",
			"join=http://10.0.0.1:7946|The property membership.join is invalid: 'http://10.0.0.1:7946' is not one|Correct",
			"join=10.0.0.1:7946;10.0.0.2:7946|The property membership.join is invalid|commas between several addresses",
			"join=host:7946:7947|The property membership.join is invalid: 'host:7946:7947' is not one address|Correct",
			"join=10.0.0.1 10.0.0.2|The property membership.join is invalid: '10.0.0.1 10.0.0.2' is not|Correct",
			"encryption.keys=${GOSSIP_KEY}|keys is invalid: nothing resolves its placeholder ${GOSSIP_KEY}|Set GOSSIP_KEY",
			"join=seed,${SEED_HOST}:7946|join is invalid: nothing resolves its placeholder ${SEED_HOST}|Set SEED_HOST",
			"tags.zone=${ZONE}|The property membership.tags.zone is invalid: nothing resolves|Set ZONE",
			"encryption.keys=|keys is invalid: it is set, but empty|membership.encryption.required=false",
			"protocol=zab|It is not a known protocol|Set membership.protocol to serf" })
	@Tag("ci")
	void aBadPropertyIsReportedWithItsValueAndAdvice(String property, String description, String action,
			CapturedOutput output) {
		assertThatThrownBy(() -> run("--membership." + property));
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains(description)
			.contains(action)
			.doesNotContain("c2VjcmV0");
	}

	@Test
	void aBadSettingWithoutAPropertyPointsToTheCustomizer(CapturedOutput output) {
		assertThatThrownBy(() -> run("--spring.main.sources=" + WithBadCustomizer.class.getName()));
		assertThat(output).contains("The setting RetentionConfig.reapInterval is invalid: PT0S")
			.contains("Change the bean that sets it.");
	}

	@Test
	void tagsThatAreTooLargeAreReportedWithTheirSize(CapturedOutput output) {
		assertThatThrownBy(() -> run("--membership.tags.role=" + "x".repeat(600)));
		assertThat(output).contains("Encoded length of tags exceeds limit of 512 bytes: the tags take 610.");
	}

	@Test
	void aBadPropertyIsReportedWithItsOrigin(@TempDir Path folder, CapturedOutput output) throws IOException {
		Path file = folder.resolve("application.yml");
		Files.writeString(file, "membership:\n  probe:\n    timeout: 2s\n  tags:\n    role: web\n");
		assertThatThrownBy(() -> run("--spring.config.location=" + file.toUri()));
		assertThat(output).contains("It is set by URL [" + file.toUri().toURL() + "] - 3:14.");
	}

	@ParameterizedTest
	@ValueSource(strings = { "tags.role=web", "snapshot.path=snapshot", "encryption.keyring-file=keyring" })
	void aSerfOnlySettingIsAnErrorWithMemberlistsProtocol(String property, CapturedOutput output) {
		assertThatThrownBy(() -> run("--membership.protocol=memberlist", "--membership." + property));
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains("memberlist's protocol")
			.contains("set membership.protocol=serf");
	}

	@Test
	void aDelegateThatSerfReservesIsReportedWithItsBean(CapturedOutput output) {
		assertThatThrownBy(
				() -> new SpringApplicationBuilder(Application.class, WithDelegate.class).web(WebApplicationType.NONE)
					.run("--spring.main.banner-mode=off", "--membership.bind-port=0"));
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains("The bean 'myDelegate' is a UserDelegate")
			.contains("set membership.protocol=memberlist");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			value = { "io.membership.cluster.Cluster|enabled=false|Remove membership.enabled=false",
					"io.membership.gossip.Memberlist|enabled=false|Remove membership.enabled=false",
					"io.membership.cluster.Cluster|enabled=no|Remove membership.enabled=no",
					"io.membership.spring.ClusterTemplate|enabled=false|Remove membership.enabled=false",
					"io.membership.cluster.Cluster|protocol=memberlist|Set membership.protocol=serf or inject" })
	void aBeanThatAPropertyLeavesOutIsReportedWithThatProperty(Class<?> type, String property, String action,
			CapturedOutput output) {
		assertThatThrownBy(() -> new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.initializers((context) -> ((GenericApplicationContext) context).registerBean("needy", Object.class,
					() -> context.getBean(type)))
			.run("--spring.main.banner-mode=off", "--membership.bind-address=127.0.0.1", "--membership.bind-port=0",
					"--membership." + property));
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains("There is no bean of type " + type.getName() + ": membership." + property)
			.contains(action)
			.doesNotContain("Consider defining");
	}

	@Test
	void handlerMethodsThatMemberlistsProtocolNeverCallsAreRefused(CapturedOutput output) {
		assertThatThrownBy(
				() -> new SpringApplicationBuilder(Application.class, WithHandler.class).web(WebApplicationType.NONE)
					.run("--spring.main.banner-mode=off", "--membership.bind-address=127.0.0.1",
							"--membership.bind-port=0", "--membership.protocol=memberlist")
					.close());
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains("WithHandler.deployed")
			.contains("membership.protocol=serf");
	}

	@ParameterizedTest
	@CsvSource({ "snapshot.path,membership.snapshot.path",

			"encryption.keyring-file,membership.encryption.keyring-file" })
	void aFileThatCannotBeReadIsReportedWithItsPropertyAndTheReason(String setting, String property,
			@TempDir Path folder, CapturedOutput output) {
		assertThatThrownBy(() -> run("--membership." + setting + "=" + folder));
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains("The property " + property + " is invalid: ")
			.contains(folder + " cannot be read: " + FileProblem.of(catchIOException(() -> Files.readAllBytes(folder))))
			.doesNotContain("cannot bind");
	}

	@Test
	void aPortThatIsInUseIsReportedWithItsProperty(CapturedOutput output) throws Exception {
		InetAddress loopback = InetAddress.getLoopbackAddress();
		try (ServerSocket tcp = new ServerSocket(Ports.reserve(), 1, loopback);
				DatagramSocket udp = new DatagramSocket(new InetSocketAddress(loopback, tcp.getLocalPort()))) {
			assertThatThrownBy(() -> run("--membership.bind-port=" + tcp.getLocalPort()));
			assertThat(output).contains("APPLICATION FAILED TO START")
				.contains("cannot bind UDP and TCP to 127.0.0.1:" + tcp.getLocalPort())
				.contains("Stop the process that uses port " + tcp.getLocalPort())
				.contains("membership.bind-port");
			assertThat(udp.isBound()).isTrue();
		}
	}

	@Test
	void aPortThatAnotherContextOfThisJvmUsesPointsToTheTestStarter(CapturedOutput output) {
		String port = "--membership.bind-port=" + Ports.reserve();
		try (ConfigurableApplicationContext first = new SpringApplicationBuilder(Application.class)
			.web(WebApplicationType.NONE)
			.run("--membership.bind-address=127.0.0.1", port)) {
			assertThatThrownBy(() -> run(port));
			assertThat(first.isRunning()).isTrue();
		}
		assertThat(output).contains("Another application context in this JVM", "membership-spring-boot-starter-test")
			.doesNotContain("Stop the process");
	}

	@Test
	void anAddressOfAnotherMachineIsReportedWithItsProperty(CapturedOutput output) {
		assertThatThrownBy(() -> run("--membership.bind-address=192.0.2.1", "--membership.encryption.required=false"));
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains("192.0.2.1")
			.contains("Set membership.bind-address to an address of this machine");
	}

	private static void run(String... given) {
		List<String> arguments = new ArrayList<>(List.of("--spring.main.banner-mode=off"));
		arguments.addAll(List.of(given));
		if (!arguments.toString().contains("--membership.bind-address")) {
			arguments.add("--membership.bind-address=127.0.0.1");
		}
		if (!arguments.toString().contains("--membership.bind-port")) {
			arguments.add("--membership.bind-port=0");
		}
		new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.run(arguments.toArray(String[]::new))
			.close();
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(MembershipAutoConfiguration.class)
	static class Application {

	}

	@Configuration(proxyBeanMethods = false)
	static class WithDelegate {

		@Bean
		UserDelegate myDelegate() {
			return new UserDelegate() {
			};
		}

	}

	static class WithBadCustomizer implements ClusterConfigCustomizer {

		@Override
		public ClusterConfig customize(ClusterConfig config) {
			return config.withMembers((members) -> members.withReapInterval(Duration.ZERO));
		}

	}

	static class WithHandler {

		@OnUserEvent("deployed")
		void deployed() {
		}

	}

}
