package io.membership.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

import ch.qos.logback.classic.Level;
import io.membership.Keyring;
import io.membership.MemberChange;
import io.membership.gossip.internal.diagnosis.EncryptionMonitor;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.PrivateFields;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** What first happens after hours or weeks, each followed by a restart and a join. */
class OldClusterTests extends ClusterScenario {

	private static final Duration RETENTION = Duration.ofMinutes(30);

	@TempDir
	private Path directory;

	@BeforeEach
	void formCluster() {
		for (int i = 0; i < 3; i++) {
			startMember("n" + i);
		}
		formAndSettle(this.world, this.nodes);
	}

	@Test
	void theUsageOfAKeyIsEstimatedForTheWholeCluster() {
		Keyring keyring = node(0).cluster().memberlist().config().encryption().keyring();
		List<?> keys = (List<?>) ((AtomicReference<?>) PrivateFields.get(keyring, "keys")).get();
		((AtomicLong) PrivateFields.get(keys.get(0), "encryptions"))
			.set(EncryptionMonitor.KEY_USAGE_WARNING_THRESHOLD / 2);
		try (RecordedLog log = new RecordedLog(EncryptionMonitor.class.getName())) {
			this.world.advance(Duration.ofMinutes(10));
			assertThat(log.messagesAt(Level.WARN)).singleElement().asString().contains("rotate it");
		}
	}

	@Test
	@Verifies("security-key-warnings")
	void membersReturnAfterTheyWereReapedAndTheKeyHasReachedItsUsageLimit() {
		this.simulation.network().silent(node(1).address(), true);
		node(1).crash();
		node(2).stop();
		Keyring keyring = node(0).cluster().memberlist().config().encryption().keyring();
		List<?> keys = (List<?>) ((AtomicReference<?>) PrivateFields.get(keyring, "keys")).get();
		((AtomicLong) PrivateFields.get(keys.get(0), "encryptions")).set(EncryptionMonitor.KEY_USAGE_WARNING_THRESHOLD);
		try (RecordedLog log = new RecordedLog(EncryptionMonitor.class.getName())) {
			this.world.advance(Duration.ofMinutes(70));
			assertThat(log.messagesAt(Level.WARN)).hasSize(2).allMatch((line) -> line.contains("rotate it"));
		}
		assertThat(node(0).cluster().allMembers()).hasSize(1);
		this.simulation.network().silent(node(1).address(), false);
		node(1).start();
		node(2).restart();
		assertMessagesArriveOnce();
		restartAndJoin();
	}

	@Test
	@Tag("ci")
	void aMemberRestartsFromACompactedSnapshotAfterItsLamportBuffersHaveWrapped() throws IOException {
		Path snapshot = this.directory.resolve("n0");
		node(0).crash();
		// just below the 128 KiB that trigger a compaction
		Files.writeString(snapshot, "clock: 1\n".repeat(14_400) + Files.readString(snapshot));
		node(0).start();
		run(10);
		assertThat(Files.size(snapshot)).isGreaterThan(120_000);
		for (int i = 0; i < 520; i++) {
			node(1).sendEvent("old", "" + i);
			assertThat(node(1).query("old", "")).hasSize(3);
		}
		run(10);
		assertThat(Files.size(snapshot)).isLessThan(30_000);
		restartAndJoin();
		assertThat(node(0).userEvents()).filteredOn((event) -> event.startsWith("old")).hasSize(520);
	}

	@Test
	void probesAndCallsContinueWhenTheirNumbersWrapAround() {
		assertMessagesArriveOnce();
		Object acks = PrivateFields.get(node(0).cluster(), "memberlist", "core", "parts", "acks");
		PrivateFields.set(acks, "lastSequence", (1L << 32) - 3);
		PrivateFields.set(PrivateFields.get(node(0).cluster(), "core", "parts", "querySender"), "sequence",
				(1L << 31) - 3);
		assertMessagesArriveOnce();
		assertMessagesArriveOnce();
		assertThat((long) PrivateFields.get(acks, "lastSequence")).isLessThan(1000);
		assertThat(node(0).changesOf("n1")).containsExactly(MemberChange.JOINED);
		assertThat(node(0).changesOf("n2")).containsExactly(MemberChange.JOINED);
		restartAndJoin();
	}

	@Test
	@Tag("ci")
	void callsWorkAfterTheDuplicateWindowsOfEarlierRunsHaveExpired() {
		for (int i = 0; i < 6; i++) {
			assertMessagesArriveOnce();
			node(1).stop();
			node(1).restart();
			run(60);
		}
		restartAndJoin();
	}

	private SimulatedMember startMember(String name) {
		Keyring keyring = Keyring.of(List.of(new byte[16]));
		SimulatedMember member = start(name,
				(config) -> config.withSnapshot((snapshot) -> snapshot.withPath(this.directory.resolve(name)))
					.withMembers((members) -> members.withReconnectTimeout(RETENTION).withTombstoneTimeout(RETENTION)),
				(gossip) -> gossip.withEncryption((encryption) -> encryption.withKeyring(keyring)));
		answerWithName(member);
		return member;
	}

	private void restartAndJoin() {
		node(0).crash();
		node(0).start();
		finish(startMember("new").join(node(0)));
		assertMessagesArriveOnce();
	}

	private void assertMessagesArriveOnce() {
		this.world.awaitAgreement(Duration.ofSeconds(10));
		run(2);
		for (SimulatedMember sender : this.nodes) {
			String id = this.world.now().toString();
			sender.sendEvent("check", id);
			assertThat(sender.query("check", "")).hasSameSizeAs(this.nodes);
			run(2);
			for (SimulatedMember receiver : this.nodes) {
				QueryRequest call = QueryRequest.of(id, new byte[0]).toNodes(List.of(receiver.name()));
				assertThat(finish(sender.cluster().query(call, new Answers()).result()).answers()).hasSize(1);
				assertThat(queries(receiver)).containsOnlyOnce(id);
				assertThat(receiver.userEvents()).containsOnlyOnce("check=" + id);
			}
		}
	}

}
