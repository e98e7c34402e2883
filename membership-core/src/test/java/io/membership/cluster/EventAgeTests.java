package io.membership.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

import io.membership.cluster.internal.ClusterMetrics;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.wire.SerfMessage;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A member skips user events from well before its start, and receives all others. */
class EventAgeTests extends ClusterScenario {

	@TempDir
	private Path directory;

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void theOnlySeedReceivesNoEventAgainAfterARestart(boolean snapshot) {
		SimulatedMember seed = start("seed", snapshot ? this::withSnapshot : UnaryOperator.identity());
		SimulatedMember other = start("other", (config) -> config,
				(gossip) -> gossip.withSeeds((seeds) -> seeds.withAddresses(List.of(seed.joinAddress()))));
		run(5);
		burst(other, 20);
		run(15);
		assertThat(seed.userEvents()).hasSize(20);
		seed.stop();
		seed.clearEvents();
		seed.start();
		other.sendEvent("new", "1");
		run(90);
		assertThat(seed.userEvents()).containsExactly("new=1");
	}

	@ParameterizedTest
	@CsvSource({ "1, 3000, true", "1, 3000, false", "1, 20, true", "1, 20, false", "3, 3000, true", "3, 20, true" })
	void theOnlySeedReceivesNoRecentEventAgainAfterARestart(int others, int millisUntilExit, boolean crash) {
		SimulatedMember seed = start("seed", UnaryOperator.identity());
		for (int i = 0; i < others; i++) {
			start("other" + i, (config) -> config,
					(gossip) -> gossip.withSeeds((seeds) -> seeds.withAddresses(List.of(seed.joinAddress()))));
		}
		run(15);
		node(1).sendEvent("old", "1");
		this.world.advance(Duration.ofMillis(millisUntilExit));
		assertThat(seed.userEvents()).containsExactly("old=1");
		if (crash) {
			seed.crash();
		}
		else {
			seed.stop();
		}
		run(2);
		seed.clearEvents();
		seed.start();
		node(1).sendEvent("new", "1");
		run(90);
		assertThat(seed.userEvents()).containsExactly("new=1");
	}

	@Test
	void theAgeAccumulatesAcrossMembers() {
		formWithEvent(7);
		SimulatedMember second = startAndBeJoined("second", (config) -> config);
		node(0).stop();
		node(1).stop();
		run(4);
		SimulatedMember third = start("third", (config) -> config);
		finish(second.join(third));
		run(5);
		assertThat(second.userEvents()).containsExactly("old=1");
		assertThat(third.userEvents()).isEmpty();
	}

	@Test
	void aSkippedEventIsNeitherDeliveredWithoutItsAgeNorCountedAsMissed() {
		formWithEvent(60);
		SimulatedMember late = startAndBeJoined("late",
				(config) -> config.withEvents((events) -> events.withBuffer(10)));
		inject(late, new SerfMessage.UserEvent(1, "old", bytes("1"), false));
		for (int i = 0; i < 12; i++) {
			node(0).sendEvent("new", "1");
			run(1);
		}
		assertThat(late.userEvents()).hasSize(12).containsOnly("new=1");
		assertThat(InternalCluster.of(late.cluster()).metrics().count(ClusterMetrics.Counter.EVENTS_TOO_OLD)).isZero();
	}

	@Test
	void aHealedPartitionDeliversAnEventOnlyToMembersThatWereRunning() {
		form(2);
		SimulatedMember late = this.world.create("late", this.simulation.nextAddress(), (config) -> config);
		this.world.partition(List.of(List.of(node(0)), List.of(node(1), late)));
		node(0).sendEvent("old", "1");
		run(300);
		finish(late.start().join(node(1)));
		run(5);
		this.world.heal();
		finish(node(0).join(node(1)));
		run(90);
		assertThat(node(1).userEvents()).containsExactly("old=1");
		assertThat(late.userEvents()).isEmpty();
	}

	@Test
	void replayOnJoinAlsoAppliesToAMemberThatOthersJoin() {
		formWithEvent(60);
		SimulatedMember late = startAndBeJoined("late",
				(config) -> config.withEvents((events) -> events.withReplayOnJoin(true)));
		assertThat(late.userEvents()).containsExactly("old=1");
	}

	@Test
	void aJoinThatAsksForOldEventsReceivesThem() {
		formWithEvent(60);
		SimulatedMember late = start("late", (config) -> config);
		finish(late.cluster().join(List.of(node(0).joinAddress()), false));
		run(1);
		assertThat(late.userEvents()).containsExactly("old=1");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aCrashedMemberWithASnapshotReceivesWhatItMissedButNotWhatItSkipped(boolean joinsItself) {
		formWithEvent(60);
		SimulatedMember late = start("late", this::withSnapshot);
		finish(joinsItself ? late.cluster().join(List.of(node(0).joinAddress()), true) : node(0).join(late));
		run(2);
		late.crash();
		node(0).sendEvent("meanwhile", "2");
		run(60);
		late.start();
		run(5);
		assertThat(late.userEvents()).containsExactly("meanwhile=2");
	}

	@ParameterizedTest
	@ValueSource(longs = { Long.MAX_VALUE, Long.MIN_VALUE, -1 })
	void anAbsurdAgeAffectsOnlyItsEvent(long age) {
		form(2);
		inject(node(0), new SerfMessage.UserEvent(5, "forged", bytes("1"), false, "", age));
		inject(node(0), new SerfMessage.UserEvent(4, "new", bytes("1"), false));
		startAndBeJoined("late", (config) -> config);
		assertThat(this.nodes).allSatisfy((node) -> assertThat(node.userEvents()).containsExactly("new=1"));
	}

	private void formWithEvent(int ageSeconds) {
		form(2);
		node(0).sendEvent("old", "1");
		run(ageSeconds);
	}

	private SimulatedMember startAndBeJoined(String name, UnaryOperator<ClusterConfig> settings) {
		SimulatedMember member = start(name, settings);
		finish(node(0).join(member));
		run(1);
		return member;
	}

	private ClusterConfig withSnapshot(ClusterConfig config) {
		return config.withSnapshot((snapshot) -> snapshot.withPath(this.directory.resolve("snapshot")));
	}

}
