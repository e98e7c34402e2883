package io.membership.gossip;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import ch.qos.logback.classic.Level;
import io.membership.Addresses;
import io.membership.ConfigException;
import io.membership.Keyring;
import io.membership.gossip.internal.Exposure;
import io.membership.gossip.internal.node.GossipCore;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.testing.JavaCommand;
import io.membership.testing.RecordedLog;
import io.membership.testing.TestProcess;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

/** A member without a key or TLS stays on the loopback interface, or does not start. */
class NoKeyTests {

	private static final MemberlistConfig CONFIG = MemberlistConfig.local("a")
		.withNetwork((network) -> network.withBindPort(0));

	@AutoClose
	private final RecordedLog log = new RecordedLog(GossipCore.class.getName(), Level.INFO);

	private final List<InetSocketAddress> requestedAddresses = new ArrayList<>();

	@Test
	@Verifies("encryption-no-key")
	void withNothingSetAMemberBindsToLoopbackAndSaysWhyInOneLine() throws IOException {
		try (Memberlist member = create(CONFIG)) {
			member.start();
			assertThat(member.diagnose().join().self().bound()).startsWith("127.0.0.1:");
			assertThat(member.localMember().address().getAddress().isLoopbackAddress()).isTrue();
			assertThat(this.log.messages()).singleElement().asString().contains("loopback", "no encryption key");
		}
	}

	@Test
	void twoInstancesOnOneMachineNeedOnlyASeed() throws IOException {
		try (Memberlist first = create(CONFIG); Memberlist second = create(CONFIG.withName("b"))) {
			first.start();
			second.start();
			JoinResult result = second.join(List.of("localhost:" + first.localMember().address().getPort())).join();
			assertThat(result.reached()).isOne();
			assertThat(result.failures()).isEmpty();
		}
	}

	@ParameterizedTest
	@CsvSource({ "LocalHost:7000, 127.0.0.1", "127.0.0.2, 127.0.0.1", "[::1]:7000, ::1",
			"'[::1]:7000 127.0.0.1:7001', 127.0.0.1" })
	void loopbackSeedsLeadToALoopbackAddressOfTheirFamily(String seeds, String bound) {
		assertThat(boundAddress(seeds(seeds.split(" ")).apply(CONFIG))).isEqualTo(address(bound));
	}

	@Test
	@Tag("ci")
	void ipv4SeedsOutweighTheJvmsPreferenceForIpv6(@TempDir Path folder) {
		try (TestProcess program = TestProcess.start("member", folder.resolve("member.log"),
				JavaCommand.of("-Djava.net.preferIPv6Addresses=true", "-cp", System.getProperty("java.class.path"),
						PrintBindAddress.class.getName(), "127.0.0.1:7000"))) {
			assertThat(program.awaitExit()).isZero();
			assertThat(program.log()).contains("bound to 127.0.0.1");
		}
	}

	@Test
	void anAdvertisedLoopbackAddressIsAlsoTheBoundOne() {
		assertThat(boundAddress(advertise("127.0.0.9").apply(CONFIG))).isEqualTo(address("127.0.0.9"));
	}

	static Stream<Named<UnaryOperator<MemberlistConfig>>> settingsBeyondLoopback() {
		return Stream.of(Named.of("192.0.2.1:7946", seeds("localhost", "192.0.2.1:7946")),
				Named.of("localhost.example.org", seeds("localhost.example.org")),
				Named.of("seed provider", (config) -> config.withSeeds((seeds) -> seeds.withProvider(List::of))),
				Named.of("0.0.0.0", bind("0.0.0.0")), Named.of("bind-address", bind("::")),
				Named.of("192.0.2.2", bind("192.0.2.2")), Named.of("192.0.2.3", advertise("192.0.2.3")),
				Named.of("advertise-address",
						(config) -> bind("127.0.0.1").andThen(advertise("192.0.2.3")).apply(config)),
				Named.of("192.0.2.4", (config) -> bind("127.0.0.1").andThen(seeds("192.0.2.4")).apply(config)));
	}

