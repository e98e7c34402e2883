package io.membership.agent.internal;

import java.util.stream.LongStream;

import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class AnswerableQueriesTests {

	@Test
	@Verifies("security-bounded-queues")
	void onlyTheLatestLargeQueriesAreKeptForAnAnswer() {
		AnswerableQueries shown = new AnswerableQueries();
		FakeQuery large = new FakeQuery(1, "report", new byte[1_000_000]);
		for (int i = 0; i < 20; i++) {
			shown.add(large);
		}
		assertThat(LongStream.rangeClosed(1, 20).filter((id) -> shown.find(id) != null)).hasSize(8).endsWith(20L);
	}

}
