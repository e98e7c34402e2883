package io.membership.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import ch.qos.logback.classic.Level;
import io.membership.Keyring;
import io.membership.MemberChange;
import io.membership.cluster.internal.keys.KeyringFile;
import io.membership.cluster.keys.KeyManager;
import io.membership.cluster.keys.KeyResult;
import io.membership.cluster.keys.KeyRotation;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The keys of whole clusters, in virtual time. */
class ClusterKeysTests {

	private static final String OLD = "AQEBAQEBAQEBAQEBAQEBAQ==";

	private static final String NEW = "AgICAgICAgICAgICAgICAg==";

	private final SimulatedCluster world = SimulatedCluster.of(0).seed(23).start();

	@TempDir
	private Path directory;

	@Test
	void aKeyIsInstalledAndUsedAndTheOldOneRemovedOnEveryMember() {
		List<SimulatedMember> three = form(3);
		KeyManager keys = three.get(1).cluster().keys();
		assertThat(this.world.await(keys.install(NEW)))
			.isEqualTo(new KeyResult(3, 3, 0, Map.of(), Map.of(), Map.of(), List.of()));
		assertThat(this.world.await(keys.list()))
			.isEqualTo(new KeyResult(3, 3, 0, Map.of(), Map.of(OLD, 3, NEW, 3), Map.of(OLD, 3), List.of()));
		assertThat(this.world.await(keys.use(NEW)).error()).isNull();
		assertThat(this.world.await(keys.list()).primaryKeys()).isEqualTo(Map.of(NEW, 3));
		assertThat(this.world.await(keys.remove(OLD)).error()).isNull();
		assertThat(three).allMatch((one) -> texts(one).equals(List.of(NEW)));
		this.world.advance(Duration.ofSeconds(30));
		three.forEach((one) -> three
			.forEach((other) -> assertThat(one.changesOf(other.name())).containsExactly(MemberChange.JOINED)));
	}

	@Test
	void aKeyOperationCompletesAsSoonAsAllMembersHaveAnswered() {
		List<SimulatedMember> three = form(3);
		Duration before = this.world.simulation().now();
		this.world.await(three.get(0).cluster().keys().list());
		assertThat(this.world.simulation().now().minus(before)).isLessThan(Duration.ofSeconds(1));
	}

	@Test
	void aMemberThatDoesNotAnswerIsReportedAtTheDeadline() {
		List<SimulatedMember> three = form(3);
		three.get(2).faults().pause(Duration.ofSeconds(4));
		KeyResult result = this.world.await(three.get(0).cluster().keys().install(NEW));
		assertThat(result.error()).isEqualTo("2/3 nodes reported success");
		assertThat(result.missing()).containsExactly("n2");
	}

	@Test
	void aMemberThatCannotPerformTheOperationReportsTheReason() {
		List<SimulatedMember> three = form(3);
		KeyResult result = this.world.await(three.get(0).cluster().keys().use(NEW));
		assertThat(result.error()).isEqualTo("3/3 nodes reported failure");
		assertThat(result.messages()).isEqualTo(Map.of("n0", "requested key is not in the keyring", "n1",
				"requested key is not in the keyring", "n2", "requested key is not in the keyring"));
		assertThat(this.world.await(three.get(0).cluster().keys().remove(OLD)).messages()).containsEntry("n2",
				"removing the primary key is not allowed");
	}

	@Test
	void noKeyOperationEnablesEncryptionInAPlaintextCluster() {
		List<SimulatedMember> two = List.of(this.world.start("n0", (config) -> config),
				this.world.start("n1", (config) -> config));
		ClusterScenario.formAndSettle(this.world, two);
		KeyResult result = this.world.await(two.get(0).cluster().keys().install(NEW));
		assertThat(result.messages()).isEqualTo(Map.of("n0", "No keyring to modify (encryption not enabled)", "n1",
				"No keyring to modify (encryption not enabled)"));
		assertThat(two).allMatch((one) -> one.cluster().memberlist().keyring().isEmpty());
		assertThat(this.world.await(two.get(0).cluster().keys().list()).messages()).containsEntry("n1",
				"Keyring is empty (encryption not enabled)");
		KeyRotation rotation = this.world.await(two.get(0).cluster().keys().rotate(NEW));
		assertThat(rotation.complete()).isFalse();
		assertThat(rotation.phase()).isEqualTo(KeyRotation.Phase.INSTALL);
		assertThat(rotation.notAnswered()).containsExactlyInAnyOrder("n0", "n1");
	}

