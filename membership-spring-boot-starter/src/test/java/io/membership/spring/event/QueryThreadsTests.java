package io.membership.spring.event;

import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.core.env.StandardEnvironment;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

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
		await("an idle thread").until(() -> thread.getState() == Thread.State.TIMED_WAITING);
		assertThat(threadOfHandler()).isSameAs(thread);
		this.threads.close();
		await("the end of the thread").until(() -> !thread.isAlive());
	}

	@Test
	void aHandlerStillRunsAfterTheExecutorIsClosed() throws Exception {
		this.threads.close();
		assertThat(threadOfHandler()).isSameAs(Thread.currentThread());
	}

	private Thread threadOfHandler() throws Exception {
		CompletableFuture<Thread> thread = new CompletableFuture<>();
		this.threads.run(() -> thread.complete(Thread.currentThread()));
		return result(thread, "the handler");
	}

}
