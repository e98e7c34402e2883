package io.membership.cluster;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

import io.membership.Keyring;
import io.membership.cluster.keys.KeyManager;
import io.membership.gossip.EncryptionConfig;
import io.membership.gossip.StreamPeer;
import io.membership.gossip.internal.config.ImmutableEncryptionConfig;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An outsider that reads all packets and sends its own, at each step of the security
 * guide.
 */
class EncryptionAttackTests extends ClusterScenario {

	private static final String KEY = "the cluster key.";

	private static final String OTHER = "a different key.";

	private final StreamPeer outsider = StreamPeer.mute(this.world);

	private final List<byte[]> captured = new ArrayList<>();

	@TempDir
	private Path directory;

	EncryptionAttackTests() {
		this.simulation.network().observe((from, to, packet, outcome) -> this.captured.add(packet));
	}

	@ParameterizedTest
	@CsvSource({ "0, 1", "1, 1", "1, 2", "2, 2", "2, 3", "3, 3" })
	@Verifies("security-enabling-hides-key")
	void anOutsiderNeitherReadsNorChangesKeysWhileEncryptionIsEnabled(int first, int second) {
		formAtSteps(first, second);
		int id = 0;
		for (SimulatedMember target : this.nodes) {
			for (String operation : List.of("list-keys", "install-key", "use-key")) {
				for (long flags : new long[] { 0, SerfMessage.Query.FLAG_NO_BROADCAST }) {
					byte[] query = keyQuery(++id, operation, flags);
					send(target, query);
					send(target, SerfCodec.encode(new SerfMessage.Relay(node(1).address().getAddress().getAddress(),
							node(1).address().getPort(), "", "n1", query)));
				}
			}
		}
		assertThat(wasReadable(KEY)).isFalse();
		assertThat(this.nodes).flatMap((node) -> node.memberlist().keyring().keys()).containsOnly(bytes(KEY));
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	void aMemberThatAllowsPlaintextRefusesTheKeyOperationsOfItsApplication(int step) {
		formAtSteps(step, step);
		KeyManager keys = node(0).cluster().keys();
		assertThat(failure(keys.list())).hasMessageContaining("verify-incoming");
		assertThat(failure(keys.rotate(base64(OTHER)))).hasMessageContaining("verify-incoming");
		assertThat(wasReadable(KEY) || wasReadable(OTHER)).isFalse();
	}

	@Test
	@Verifies("security-rotation")
	void aMemberWithoutEncryptionDoesNotSendTheKeyThatItIsAskedToInstall() {
		formAtSteps(0, 0);
		assertThat(finish(node(0).cluster().keys().install(base64(OTHER))).errors()).isEqualTo(2);
		assertThat(wasReadable(OTHER)).isFalse();
	}

	@Test
	void aRotationStopsAtAMemberThatAllowsPlaintext() {
		formAtSteps(3, 2);
		assertThat(finish(node(0).cluster().keys().rotate(base64(OTHER))).notAnswered()).containsExactly("n1");
		assertThat(node(0).memberlist().keyring().primary()).isEqualTo(bytes(KEY));
	}

	@Test
	@Verifies({ "security-outsiders", "security-rotation" })
	void aRotationRevealsNoKeyAndCannotBeUndoneByAReplay() {
		formAtSteps(3, 3);
		assertThat(finish(node(0).cluster().keys().rotate(base64(KEY))).complete()).isTrue();
		assertThat(finish(node(0).cluster().keys().rotate(base64(OTHER))).complete()).isTrue();
		replay();
		assertThat(wasReadable(KEY) || wasReadable(OTHER)).isFalse();
		assertThat(this.nodes).flatMap((node) -> node.memberlist().keyring().keys()).containsOnly(bytes(OTHER));
	}

	/** The reason why the guide does not recommend a rotation for a leaked key. */
	@Test
	@Verifies("security-rotation")
	void aHolderOfTheOldKeyCanReadTheNewOneDuringARotation() {
		formAtSteps(3, 3);
		this.nodes.forEach((node) -> node.memberlist().keyring().add(bytes(OTHER)));
		SimulatedMember thief = startAtStep("thief", 3);
		finish(thief.join(node(0)));
		assertThat(finish(thief.cluster().keys().list()).keys()).containsKey(base64(OTHER));
	}

	@Test
	@Verifies({ "delivery-user-event", "security-replays" })
	void aReplayIsDiscardedWithinARunButDeliveredAfterARedeployment() {
		formAtSteps(3, 3);
		answerWithName(node(1));
		node(0).sendEvent("deploy", "confidential");
		node(0).query("load", "confidential");
		replay();
		assertThat(wasReadable("confidential")).isFalse();
		assertThat(node(1).userEvents()).hasSize(1);
		assertThat(queries(node(1))).containsExactly("load");
		this.nodes.forEach(SimulatedMember::crash);
		SimulatedMember redeployed = startAtStep("n1", 3);
		replay();
		assertThat(redeployed.userEvents()).hasSize(1);
		assertThat(queries(redeployed)).containsExactly("load");
	}

	private void formAtSteps(int first, int second) {
		formAndSettle(this.world, List.of(startAtStep("n0", first), startAtStep("n1", second)));
	}

	/** Compression is off, so that a search of the packets finds plaintext. */
	private SimulatedMember startAtStep(String name, int step) {
		EncryptionConfig encryption = (step == 0)
				? ImmutableEncryptionConfig.builder()
					.keyring(Keyring.empty())
					.verifyIncoming(true)
					.verifyOutgoing(true)
					.build()
				: ImmutableEncryptionConfig.builder()
					.keyring(Keyring.of(List.of(bytes(KEY))))
					.verifyIncoming(step >= 3)
					.verifyOutgoing(step >= 2)
					.build();
		return start(name, (config) -> config.withKeyringFile((step > 0) ? this.directory.resolve(name) : null),
				(gossip) -> gossip.withEncryption((defaults) -> encryption)
					.withTransport((transport) -> transport.withCompression(false)));
	}

	private byte[] keyQuery(int id, String operation, long flags) {
		return SerfCodec.encode(new SerfMessage.Query(id, id, this.outsider.address.getAddress().getAddress(),
				this.outsider.address.getPort(), "outsider", List.of(), flags, 0, Duration.ofSeconds(10).toNanos(),
				"_serf_" + operation, SerfCodec.encode(new SerfMessage.KeyRequest(bytes(OTHER)))));
	}

	private void send(SimulatedMember to, byte[] message) {
		this.outsider.send(to.address(), MessageCodec.encode(new Message.User(message)));
		run(1);
	}

	private void replay() {
		for (byte[] packet : List.copyOf(this.captured)) {
			this.world.running().forEach((node) -> this.outsider.send(node.address(), packet));
			this.world.advance(Duration.ofMillis(10));
		}
		run(1);
	}

	private boolean wasReadable(String secret) {
		return this.captured.stream()
			.map((packet) -> new String(packet, StandardCharsets.ISO_8859_1))
			.anyMatch((packet) -> packet.contains(secret) || packet.contains(base64(secret)));
	}

	private static String base64(String key) {
		return Base64.getEncoder().encodeToString(bytes(key));
	}

}