	@Test
	void everyMemberStoresItsKeysInAPrivateFileAndRestoresThemAfterARestart() throws IOException {
		List<SimulatedMember> three = form(3);
		this.world.await(three.get(0).cluster().keys().rotate(NEW));
		for (SimulatedMember one : three) {
			Path file = this.directory.resolve(one.name());
			assertThat(new KeyringFile(file).load().keys()).containsExactly(Base64.getDecoder().decode(NEW));
			if (!OS.WINDOWS.isCurrentOs()) {
				assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "n1/full", "n1.new/full" })
	void aRotationChangesNothingIfAMemberCannotWriteItsKeyringFile(String obstacle) throws IOException {
		List<SimulatedMember> three = form(3);
		Files.createDirectories(this.directory.resolve(obstacle));
		try (RecordedLog log = new RecordedLog("io.membership")) {
			KeyRotation rotation = this.world.await(three.get(0).cluster().keys().rotate(NEW));
			assertThat(three).allMatch((one) -> texts(one).equals(List.of(OLD)));
			assertThat(rotation.complete()).isFalse();
			assertThat(rotation.problem()).contains("1 of 3 members", "membership.encryption.keyring-file");
			assertThat(rotation.notAnswered()).containsExactly("n1");
			assertThat(log.messagesAt(Level.WARN)).singleElement().asString().contains("mount the directory");
		}
		assertThat(this.directory.toFile().list()).containsExactly(obstacle.replace("/full", ""));
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1 })
	void aRotationChangesNothingIfAnyMemberHasNoKeyringFile(int caller) {
		List<SimulatedMember> two = List.of(start("n0", Keyring.ofBase64(List.of(OLD)), this.directory.resolve("n0")),
				start("n1", Keyring.ofBase64(List.of(OLD)), null));
		ClusterScenario.formAndSettle(this.world, two);
		KeyManager keys = two.get(caller).cluster().keys();
		KeyRotation rotation = this.world.await(keys.rotate(NEW));
		assertThat(rotation.complete()).isFalse();
		assertThat(rotation.problem()).contains("membership.encryption.keyring-file");
		assertThat(rotation.notAnswered()).containsExactly("n1");
		assertThat(two).allMatch((one) -> texts(one).equals(List.of(OLD)));
		assertThat(this.directory).isEmptyDirectory();
		assertThat(this.world.await(keys.list()).messages()).isEmpty();
		assertThat(this.world.await(keys.install(NEW)).error()).isNull();
		assertThat(this.world.await(keys.use(NEW)).error()).isNull();
		assertThat(this.world.await(keys.remove(OLD)).error()).isNull();
	}

	@Test
	void theAdviceForAnotherKeyNamesTheKeyringFileThatTheKeysCameFrom() throws IOException {
		Path file = this.directory.resolve("outdated");
		new KeyringFile(file).save(Keyring.ofBase64(List.of(OLD)));
		SimulatedMember seed = start("n0", Keyring.ofBase64(List.of(NEW)), null);
		SimulatedMember outdated = start("n1", ClusterConfig.readKeyring(file).orElseThrow(), file);
		try (RecordedLog log = new RecordedLog("io.membership")) {
			assertThat(this.world.await(outdated.join(seed)).failures().values()).singleElement()
				.asString()
				.contains(file.toString());
			assertThat(log.messagesAt(Level.WARN))
				.anyMatch((line) -> line.contains("membership.encryption.keyring-file"));
		}
	}

