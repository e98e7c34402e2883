package io.membership.console.internal.history;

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

}
