package io.membership.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.membership.Keyring;
import io.membership.MemberChange;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.cluster.keys.KeyRotation;
import io.membership.cluster.keys.KeyRotation.Phase;
import io.membership.internal.spi.InternalCluster;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Rotations of keys while something goes wrong, in virtual time. */
class KeyRotationTests {

	private static final String OLD = "AQEBAQEBAQEBAQEBAQEBAQ==";

	private static final String OLDER = "AwMDAwMDAwMDAwMDAwMDAw==";

	private static final String NEW = "AgICAgICAgICAgICAgICAg==";

	@TempDir
	private Path directory;

	private SimulatedCluster world = SimulatedCluster.of(0).seed(24).start();

	@Test
	void aRotationProceedsPhaseByPhaseAndRemovesAllOldKeys() {
		List<SimulatedMember> five = form(5);
		KeyRotation rotation = this.world.await(five.get(0).cluster().keys().rotate(NEW));
		assertThat(rotation.complete()).isTrue();
		assertThat(rotation.problem()).isNull();
		assertThat(rotation.steps().stream().map(KeyRotation.Step::phase)).containsExactly(Phase.INSTALL,
				Phase.VERIFY_INSTALLED, Phase.USE, Phase.VERIFY_USED, Phase.REMOVE, Phase.REMOVE);
		assertThat(rotation.steps()).allMatch((step) -> step.members() == 5 && step.answers() == 5);
		assertThat(five).allMatch((one) -> keys(one).equals(List.of(NEW)));
		quiet(five);
	}

	@Test
	void aCanceledRotationCanBeRepeated() {
		Cluster cluster = form(2).get(0).cluster();
		cluster.keys().rotate(NEW).cancel(true);
		this.world.advance(Duration.ofSeconds(5));
		assertThat(this.world.await(cluster.keys().rotate(NEW)).problem()).isNull();
	}

