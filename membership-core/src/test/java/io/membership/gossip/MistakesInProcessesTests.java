package io.membership.gossip;

import java.io.File;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import com.sun.net.httpserver.HttpServer;
import io.membership.testing.Eventually;
import io.membership.testing.JavaCommand;
import io.membership.testing.Ports;
import io.membership.testing.ProgramResult;
import io.membership.testing.RequiresProgram;
import io.membership.testing.RequiresVirtualNetwork;
import io.membership.testing.TestProcess;
import io.membership.testing.VirtualHost;
import io.membership.testing.VirtualNetwork;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Everyday mistakes, each made by a real process: its first finding names the mistake and
 * the property. {@link MistakeTests} and {@link DiagnosisTests} cover the logic in the
 * default build.
 */
@Tag("slow")
class MistakesInProcessesTests {

	@TempDir
	private static Path folder;

	private final List<TestProcess> processes = new ArrayList<>();

	@BeforeAll
	static void issueCertificates() throws Exception {
		keytool("ours", "-ext", "bc:c");
		keytool("theirs", "-ext", "bc:c");
		keytool("good", "-signer", "ours");
		keytool("foreign", "-signer", "theirs");
		keytool("server", "-signer", "ours", "-ext", "eku=serverAuth");
		keytool("expired", "-signer", "ours", "-startdate", "-2d");
		char[] password = DiagnosedProcess.PASSWORD.toCharArray();
		KeyStore all = KeyStore.getInstance(folder.resolve("all").toFile(), password);
		for (String alias : List.of("ours", "theirs", "good", "foreign", "server", "expired")) {
			KeyStore store = KeyStore.getInstance("PKCS12");
			store.load(null, null);
			Certificate[] chain = all.getCertificateChain(alias);
			if (chain.length == 1) {
				store.setCertificateEntry(alias, chain[0]);
			}
			else {
				store.setKeyEntry(alias, all.getKey(alias, password), password, chain);
			}
			try (OutputStream out = Files.newOutputStream(folder.resolve(alias))) {
				store.store(out, password);
			}
		}
	}

