package io.membership.cluster.internal.query;

import java.util.List;

import io.membership.wire.SerfMessage;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link DirectQueries}. */
class DirectQueriesTests {

	@Test
	void theOldestRepliesAreForgottenWhenTheMemoryIsUsedUp() {
		DirectQueries queries = new DirectQueries(10_000);
		for (int id = 0; id < 100; id++) {
			assertThat(queries.offer(query(id))).isNull();
			queries.replied(query(id), new byte[1100]);
			queries.replied(query(id), new byte[1100]);
		}
		assertThat(queries.offer(query(92))).hasSize(1100);
		assertThat(queries.offer(query(91))).isNull();
	}

	private static SerfMessage.Query query(long id) {
		return new SerfMessage.Query(1, id, new byte[] { 127, 0, 0, 1 }, 1, "asker", List.of(),
				SerfMessage.Query.FLAG_NO_BROADCAST, 0, 1, "echo", new byte[0], "");
	}

}