	@Test
	void repeatingARotationIsHarmless() {
		List<SimulatedMember> five = form(5);
		this.world.await(five.get(0).cluster().keys().rotate(NEW));
		KeyRotation again = this.world.await(five.get(3).cluster().keys().rotate(NEW));
		assertThat(again.complete()).isTrue();
		assertThat(five).allMatch((one) -> keys(one).equals(List.of(NEW)));
		quiet(five);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3 })
	@Tag("ci")
	void aRotationEndsInASafeStateWithTenPercentPacketLoss(int seed) {
		this.world = SimulatedCluster.of(0).seed(100 + seed).start();
		List<SimulatedMember> ten = form(10);
		this.world.simulation().network().loss(0.1);
		KeyRotation rotation = this.world.await(ten.get(0).cluster().keys().rotate(NEW));
		this.world.advance(Duration.ofSeconds(30));
		assertThat(rotation.complete() || !rotation.notAnswered().isEmpty()).isTrue();
		for (int i = 0; i < 5 && !rotation.complete(); i++) {
			rotation = this.world.await(ten.get(0).cluster().keys().rotate(NEW));
		}
		assertThat(rotation.complete()).isTrue();
		assertThat(ten).allMatch((one) -> keys(one).equals(List.of(NEW)));
		quiet(ten);
	}

	@ParameterizedTest
	@EnumSource
	@Tag("ci")
	void aRotationWaitsForAMemberThatPausesBriefly(Phase phase) {
		List<SimulatedMember> five = form(5);
		CompletableFuture<KeyRotation> rotation = five.get(0).cluster().keys().rotate(NEW);
		begun(five.get(0), phase);
		five.get(4).faults().pause(Duration.ofSeconds(4));
		assertThat(this.world.await(rotation).complete()).isTrue();
		assertThat(five).allMatch((one) -> keys(one).equals(List.of(NEW)));
		quiet(five);
	}

	@ParameterizedTest
	@EnumSource
	@Verifies("security-no-downtime")
	void aSilentMemberStopsTheRotationAndIsReportedAndNoMemberFlaps(Phase phase) {
		List<SimulatedMember> five = form(5);
		SimulatedMember silent = five.get(4);
		CompletableFuture<KeyRotation> started = five.get(0).cluster().keys().rotate(NEW);
		begun(five.get(0), phase);
		// its probes are answered, but nothing that needs another thread is
		silent.faults().stickBlocking(Duration.ofSeconds(30));
		KeyRotation stopped = this.world.await(started);
		this.world.advance(Duration.ofSeconds(40));
		quiet(five);
		// only the last verification needs no file
		assertThat(stopped.phase()).isEqualTo((phase == Phase.VERIFY_USED) ? Phase.REMOVE : phase);
		assertThat(stopped.complete()).isFalse();
		assertThat(stopped.problem()).isEqualTo("1 of 5 members did not answer");
		assertThat(stopped.notAnswered()).containsExactly("n4");
		assertThat(this.world.await(five.get(0).cluster().keys().rotate(NEW)).complete()).isTrue();
		assertThat(five).allMatch((one) -> keys(one).equals(List.of(NEW)));
		quiet(five);
	}

	@ParameterizedTest
	@EnumSource
	@Tag("ci")
	void aLongPauseStopsTheRotationAndTheMemberCanDecryptAllTrafficWhenItResumes(Phase phase) {
		List<SimulatedMember> five = form(5);
		SimulatedMember paused = five.get(4);
		CompletableFuture<KeyRotation> started = five.get(0).cluster().keys().rotate(NEW);
		begun(five.get(0), phase);
		paused.faults().pause();
		KeyRotation stopped = this.world.await(started);
		assertThat(stopped.complete()).isFalse();
		assertThat(stopped.phase()).isEqualTo(phase);
		assertThat(stopped.notAnswered()).containsExactly("n4");
		paused.faults().resume();
		this.world.awaitAsserted(() -> five.forEach((one) -> assertThat(one.alive()).hasSize(5)),
				Duration.ofSeconds(60));
		for (SimulatedMember one : five.subList(0, 4)) {
			for (SimulatedMember other : five.subList(0, 4)) {
				assertThat(one.changesOf(other.name())).containsExactly(MemberChange.JOINED);
			}
		}
		assertThat(this.world.await(five.get(0).cluster().keys().rotate(NEW)).complete()).isTrue();
		assertThat(five).allMatch((one) -> keys(one).equals(List.of(NEW)));
	}

	@Test
	void aMemberThatFailsBetweenTwoPhasesStopsTheRotationBecauseItMayReturn() {
		List<SimulatedMember> five = form(5);
		SimulatedMember slow = five.get(3);
		SimulatedMember failing = five.get(4);
		CompletableFuture<KeyRotation> started = five.get(0).cluster().keys().rotate(NEW);
		begun(five.get(0), Phase.INSTALL);
		slow.faults().stickBlocking(Duration.ofMillis(8500));
		this.world.await("the new key is installed", () -> keys(failing).contains(NEW), Duration.ofSeconds(5));
		this.world.simulation().runFor(Duration.ofMillis(100));
		failing.crash();
		this.world.awaitAsserted(() -> assertThat(five.get(0).alive()).hasSize(4), Duration.ofSeconds(8));
		assertThat(started).isNotDone();
		KeyRotation stopped = this.world.await(started);
		assertThat(stopped.steps()).containsExactly(new KeyRotation.Step(Phase.INSTALL, 5, 5, 0),
				new KeyRotation.Step(Phase.VERIFY_INSTALLED, 5, 4, 0));
		assertThat(stopped.notAnswered()).containsExactly("n4");
	}

	@Test
	void theHalvesOfAClusterMergeAfterARotationInOneOfThem() {
		List<SimulatedMember> four = form(4);
		this.world.simulation()
			.network()
			.partition(List.of(List.of(four.get(0).address(), four.get(1).address()),
					List.of(four.get(2).address(), four.get(3).address())));
		this.world.awaitAsserted(() -> assertThat(four.get(0).alive()).hasSize(2), Duration.ofSeconds(60));
		KeyRotation stopped = this.world.await(four.get(0).cluster().keys().rotate(NEW));
		assertThat(stopped.complete()).isFalse();
		assertThat(stopped.problem()).startsWith("2 members have failed").contains("name them as gone");
		assertThat(stopped.notAnswered()).containsExactly("n2", "n3");
		this.world.simulation().network().heal();
		this.world.awaitAsserted(() -> four.forEach((one) -> assertThat(one.alive()).hasSize(4)),
				Duration.ofSeconds(300));
		assertThat(this.world.await(four.get(0).cluster().keys().rotate(NEW)).complete()).isTrue();
	}

	@Test
	void aRotationDoesNotWaitForAFailedMemberThatTheCallerDeclaresGone() {
		List<SimulatedMember> three = form(3);
		three.get(2).crash();
		this.world.awaitAsserted(() -> assertThat(three.get(0).alive()).hasSize(2), Duration.ofSeconds(60));
		KeyRotation stopped = this.world.await(three.get(0).cluster().keys().rotate(NEW));
		assertThat(stopped.complete()).isFalse();
		assertThat(stopped.problem()).startsWith("1 member has failed");
		assertThat(this.world.await(three.get(0).cluster().keys().rotate(NEW, List.of("n2"))).complete()).isTrue();
	}

	@Test
	void aRotationDoesNotWaitForAMemberThatLeaves() {
		List<SimulatedMember> five = form(5);
		CompletableFuture<KeyRotation> rotation = five.get(0).cluster().keys().rotate(NEW);
		begun(five.get(0), Phase.USE);
		five.get(4).cluster().leave().thenRun(() -> five.get(4).cluster().shutdown());
		assertThat(this.world.await(rotation).complete()).isTrue();
	}

	@Test
	void aMemberThatJoinsWithOnlyTheOldKeyStopsTheRotationAndIsReported() {
		List<SimulatedMember> five = form(5);
		CompletableFuture<KeyRotation> started = five.get(0).cluster().keys().rotate(NEW);
		begun(five.get(0), Phase.VERIFY_INSTALLED);
		// holds the phase up until the new one is there
		five.get(4).faults().pause(Duration.ofMillis(3500));
		// until then, gossip could still bring it the request to install the new key
		this.world.advance(Duration.ofSeconds(2));
		SimulatedMember late = start("late");
		late.join(five.get(1));
		KeyRotation stopped = this.world.await(started);
		assertThat(stopped.complete()).isFalse();
		assertThat(stopped.phase()).isEqualTo(Phase.VERIFY_INSTALLED);
		assertThat(stopped.notAnswered()).containsExactly("late");
		assertThat(this.world.await(five.get(0).cluster().keys().rotate(NEW)).complete()).isTrue();
		assertThat(keys(late)).containsExactly(NEW);
	}

	@Test
	void aMemberThatStillEncryptsWithTheOldKeyStopsTheRotationBeforeThatKeyIsRemoved() {
		List<SimulatedMember> five = form(5);
		CompletableFuture<KeyRotation> started = five.get(0).cluster().keys().rotate(NEW);
		begun(five.get(0), Phase.VERIFY_USED);
		five.get(4).cluster().memberlist().keyring().use(Base64.getDecoder().decode(OLD));
		KeyRotation stopped = this.world.await(started);
		assertThat(stopped.complete()).isFalse();
		assertThat(stopped.phase()).isEqualTo(Phase.VERIFY_USED);
		assertThat(stopped.notAnswered()).containsExactly("n4");
		assertThat(five).allMatch((one) -> keys(one).contains(OLD));
	}

	/**
	 * Lets time pass until a phase's query has just been sent, after the initial check.
	 */
	private void begun(SimulatedMember from, Phase phase) {
		long before = InternalCluster.of(from.cluster()).metrics().count(ClusterMetrics.Counter.QUERIES);
		this.world.await("the phase has begun",
				() -> InternalCluster.of(from.cluster()).metrics().count(ClusterMetrics.Counter.QUERIES) == before
						+ phase.ordinal() + 2,
				Duration.ofSeconds(60));
	}

	private void quiet(List<SimulatedMember> all) {
		for (SimulatedMember one : all) {
			for (SimulatedMember other : all) {
				assertThat(one.changesOf(other.name())).containsExactly(MemberChange.JOINED);
			}
		}
	}

	private List<SimulatedMember> form(int count) {
		List<SimulatedMember> formed = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			formed.add(start("n" + i));
		}
		ClusterScenario.formAndSettle(this.world, formed);
		return formed;
	}

	private SimulatedMember start(String name) {
		return this.world.start(name,
				(config) -> config
					.withMemberlist((gossip) -> gossip
						.withEncryption((encryption) -> encryption.withKeyring(Keyring.ofBase64(List.of(OLD, OLDER)))))
					.withKeyringFile(this.directory.resolve(name)));
	}

	private static List<String> keys(SimulatedMember one) {
		return one.cluster().memberlist().keyring().keys().stream().map(Base64.getEncoder()::encodeToString).toList();
	}

}