	@Test
	@Verifies({ "encryption-no-key", "security-loopback" })
	void aSettingBeyondLoopbackFailsBeforeTheMemberBindsAndNamesBothWaysOut() {
		settingsBeyondLoopback().forEach((setting) -> assertThatExceptionOfType(ConfigException.class)
			.isThrownBy(() -> startWithoutSockets(setting.getPayload().apply(CONFIG)))
			.withMessageContainingAll(setting.getName(), "encryption.keys", "encryption.required=false"));
		assertThat(this.requestedAddresses).isEmpty();
	}

	@ParameterizedTest
	@MethodSource("settingsBeyondLoopback")
	void aKeyOrAnOptOutAllowsTheNetwork(UnaryOperator<MemberlistConfig> setting) {
		MemberlistConfig config = setting.apply(CONFIG);
		InetAddress expected = Objects.requireNonNullElse(config.network().bindAddress(), address("::"));
		assertThat(boundAddress(config.withEncryption((encryption) -> encryption.withRequired(false))))
			.isEqualTo(expected);
		assertThat(boundAddress(
				config.withEncryption((encryption) -> encryption.withKeyring(Keyring.of(List.of(new byte[16]))))))
			.isEqualTo(expected);
	}

	@Test
	void aRequiredKeyIsRequiredOnLoopbackToo() {
		assertThatExceptionOfType(ConfigException.class)
			.isThrownBy(() -> create(CONFIG.withEncryption((encryption) -> encryption.withRequired(true))))
			.withMessageContaining("no key is configured");
	}

	@Test
	void aLaterJoinOfAnotherHostExplainsWhyItIsNotAttempted() throws IOException {
		try (Memberlist member = create(CONFIG)) {
			member.start();
			assertThat(member.join(List.of("192.0.2.1:7946")).join().failures().get("192.0.2.1:7946"))
				.contains("loopback", "encryption.keys", "encryption.required=false");
		}
	}

	@Test
	void theDiagnosisOfALoneMemberSaysThatOtherHostsCannotJoinIt() throws IOException {
		try (Memberlist member = create(CONFIG)) {
			member.start();
			assertThat(member.diagnose().join().findings()).anySatisfy((finding) -> {
				assertThat(finding.problem()).contains("127.0.0.1");
				assertThat(finding.action()).contains("encryption.keys", "encryption.required=false");
			});
		}
	}

	private static Memberlist create(MemberlistConfig config) {
		return Memberlist.create(config, Delegates.none());
	}

	private InetAddress boundAddress(MemberlistConfig config) {
		assertThatIOException().isThrownBy(() -> startWithoutSockets(config));
		return this.requestedAddresses.remove(0).getAddress();
	}

	private void startWithoutSockets(MemberlistConfig config) throws IOException {
		InternalMemberlist.create(config, Delegates.none(), (options) -> {
			this.requestedAddresses.add(options.bindAddress());
			throw new IOException("not bound");
		}).start();
	}

	private static UnaryOperator<MemberlistConfig> seeds(String... addresses) {
		return (config) -> config.withSeeds((seeds) -> seeds.withAddresses(List.of(addresses)));
	}

	private static UnaryOperator<MemberlistConfig> bind(String address) {
		return (config) -> config.withNetwork((network) -> network.withBindAddress(address(address)));
	}

	private static UnaryOperator<MemberlistConfig> advertise(String address) {
		return (config) -> config.withNetwork((network) -> network.withAdvertiseAddress(address(address)));
	}

	private static InetAddress address(String literal) {
		return Objects.requireNonNull(Addresses.literal(literal));
	}

	static final class PrintBindAddress {

		static void main(String[] seeds) {
			System.out.println("bound to " + Exposure.bindAddress(seeds(seeds).apply(CONFIG)).getHostAddress());
		}

	}

}
