package io.membership.internal.netty;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.netty.channel.DefaultEventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Timers on a loop that, like a tracing agent, propagates a context to one-shot tasks.
 */
class TimerContextTests {

	private String context = "none";

	@Test
	void aTimerDoesNotInheritTheContextInWhichAnEarlierOneWasScheduled() {
		DefaultEventLoop loop = new DefaultEventLoop() {
			@Override
			public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
				return super.schedule(withContext(TimerContextTests.this.context, task), delay, unit);
			}
		};
		try {
			TimerQueue timers = new TimerQueue(loop, new ErrorBoundary());
			CompletableFuture<String> seen = new CompletableFuture<>();
			loop.execute(withContext("request",
					() -> timers.schedule(0, () -> timers.schedule(0, () -> seen.complete(this.context)))));
			assertThat(seen.join()).isEqualTo("none");
		}
		finally {
			loop.shutdownGracefully(0, 1, TimeUnit.MINUTES);
		}
	}

	private Runnable withContext(String context, Runnable task) {
		return () -> {
			this.context = context;
			task.run();
			this.context = "none";
		};
	}

}
