package io.membership.console.internal.history;

import java.time.Duration;
import java.util.List;

import io.membership.jobs.QuorumState;
import io.membership.jobs.QuorumStatus;
import io.membership.jobs.event.QuorumLostEvent;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.internal.spi.LocalNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class HistoryRecorderTests {

	@Test
	void frequentEventsDoNotEvictRareOnes() {
		ClusterHistory history = new ClusterHistory();
		history.add("failed", "member-2", null, null);
		for (int i = 0; i < 10 * ClusterHistory.MAX_ENTRIES_PER_KIND; i++) {
			history.add("event", null, "tick", null);
			history.add("updated", "member-3", null, null);
		}
		assertThat(history.entriesAfter(0)).hasSize(2 * ClusterHistory.MAX_ENTRIES_PER_KIND + 1)
			.first()
			.extracting(HistoryEntry::kind)
			.isEqualTo("failed");
		long failure = history.entriesAfter(0).get(0).id();
		assertThat(history.nextEntryAfter(failure)).isEqualTo(history.entriesAfter(failure).get(0));
	}

	@Test
	void theRemovalOfAFailedMemberIsNotRecordedAsALeave() {
		SimulatedCluster world = SimulatedCluster.of(3).start();
		SimulatedMember member = world.members().get(0);
		SimulatedMember crashed = world.members().get(1);
		SimulatedMember stopped = world.members().get(2);
		ClusterHistory history = new ClusterHistory();
		HistoryRecorder recorder = new HistoryRecorder(history, new LocalNode(member.cluster()), member.cluster());
		stopped.stop();
		crashed.crash();
		world.advance(Duration.ofMinutes(2));
		world.await(member.cluster().forceLeave(crashed.name(), true));
		world.advance(Duration.ofSeconds(10));
		recorder.close();
		assertThat(history.entriesAfter(0)).map((entry) -> entry.member() + " " + entry.kind())
			.contains(stopped.name() + " left", crashed.name() + " removed")
			.doesNotContain(crashed.name() + " left");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void theMembersThatANewcomerFindsHaveNotJustJoined(boolean joinsLate) {
		SimulatedCluster world = SimulatedCluster.of(3).start();
		SimulatedMember seed = world.members().get(0);
		SimulatedMember member = world.start("newcomer");
		ClusterHistory history = new ClusterHistory();
		HistoryRecorder recorder = new HistoryRecorder(history, new LocalNode(member.cluster()), member.cluster());
		world.advance(joinsLate ? Duration.ofHours(1) : Duration.ZERO);
		world.await(joinsLate ? seed.join(member) : member.join(seed));
		world.advance(Duration.ofSeconds(10));
		assertThat(history.entriesAfter(0)).filteredOn((entry) -> !"newcomer".equals(entry.member()))
			.map(HistoryEntry::kind)
			.containsExactly("discovered", "discovered", "discovered");

		world.await(world.start("later").join(seed));
		world.advance(Duration.ofSeconds(10));
		recorder.close();
		assertThat(history.entriesAfter(0)).map((entry) -> entry.member() + " " + entry.kind())
			.endsWith("later joined");
	}

	@Test
	void aPeerThatStartsLaterHasJoinedEvenIfItIsTheFirst() {
		SimulatedCluster world = SimulatedCluster.of(1).start();
		SimulatedMember member = world.members().get(0);
		ClusterHistory history = new ClusterHistory();
		HistoryRecorder recorder = new HistoryRecorder(history, new LocalNode(member.cluster()), member.cluster());
		world.advance(Duration.ofSeconds(1));
		world.await(world.start("later").join(member));
		world.advance(Duration.ofSeconds(10));
		recorder.close();
		assertThat(history.entriesAfter(0)).map((entry) -> entry.member() + " " + entry.kind())
			.containsExactly("later joined");
	}

	@Test
	void aBriefPauseDoesNotHideTheFreezeBeforeIt() {
		SimulatedCluster world = SimulatedCluster.of(1).start();
		SimulatedMember member = world.members().get(0);
		ClusterHistory history = new ClusterHistory();
		HistoryRecorder recorder = new HistoryRecorder(history, new LocalNode(member.cluster()), member.cluster());
		for (int poll = 0; poll < 2; poll++) {
			for (Duration pause : List.of(Duration.ofSeconds(52), Duration.ofMillis(800))) {
				member.pause(pause);
				world.advance(pause.plusMillis(100));
			}
			recorder.recordStallsAndKeyChanges();
		}
		recorder.recordStallsAndKeyChanges();
		recorder.close();
		assertThat(history.entriesAfter(0)).map(HistoryEntry::text)
			.hasSize(2)
			.allSatisfy((text) -> assertThat(text).matches("This member was stalled for 5[12]\\d{3} ms"));
	}

	@Test
	void aLostQuorumIsNotExplainedWithNumbersThatSuffice() {
		ClusterHistory history = new ClusterHistory();
		CoordinationRecorder recorder = new CoordinationRecorder(history);
		recorder.onApplicationEvent(new QuorumLostEvent(new QuorumStatus(QuorumState.LOST, 1, 2)));
		recorder.onApplicationEvent(new QuorumLostEvent(new QuorumStatus(QuorumState.LOST, 3, 1)));
		assertThat(history.entriesAfter(0)).map(HistoryEntry::text)
			.containsExactly("1 reachable, 2 required", "This member was paused, lost contact, or left the cluster");
	}

	@Test
	void aPayloadThatLooksLikeASecretIsMasked() {
		SimulatedCluster world = SimulatedCluster.of(1).start();
		SimulatedMember member = world.members().get(0);
		ClusterHistory history = new ClusterHistory();
		HistoryRecorder recorder = new HistoryRecorder(history, new LocalNode(member.cluster()), member.cluster());
		member.sendEvent("switch", "jdbc:postgresql://db/shop?password=x");
		member.sendEvent("deploy", "v2");
		world.advance(Duration.ofSeconds(5));
		recorder.close();
		assertThat(history.entriesAfter(0)).filteredOn((entry) -> entry.kind().equals("event"))
			.extracting(HistoryEntry::text)
			.containsExactly("******", "v2");
	}

}
