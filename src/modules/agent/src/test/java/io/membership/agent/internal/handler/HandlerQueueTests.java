package io.membership.agent.internal.handler;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class HandlerQueueTests {

	@Test
	void theQueueIsBoundedInBytes() {
		Deque<Runnable> runs = new ArrayDeque<>();
		Handler handler = new Handler(EventHandlerSpec.parse("query=no-such-program"), EventHandlerSettings.DEFAULT,
				runs::add);
		for (int round = 0; round < 2; round++) {
			Invocation large = new Invocation("query:report", Map.of(), new byte[1_000_000], null);
			for (int i = 0; i < 200; i++) {
				handler.enqueueRun(large, CompletableFuture.completedFuture(null));
			}
			int count = 0;
			for (; !runs.isEmpty(); count++) {
				runs.remove().run();
			}
			assertThat(count).as("one running and eight waiting").isEqualTo(9);
		}
	}

}