	@Test
	void aKeyListThatIsTooLongIsReportedAsTruncated() {
		List<String> many = new ArrayList<>(List.of(OLD));
		for (int i = 10; i < 70; i++) {
			byte[] key = new byte[32];
			key[0] = (byte) i;
			many.add(Base64.getEncoder().encodeToString(key));
		}
		List<SimulatedMember> two = form(2, many);
		KeyResult result = this.world.await(two.get(0).cluster().keys().list());
		assertThat(result.error()).isNull();
		assertThat(result.messages()).containsOnlyKeys("n0", "n1");
		assertThat(result.messages().get("n1")).matches("truncated key list response, showing first \\d+ of 61 keys");
		assertThat(result.primaryKeys()).isEqualTo(Map.of(OLD, 2));
		KeyRotation rotation = this.world.await(two.get(0).cluster().keys().rotate(NEW));
		assertThat(rotation.complete()).isTrue();
		assertThat(two).allMatch((one) -> texts(one).equals(List.of(NEW)));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "c2VjcmV0", "c2VjcmV0!!", "AQEBAQEBAQEBAQEBAQEBAQ=!" })
	void anInvalidKeyIsRejectedWithoutBeingQuoted(String text) {
		List<SimulatedMember> one = form(1);
		assertThat(one.get(0).cluster().keys().install(text)).isCompletedExceptionally();
		assertThatThrownBy(() -> one.get(0).cluster().keys().rotate(text).join())
			.hasCauseInstanceOf(IllegalArgumentException.class)
			.message()
			.doesNotContain("c2VjcmV0", "AQEB");
	}

	@Test
	@Verifies("security-keys-hidden")
	void noOutputAboutKeysRevealsThem() {
		try (RecordedLog log = new RecordedLog("io.membership")) {
			List<SimulatedMember> three = form(3);
			KeyResult list = this.world.await(three.get(0).cluster().keys().list());
			KeyRotation rotation = this.world.await(three.get(0).cluster().keys().rotate(NEW));
			assertThat(list.keys()).containsKey(OLD);
			assertThat(list + " " + rotation + " " + three.get(0).cluster().config()).doesNotContain(OLD, NEW);
			assertThat(List.of(Level.DEBUG, Level.INFO, Level.WARN, Level.ERROR)).flatMap(log::messagesAt)
				.anyMatch((line) -> line.startsWith("Key rotation"))
				.noneMatch((line) -> line.contains(OLD) || line.contains(NEW));
		}
	}

	@Test
	void aMemberWithRoomForOneRotationRefusesASecond() {
		List<SimulatedMember> three = form(3);
		CompletableFuture<KeyRotation> first = three.get(0).cluster().keys().rotate(NEW);
		KeyRotation second = this.world.await(three.get(0).cluster().keys().rotate(NEW));
		assertThat(second.complete()).isFalse();
		assertThat(second.problem()).contains("another rotation");
		assertThat(this.world.await(first).complete()).isTrue();
		assertThat(this.world.await(three.get(0).cluster().keys().rotate(NEW)).complete()).isTrue();
	}

	private List<SimulatedMember> form(int count) {
		return form(count, List.of(OLD));
	}

	private List<SimulatedMember> form(int count, List<String> keys) {
		List<SimulatedMember> formed = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			String name = "n" + i;
			formed.add(start(name, Keyring.ofBase64(keys), keys.isEmpty() ? null : this.directory.resolve(name)));
		}
		ClusterScenario.formAndSettle(this.world, formed);
		return formed;
	}

	private SimulatedMember start(String name, Keyring keyring, Path file) {
		return this.world.start(name,
				(config) -> config
					.withMemberlist((gossip) -> gossip.withEncryption((encryption) -> encryption.withKeyring(keyring)))
					.withKeyringFile(file));
	}

	private static List<String> texts(SimulatedMember one) {
		return one.cluster().memberlist().keyring().keys().stream().map(Base64.getEncoder()::encodeToString).toList();
	}

}
