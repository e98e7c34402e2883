package io.membership.agent.autoconfigure;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

import io.membership.agent.internal.AgentLog;
import io.membership.agent.internal.AgentLogs;
import io.membership.cluster.Cluster;
import io.membership.gossip.SeedProvider;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.testing.Eventually;
import io.membership.testing.JavaCommand;
import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.msgpack.core.MessageBufferPacker;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessageUnpacker;
import org.slf4j.LoggerFactory;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** What Serf's agent does, alongside an application. */
class AgentIntegrationTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.profile=local");

	@Test
	@Verifies("security-rpc")
	void theRpcServerIsDisabledByDefault() {
		assertThat(this.applications.start("quiet").getBean(AgentLifecycle.class).server()).isNull();
	}

	@Test
	void aSerfClientDrivesTheMemberAndTheServerStopsWithTheApplication() throws Exception {
		ConfigurableApplicationContext application = this.applications.start("driven", "membership.rpc.enabled=true",
				"membership.rpc.address=127.0.0.1:0", "membership.rpc.auth-key=secret", "membership.tags.role=web");
		InetSocketAddress address = application.getBean(AgentLifecycle.class).server().address();
		await("the members").until(() -> !application.getBean(Cluster.class).allMembers().isEmpty());
		try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
			request(socket, 0, "handshake", "Version", 1);
			request(socket, 1, "auth", "AuthKey", "secret");
			MessageUnpacker answers = MessagePack.newDefaultUnpacker(socket.getInputStream());
			for (int i = 0; i < 2; i++) {
				assertThat(answers.unpackValue().toJson()).contains("\"Error\":\"\"");
			}
			socket.getOutputStream().write(header(2, "members"));
			answers.unpackValue();
			assertThat(answers.unpackValue().toString()).contains("driven").contains("web");
		}
		application.close();
		await("the server to end").until(() -> !answersHandshake(address));
	}

	@Test
	void theServerRunsAgainAfterAStopAndAStart() throws Exception {
		ConfigurableApplicationContext application = this.applications.start("restarts", "membership.rpc.enabled=true",
				"membership.rpc.address=127.0.0.1:0");
		application.stop();
		application.start();
		assertThat(answersHandshake(application.getBean(AgentLifecycle.class).server().address())).isTrue();
	}

	@Test
	void emptyPropertiesAreAcceptedWithMemberlistsProtocol() {
		assertThat(this.applications
			.start("plain", "membership.protocol=memberlist", "membership.seeds.mdns=", "membership.event-handlers=")
			.getBeansOfType(AgentLifecycle.class)).isEmpty();
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void theMemberIsAnnouncedByMulticastDns(CapturedOutput output) {
		this.applications.start("announced", "membership.seeds.mdns=orders",
				"membership.seeds.mdns-interface=no-such-0", "membership.encryption.required=false");
		await("the attempt").until(() -> output.getOut().contains("could not be announced by multicast DNS"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aMonitorShowsTheApplicationLog(boolean lazy) {
		ConfigurableApplicationContext application = this.applications.start("logging", "membership.rpc.enabled=true",
				"membership.rpc.address=127.0.0.1:0", "spring.main.lazy-initialization=" + lazy);
		AgentLog log = application.getBean(AgentLog.class);
		LoggerFactory.getLogger(AgentIntegrationTests.class).warn("a line of the application");
		assertThat(AgentLogs.lines(log, AgentLog.Level.WARN))
			.anyMatch((line) -> line.contains("a line of the application"));
		application.close();
		LoggerFactory.getLogger(AgentIntegrationTests.class).warn("a line of nobody");
		assertThat(AgentLogs.lines(log, AgentLog.Level.WARN)).noneMatch((line) -> line.contains("a line of nobody"));
	}

	@Test
	void programsAreRunOnEvents(@TempDir Path folder) {
		Path out = folder.resolve("out");
		String script = JavaCommand.ofProgram(Recorder.class, out.toString())
			.stream()
			.map((argument) -> '"' + argument + '"')
			.collect(Collectors.joining(" "));
		ConfigurableApplicationContext application = this.applications.start("running",
				"membership.event-handlers[0]=user:deploy,user:undeploy=" + script,
				"membership.event-handler.environment=LC_ALL,LC_CTYPE");
		application.getBean(ClusterTemplate.class).publish("deploy", "v2").join();
		await("the program to run")
			.untilAsserted(() -> assertThat(out).hasContent("deploy v2\n" + System.getenv("PATH")));
	}

	@Test
	void seedsAreReadFromAFileAndFromABean(@TempDir Path folder) throws Exception {
		ConfigurableApplicationContext seed = this.applications.start("seed");
		String address = "127.0.0.1:" + seed.getBean(Cluster.class).memberlist().localMember().address().getPort();
		Path file = Files.writeString(folder.resolve("members"), "# the seed\n" + address + "\n");
		ConfigurableApplicationContext byFile = this.applications.startAlone("by-file", "membership.seeds.file=" + file,
				"membership.encryption.required=false");
		ConfigurableApplicationContext byBean = this.applications
			.withInitializer((context) -> context.registerBean(SeedProvider.class, () -> () -> List.of(address)))
			.startAlone("by-bean", "membership.encryption.required=false");
		for (ConfigurableApplicationContext application : List.of(seed, byFile, byBean)) {
			await("the members").until(() -> application.getBean(Cluster.class).allMembers().size() == 3);
		}
	}

	private static void request(Socket socket, int sequence, String command, String name, Object value)
			throws Exception {
		try (MessageBufferPacker packer = MessagePack.newDefaultBufferPacker()) {
			packer.packMapHeader(1).packString(name);
			if (value instanceof Integer number) {
				packer.packInt(number);
			}
			else {
				packer.packString(value.toString());
			}
			socket.getOutputStream().write(header(sequence, command));
			socket.getOutputStream().write(packer.toByteArray());
		}
	}

	private static boolean answersHandshake(InetSocketAddress address) throws Exception {
		try (Socket socket = new Socket()) {
			socket.connect(address);
			socket.setSoTimeout((int) Eventually.TIMEOUT.toMillis());
			request(socket, 0, "handshake", "Version", 1);
			MessageUnpacker answer = MessagePack.newDefaultUnpacker(socket.getInputStream());
			return answer.unpackValue().toJson().contains("\"Error\"");
		}
		catch (IOException ex) {
			return false;
		}
	}

	private static byte[] header(int sequence, String command) throws Exception {
		try (MessageBufferPacker packer = MessagePack.newDefaultBufferPacker()) {
			packer.packMapHeader(2).packString("Command").packString(command).packString("Seq").packInt(sequence);
			return packer.toByteArray();
		}
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ MembershipAutoConfiguration.class, MembershipAgentAutoConfiguration.class })
	static class Application {

	}

	/** An event handler that records the event and its search path. */
	static final class Recorder {

		public static void main(String[] args) throws Exception {
			String payload = new String(System.in.readAllBytes(), StandardCharsets.UTF_8);
			Path part = Files.writeString(Path.of(args[0] + ".part"),
					System.getenv("SERF_USER_EVENT") + " " + payload + System.getenv("PATH"));
			Files.move(part, Path.of(args[0]));
		}

	}

}
