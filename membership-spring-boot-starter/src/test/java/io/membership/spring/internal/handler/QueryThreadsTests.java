package io.membership.spring.internal.handler;

import java.util.concurrent.CompletableFuture;

import io.membership.cluster.internal.DispatchedQuery;
import io.membership.testing.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.core.env.StandardEnvironment;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** Tests for {@link QueryThreads}. */
class QueryThreadsTests {

	private final QueryThreads threads = new QueryThreads(new StandardEnvironment(), 1);

	@AfterEach
	void close() {
		this.threads.close();
	}

	@Test
	void aThreadWaitsForTheNextHandlerUntilTheExecutorIsClosed() {
		Thread thread = (Thread) threadOrRejection();
		await("an idle thread").until(() -> thread.getState() == Thread.State.TIMED_WAITING);
		assertThat(threadOrRejection()).isSameAs(thread);
		this.threads.close();
		await("the end of the thread").until(() -> !thread.isAlive());
	}

	@Test
	void noHandlerRunsAfterTheExecutorIsClosed() {
		this.threads.close();
		assertThat(threadOrRejection()).isEqualTo("the member is shutting down");
	}

	@Test
	void callsAreRejectedAfterTheDrain() {
		this.threads.drain(true).join();
		assertThat(threadOrRejection()).isEqualTo("the member is shutting down");
	}

	private Object threadOrRejection() {
		DispatchedQuery query = mock();
		given(query.remaining()).willReturn(Eventually.TIMEOUT);
		CompletableFuture<Object> outcome = new CompletableFuture<>();
		this.threads.submit(this, query,
				() -> CompletableFuture.completedFuture(outcome.complete(Thread.currentThread())), outcome::complete);
		return outcome.join();
	}

}
