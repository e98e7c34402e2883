package io.membership.gossip;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

import io.membership.ConfigException;
import io.membership.Keyring;
import io.membership.ProtocolVersions;
import io.membership.gossip.internal.config.DefaultMemberlistConfig;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** What may be configured, and what a member makes of it. */
class SettingsTests {

	private final SimulatedCluster cluster = Memberlists.cluster(11);

	@Test
	void memberlistsProtocolVersionIsUsedByDefault() {
		assertThat(MemberlistConfig.lan("a").versions().gossip()).isEqualTo(2);
		assertThat(this.cluster.start("a").memberlist().localMember().versions().protocolCurrent()).isEqualTo(2);
	}

	@ParameterizedTest
	@ValueSource(ints = { Integer.MIN_VALUE, -1, 0, 6, 255, Integer.MAX_VALUE })
	void aProtocolVersionOutOfRangeIsRefused(int version) {
		MemberlistConfig config = MemberlistConfig.lan("a").withVersions((versions) -> versions.withGossip(version));
		assertThatThrownBy(config::check).isInstanceOf(ConfigException.class)
			.hasMessageContaining("versions.gossip")
			.hasMessageContaining(String.valueOf(version));
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 4, 5 })
	void everyProtocolVersionInRangeIsSupported(int version) {
		SimulatedMember member = this.cluster.startMemberlist("a",
				(config) -> config.withVersions((versions) -> versions.withGossip(version)));
		assertThat(member.memberlist().localMember().versions().protocolCurrent()).isEqualTo(version);
	}

	@Test
	void anApplicationMustUnderstandTheVersionThatItSpeaks() {
		MemberlistConfig config = MemberlistConfig.lan("a").withVersions((versions) -> versions.withDelegateCurrent(3));
		assertThatThrownBy(config::check).isInstanceOf(ConfigException.class)
			.hasMessage(
					"Invalid VersionsConfig.delegateCurrent: 3 is not among the versions that this member understands, "
							+ "0 to 0. Set VersionsConfig.delegateMin and VersionsConfig.delegateMax so that they include it.");
	}

	@ParameterizedTest
	@ValueSource(ints = { 16, 24, 32 })
	void aKeyHas16Or24Or32Bytes(int bytes) {
		assertThat(MemberlistConfig.lan("a")
			.withEncryption((encryption) -> encryption.withKeyring(Keyring.of(List.of(new byte[bytes]))))
			.encryption()
			.keyring()
			.isEmpty()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 15, 17, 23, 25, 31, 33, 64 })
	void aKeyOfAnotherLengthIsRefusedAndNeverMeansPlaintext(int bytes) {
		List<byte[]> keys = List.of(new byte[bytes]);
		assertThatIllegalArgumentException().isThrownBy(() -> Keyring.of(keys))
			.withMessageContaining("key size must be 16, 24 or 32 bytes");
	}

	@Test
	void withoutAKeyThereIsNoEncryption() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withEncryption((encryption) -> encryption.withKeyring(Keyring.empty())));
		SimulatedMember b = this.cluster.start("b");
		assertThat(this.cluster.await(a.join(b)).reached()).isEqualTo(1);
		assertThat(a.memberlist().keyring().isEmpty()).isTrue();
	}

	@Test
	void aKeyringAloneIsEnoughForEncryption() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withEncryption((encryption) -> encryption.withKeyring(TrafficTests.key(1))));
		SimulatedMember b = this.cluster.startMemberlist("b",
				(config) -> config.withEncryption((encryption) -> encryption.withKeyring(TrafficTests.key(1))));
		this.cluster.simulation()
			.network()
			.observe((from, to, packet, outcome) -> assertThat(new String(packet, StandardCharsets.ISO_8859_1))
				.doesNotContain("Node"));
		assertThat(this.cluster.await(a.join(b)).reached()).isEqualTo(1);
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(this.cluster.agreed()).isTrue();
	}

	@Test
	void aKeyThatIsAddedAndUsedBecomesThePrimaryOne() {
		byte[] old = new byte[16];
		byte[] secret = new byte[32];
		Arrays.fill(secret, (byte) 9);
		Keyring keyring = Keyring.of(List.of(old));
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withEncryption((encryption) -> encryption.withKeyring(keyring)));
		a.memberlist().keyring().add(secret);
		a.memberlist().keyring().use(secret);
		assertThat(a.memberlist().keyring().primary()).isEqualTo(secret);
		assertThat(a.memberlist().keyring().keys()).containsExactly(secret, old);
		SimulatedMember b = this.cluster.startMemberlist("b", (config) -> config
			.withEncryption((encryption) -> encryption.withKeyring(Keyring.of(List.of(secret, old)))));
		assertThat(this.cluster.await(b.join(a)).reached()).isEqualTo(1);
		SimulatedMember stranger = this.cluster.startMemberlist("c",
				(config) -> config.withEncryption((encryption) -> encryption.withKeyring(Keyring.of(List.of(old)))));
		assertThat(this.cluster.await(stranger.join(a)).reached()).isZero();
	}

	@Test
	void thereAreNoConflictingLoggerSettings() {
		assertThat(List.of(MemberlistConfig.class.getMethods()))
			.flatMap((component) -> component.getReturnType().getName().endsWith("Config")
					? List.of(component.getReturnType().getMethods()) : List.of(component))
			.extracting((component) -> component.getName().toLowerCase(Locale.ROOT))
			.noneMatch((name) -> name.contains("log"));
	}

	@Test
	void everyMemberKnowsTheVersionsOfTheOthers() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withVersions((versions) -> versions.withGossip(3)));
		SimulatedMember b = this.cluster.startMemberlist("b", (config) -> config
			.withVersions((versions) -> versions.withDelegateMin(2).withDelegateMax(7).withDelegateCurrent(4)));
		SimulatedMember c = this.cluster.startMemberlist("c", (config) -> config
			.withVersions((versions) -> versions.withDelegateMin(1).withDelegateMax(7).withDelegateCurrent(4)));
		assertThat(this.cluster.await(c.join(b)).reached()).isEqualTo(1);
		assertThat(c.memberlist().member("b").orElseThrow().versions())
			.isEqualTo(new ProtocolVersions(1, 5, 2, 2, 7, 4));
		assertThat(b.memberlist().member("c").orElseThrow().versions())
			.isEqualTo(new ProtocolVersions(1, 5, 2, 1, 7, 4));
		assertThat(a.memberlist().localMember().versions()).isEqualTo(new ProtocolVersions(1, 5, 3, 0, 0, 0));
	}

	@ParameterizedTest
	@CsvSource({ "0, 0, 0,", "1, 0, 0, node-name", "0, 1, 0, cluster-name", "0, 0, 1, metadata" })
	void namesAndMetadataMayBeExactlyAtTheirLimit(int name, int label, int metadata, String refused) {
		MemberlistConfig config = MemberlistConfig.lan("n".repeat(DefaultMemberlistConfig.MAX_NAME_BYTES + name))
			.withLabel("l".repeat(255 + label))
			.withMetadata(new byte[DefaultMemberlistConfig.MAX_METADATA_BYTES + metadata]);
		if (refused == null) {
			assertThatNoException().isThrownBy(config::check);
		}
		else {
			assertThatThrownBy(config::check).hasMessageContaining(refused);
		}
	}

	@Test
	void aMemberThatHasAKeyButSendsPlaintextIsNotEncrypted() {
		MemberlistConfig config = MemberlistConfig.lan("a")
			.withEncryption((encryption) -> encryption.withKeyring(Keyring.of(List.of(new byte[16]))));
		assertThat(config.isEncrypted()).isTrue();
		assertThat(config.withEncryption((encryption) -> encryption.withVerifyOutgoing(false)).isEncrypted()).isFalse();
	}

}
