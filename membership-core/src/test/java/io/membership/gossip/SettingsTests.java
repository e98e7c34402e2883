package io.membership.gossip;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.ConfigException;
import io.membership.Keyring;
import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.gossip.internal.config.DefaultMemberlistConfig;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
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

	@ParameterizedTest
	@ValueSource(ints = { 0, 6 })
	void anUnknownGossipVersionIsRefusedWithSettingAndValue(int version) {
		MemberlistConfig config = MemberlistConfig.lan("a").withVersions((versions) -> versions.withGossip(version));
		assertThatThrownBy(config::check).isInstanceOf(ConfigException.class)
			.hasMessageContaining("versions.gossip: " + version);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 4, 5 })
	void aReconfiguredMemberAndADefaultOneSeeEachOthersVersions(int version) {
		SimulatedMember standard = this.cluster.start("standard");
		SimulatedMember changed = this.cluster.startMemberlist("changed",
				(config) -> config.withVersions((versions) -> versions.withGossip(version).withDelegateMax(200)));
		this.cluster.form(List.of(standard, changed));
		assertThat(standard.memberlist().gossipMember("changed").orElseThrow().versions())
			.isEqualTo(new ProtocolVersions(1, 5, version, 0, 200, 0));
		assertThat(changed.memberlist().gossipMember("standard").orElseThrow().versions())
			.isEqualTo(new ProtocolVersions(1, 5, 2, 0, 0, 0));
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1 })
	void aClusterOfTheOldestAndNewestVersionsConvergesAndDetectsACrash(int victim) {
		List<SimulatedMember> members = new ArrayList<>();
		for (int version : new int[] { 1, 5, 1, 5 }) {
			members.add(this.cluster.startMemberlist("m" + members.size(),
					(config) -> config.withVersions((versions) -> versions.withGossip(version))));
		}
		this.cluster.form(members);
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(members).allSatisfy(
				(member) -> assertThat(Memberlists.unsuspected(member)).containsExactly("m0", "m1", "m2", "m3"));
		members.get(victim).crash();
		this.cluster.await("all see the crash",
				() -> Memberlists.everyoneSees(this.cluster, "m" + victim, MemberStatus.FAILED),
				Duration.ofSeconds(30));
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
	void aRunningMemberStopsSendingPlaintextWhenItsRingGetsAKey(int length) {
		Keyring ring = Keyring.empty();
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withEncryption((encryption) -> encryption.withKeyring(ring)));
		List<String> wire = new ArrayList<>();
		this.cluster.simulation()
			.network()
			.observe((from, to, packet, outcome) -> wire.add(new String(packet, StandardCharsets.ISO_8859_1)));
		for (boolean keyed : new boolean[] { false, true }) {
			wire.clear();
			this.cluster.await(a.memberlist()
				.sendBestEffort(this.cluster.simulation().nextAddress(), "payroll".getBytes(StandardCharsets.UTF_8)));
			this.cluster.advance(Duration.ofMillis(10));
			assertThat(wire).extracting((packet) -> packet.contains("payroll")).containsExactly(!keyed);
			assertThat(a.memberlist().isEncrypted()).isEqualTo(keyed);
			ring.add(new byte[length]);
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 15, 17, 23, 25, 31, 33 })
	@Verifies("security-missing-key")
	void aKeyThatAesCannotUseIsRefusedInsteadOfLeavingTheRingEmpty(int length) {
		assertThatIllegalArgumentException().isThrownBy(() -> Keyring.of(List.of(new byte[length])))
			.withMessageContaining("16, 24 or 32");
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
