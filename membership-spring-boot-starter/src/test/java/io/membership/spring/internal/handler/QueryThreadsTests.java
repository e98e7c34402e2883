package io.membership.spring.internal.handler;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.membership.cluster.internal.DispatchedQuery;
import io.membership.testing.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.core.env.StandardEnvironment;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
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

	@Test
	void anAsynchronousHandlerHoldsItsSlotUntilItsResultCompletes() {
		CompletableFuture<CompletionStage<?>> handled = new CompletableFuture<>();
		submit(handled, Duration.ofHours(1)).join();
		assertThat(submit(handled, Duration.ofMillis(20)).join()).asString().contains("max-concurrent-calls");
		// a reply that is still being sent takes no slot
		handled.complete(new CompletableFuture<>());
		eventually(() -> assertThat(threadOrRejection()).isInstanceOf(Thread.class));
	}

	@Test
	void aResultThatNeverCompletesFreesItsSlotAtTheDeadline() {
		submit(new CompletableFuture<>(), Duration.ofMillis(20)).join();
		eventually(() -> assertThat(threadOrRejection()).isInstanceOf(Thread.class));
	}

	private Object threadOrRejection() {
		return submit(CompletableFuture.completedFuture(QueryThreads.NO_REPLY), Eventually.TIMEOUT).join();
	}

	private CompletableFuture<Object> submit(CompletableFuture<CompletionStage<?>> handled, Duration timeout) {
		DispatchedQuery query = mock();
		given(query.remaining()).willReturn(timeout);
		CompletableFuture<Object> outcome = new CompletableFuture<>();
		this.threads.submit(this, query, () -> {
			outcome.complete(Thread.currentThread());
			return handled;
		}, outcome::complete);
		return outcome;
	}

}
