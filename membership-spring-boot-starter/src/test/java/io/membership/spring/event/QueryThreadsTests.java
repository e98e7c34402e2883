package io.membership.spring.event;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.core.env.StandardEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Tests for {@link QueryThreads}. */
class QueryThreadsTests {

	private final QueryThreads threads = new QueryThreads(new StandardEnvironment());

	@AfterEach
	void close() {
		this.threads.close();
	}

	@Test
	void aThreadWaitsForTheNextHandlerUntilTheExecutorIsClosed() throws Exception {
		Thread thread = threadOfHandler();
		await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);
		assertThat(threadOfHandler()).isSameAs(thread);
		this.threads.close();
		thread.join(TimeUnit.SECONDS.toMillis(5));
		assertThat(thread.isAlive()).isFalse();
	}

	@Test
	void aHandlerStillRunsAfterTheExecutorIsClosed() throws Exception {
		this.threads.close();
		assertThat(threadOfHandler()).isSameAs(Thread.currentThread());
	}

	private Thread threadOfHandler() throws Exception {
		CompletableFuture<Thread> thread = new CompletableFuture<>();
		this.threads.run(() -> thread.complete(Thread.currentThread()));
		return thread.get(30, TimeUnit.SECONDS);
	}

}