	@AfterEach
	void stop() {
		this.processes.forEach(TestProcess::close);
	}

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			textBlock = """
					wrong key | key=1 | key=2 | uses another encryption key | encryption.keys
					missing key | key=1 | label= | encrypts, but this member has no key | encryption.keys
					key on this side only | label= | key=1 | sends plaintext | encryption.keys
					wrong cluster name | label=a key=1 | label=b key=1 | a cluster of another name | cluster-name
					unreachable address | label= | advertise=127.0.0.99 | cannot be reached at the address | advertise-address
					the same with a key | key=1 | key=1 advertise=127.0.0.99 | cannot be reached at the address | advertise-address
					unresolvable seed | | join=seed.invalid:7946 | leads to no address | join
					closed port | | label= | There is no member at | join
					duplicate name | name=twin | name=twin | is already in use | node-name
					other protocol | label= | memberlist=true | another version of the protocol | protocol
					TLS on the seed only | key=1 keystore=good truststore=ours | key=1 | speaks TLS, but | ssl.bundle
					TLS on this side only | key=1 | key=1 keystore=good truststore=ours | speaks no TLS | ssl.bundle
					untrusted seed | key=1 keystore=good truststore=ours | key=1 keystore=foreign truststore=theirs | This member rejects the peer's | ssl.bundle
					untrusted member | key=1 keystore=good truststore=ours | key=1 keystore=foreign truststore=ours | The peer rejects this member's | ssl.bundle
					server-only certificate | key=1 keystore=good truststore=ours | key=1 keystore=server truststore=ours | lacks clientAuth | ssl.bundle
					expired certificate | key=1 keystore=good truststore=ours | key=1 keystore=expired truststore=ours | expired at | ssl.bundle
					""")
	void theFirstFindingNamesTheMistakeUntilItIsCorrected(String name, @Nullable String seed, String member,
			String mistake, String property) {
		int port = Ports.reserve();
		if (seed != null) {
			awaitStart(start(command("name=seed port=" + port + " " + seed)));
		}
		TestProcess misconfigured = join(port, member);
		assertFinding(misconfigured, mistake, property);
		misconfigured.close();
		if (seed == null) {
			awaitStart(start(command("name=seed port=" + port)));
		}
		TestProcess corrected = join(port, ((seed != null) ? seed : "label=") + " name=member");
		Eventually.await("no finding").until(() -> corrected.log().contains(DiagnosedProcess.FINDING + "none"));
	}

	@Test
	void aMemberThatHasLostItsNameStillNamesTheMistake() {
		int port = Ports.reserve();
		awaitStart(start(command("name=twin port=" + port)));
		TestProcess voter = start(command("name=voter port=" + Ports.reserve() + " join=127.0.0.1:" + port));
		Eventually.await("the voter").until(() -> voter.log().contains(DiagnosedProcess.FINDING + "none"));
		TestProcess member = join(port, "name=twin");
		assertFinding(member, "has withdrawn", "node-name");
	}

	@ParameterizedTest
	@ValueSource(strings = { "label=", "label=a key=1" })
	void theHttpPortIsReportedAndTheFindingEndsWithItsCause(String settings) throws Exception {
		int port = Ports.reserve();
		HttpServer web = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
		web.start();
		TestProcess member = join(port, settings);
		try {
			assertFinding(member, "is an HTTP port", "join");
		}
		finally {
			web.stop(0);
		}
		start(command("name=seed port=" + port + " " + settings));
		Eventually.await("no finding").until(() -> member.log().contains(DiagnosedProcess.FINDING + "none"));
	}

	@Test
	@RequiresProgram("consul")
	void aMemberThatConsulRefusesReportsTheRefusal() {
		int port = Ports.reserve();
		TestProcess consul = start(List.of("consul", "agent", "-dev", "-bind=127.0.0.1", "-hcl",
				"disable_update_check=true ports { serf_lan=%d server=%d serf_wan=-1 http=%d dns=-1 grpc=-1 }"
					.formatted(port, Ports.reserve(), Ports.reserve())));
		Eventually.await("Consul").until(() -> consul.log().contains("Consul agent running"));
		TestProcess member = join(port, "dc=elsewhere");
		assertFinding(member, "is a Consul agent of datacenter dc1 and has not accepted this member", "tags");
		assertThat(consul.log()).contains("wrong datacenter");
		assertThat(member.log()).doesNotContain("Joined the cluster");
	}

	private static void assertFinding(TestProcess member, String mistake, String property) {
		Eventually.eventually(() -> assertThat(
				member.log().lines().filter((line) -> line.startsWith(DiagnosedProcess.FINDING)).skip(1))
			.isNotEmpty()
			.last()
			.asString()
			.contains(mistake, "membership." + property));
	}

	private TestProcess join(int port, String settings) {
		return start(command("name=member port=" + Ports.reserve() + " join=127.0.0.1:" + port + " " + settings));
	}

	private static void awaitStart(TestProcess seed) {
		Eventually.await("the seed").until(() -> seed.log().lines().anyMatch("started"::equals));
	}

	private TestProcess start(List<String> command) {
		TestProcess process = TestProcess.start("process", folder.resolve(UUID.randomUUID() + ".log"), command);
		this.processes.add(process);
		return process;
	}

	private static List<String> command(String settings) {
		List<String> command = JavaCommand.of("-Xmx64m", "-XX:TieredStopAtLevel=1", "-cp",
				System.getProperty("java.class.path"), DiagnosedProcess.class.getName());
		for (String setting : settings.split(" ", -1)) {
			command.add(setting.replace("store=", "store=" + folder + File.separator));
		}
		return command;
	}

	private static void keytool(String alias, String... options) {
		List<String> command = new ArrayList<>(
				List.of(Path.of(JavaCommand.JAVA).resolveSibling("keytool").toString(), "-J-XX:TieredStopAtLevel=1",
						"-genkeypair", "-alias", alias, "-keyalg", "EC", "-dname", "CN=" + alias, "-validity", "1",
						"-keystore", folder.resolve("all").toString(), "-storepass", DiagnosedProcess.PASSWORD));
		command.addAll(List.of(options));
		ProgramResult made = ProgramResult.of(command.toArray(String[]::new));
		assertThat(made.isSuccess()).as(made.output()).isTrue();
	}

	@Nested
	@RequiresVirtualNetwork
	@RequiresProgram("nft")
	class BehindAFirewall {

		@Test
		void blockedUdpIsReported() {
			try (VirtualNetwork network = new VirtualNetwork()) {
				VirtualHost seed = network.addHost("seed").connect("eth0", "lan", "10.9.0.1/24");
				VirtualHost member = network.addHost("member").connect("eth0", "lan", "10.9.0.2/24");
				member.run("nft",
						"add table inet wall; add chain inet wall in { type filter hook input priority 0; }; add rule inet wall in udp dport 7946 drop");
				awaitStart(seed.start(folder.resolve("seed.log"), command("name=seed bind=10.9.0.1 port=7946")));
				assertFinding(
						member.start(folder.resolve("member.log"),
								command("name=member bind=10.9.0.2 port=7946 join=10.9.0.1")),
						"answers by TCP, but not by UDP", "bind-port");
			}
		}

	}

}
