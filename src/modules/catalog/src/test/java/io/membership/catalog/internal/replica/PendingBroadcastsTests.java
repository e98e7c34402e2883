package io.membership.catalog.internal.replica;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class PendingBroadcastsTests {

	@Test
	void aCallbackRunsOnceWhenNoBroadcastIsPending() {
		PendingBroadcasts broadcasts = new PendingBroadcasts();
		List<String> calls = new ArrayList<>();
		broadcasts.whenSent(() -> calls.add("at once"));
		broadcasts.began();
		broadcasts.began();
		broadcasts.whenSent(() -> calls.add("later"));
		broadcasts.ended();
		assertThat(calls).containsExactly("at once");
		broadcasts.ended();
		assertThat(calls).containsExactly("at once", "later");
		broadcasts.runAll();
		assertThat(calls).hasSize(2);
	}

}
