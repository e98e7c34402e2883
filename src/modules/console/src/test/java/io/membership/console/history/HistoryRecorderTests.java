package io.membership.console.history;

import java.time.Duration;

import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.LocalNode;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class HistoryRecorderTests {

	@Test
	void frequentEventsDoNotEvictRareOnes() {
		ClusterHistory history = new ClusterHistory();
		history.add("failed", "member-2", null, null);
		for (int i = 0; i < 10 * ClusterHistory.KEPT; i++) {
			history.add("event", null, "tick", null);
			history.add("updated", "member-3", null, null);
		}
		assertThat(history.after(0)).hasSize(2 * ClusterHistory.KEPT + 1)
			.first()
			.extracting(HistoryEntry::kind)
			.isEqualTo("failed");
		long failure = history.after(0).get(0).id();
		assertThat(history.next(failure)).isEqualTo(history.after(failure).get(0));
	}

	@Test
	void theHistoryShowsMessagesThatWereLostInALongPartition() {
		SimulatedCluster cluster = SimulatedCluster.of(3).start();
		SimulatedMember sender = cluster.members().get(0);
		SimulatedMember receiver = cluster.members().get(2);
		ClusterHistory history = new ClusterHistory();
		HistoryRecorder recorder = new HistoryRecorder(history, new LocalNode(receiver.cluster()), receiver.cluster());
		cluster.partition(receiver);
		sender.sendEvent("deploy", "");
		cluster.advance(Duration.ofMinutes(6));
		cluster.heal();
		cluster.awaitAgreement(Duration.ofMinutes(2));
		cluster.advance(Duration.ofSeconds(1));
		recorder.close();
		assertThat(history.after(0)).filteredOn((entry) -> entry.kind().equals("messages-lost"))
			.singleElement()
			.extracting(HistoryEntry::member, HistoryEntry::text)
			.containsExactly(sender.name(), "User events and queries lost: 1");
	}

}
