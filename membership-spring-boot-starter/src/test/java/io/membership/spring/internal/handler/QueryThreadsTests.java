package io.membership.spring.internal.handler;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import io.membership.cluster.internal.DispatchedQuery;
import io.membership.internal.spi.RunningListeners;
import io.membership.testing.Eventually;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.core.env.StandardEnvironment;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** Tests for {@link QueryThreads}. */
class QueryThreadsTests {

	private static final CompletionStage<CompletionStage<?>> HANDLED = CompletableFuture
		.completedFuture(QueryThreads.NO_REPLY);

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
	void anAsynchronousHandlerFreesItsSlotWhenItReturns() {
		submit(CompletableFuture::new, Duration.ofHours(1)).join();
		eventually(() -> assertThat(threadOrRejection()).isInstanceOf(Thread.class));
	}

	@Test
	@Verifies("bound-handlers")
	void aResultThatNeverCompletesIsAbandonedAtTheDeadline() {
		DispatchedQuery query = query(Duration.ofMillis(20));
		// exceeds the memory limit for as long as the call is in progress
		given(query.size()).willReturn(1);
		submit(CompletableFuture::new, query).join();
		eventually(() -> assertThat(threadOrRejection()).isInstanceOf(Thread.class));
	}

	@Test
	@Verifies("bound-handlers")
	void callsAreRejectedOnceThoseInProgressExceedAQuarterOfTheMemoryLimit() {
		DispatchedQuery query = query(Duration.ofHours(1));
		given(query.size()).willReturn(1);
		given(query.memoryLimit()).willReturn(40L);
		CompletableFuture<CompletionStage<?>> handled = new CompletableFuture<>();
		for (int bytesInProgress = 0; bytesInProgress <= 10; bytesInProgress++) {
			assertThat(submit(new Object(), () -> handled, query).join()).isInstanceOf(Thread.class);
		}
		assertThat(submit(() -> HANDLED, query).getNow("accepted")).asString().contains("membership.limits.memory");
		handled.complete(QueryThreads.NO_REPLY);
	}

	@Test
	@Verifies("bound-handlers")
	void aCallCountsAgainstTheMemoryLimitUntilItCompletes() {
		DispatchedQuery query = query(Duration.ofHours(1));
		given(query.size()).willReturn(1);
		CompletableFuture<CompletionStage<?>> handled = new CompletableFuture<>();
		submit(() -> handled, query).join();
		assertThat(threadOrRejection()).asString().contains("membership.limits.memory");
		handled.complete(QueryThreads.NO_REPLY);
		eventually(() -> assertThat(threadOrRejection()).isInstanceOf(Thread.class));
	}

	@Test
	void aCallThatIsRejectedFromTheQueueNoLongerCountsAgainstTheMemoryLimit() {
		CompletableFuture<CompletionStage<CompletionStage<?>>> blocker = new CompletableFuture<>();
		submit(blocker::join, Eventually.TIMEOUT).join();
		DispatchedQuery query = query(Duration.ZERO);
		given(query.size()).willReturn(1);
		Object rejection = submit(() -> HANDLED, query).join();
		blocker.complete(HANDLED);
		assertThat(rejection).asString().contains("max-concurrent-calls");
		eventually(() -> assertThat(threadOrRejection()).isInstanceOf(Thread.class));
	}

	@Test
	@Tag("ci")
	void aBurstAboveTheLimitWaitsForASlot() {
		CompletableFuture<Object> queued;
		// keeps the first call from freeing its slot
		synchronized (this.threads) {
			submit(() -> HANDLED, Eventually.TIMEOUT);
			queued = submit(() -> HANDLED, Eventually.TIMEOUT);
			assertThat(queued).isNotDone();
		}
		assertThat(queued.join()).isInstanceOf(Thread.class);
	}

	@Test
	@Tag("ci")
	void aQueueIsRejectedAsAWholeBeforeItsFirstCallTimesOut() {
		CompletableFuture<CompletionStage<CompletionStage<?>>> blocker = new CompletableFuture<>();
		submit(blocker::join, Eventually.TIMEOUT).join();
		Duration timeout = Duration.ofMillis(900);
		CompletableFuture<Object> first = submit(() -> HANDLED, timeout);
		CompletableFuture<Object> second = submit(() -> HANDLED, Eventually.TIMEOUT);
		try {
			assertThat(first).succeedsWithin(timeout).asString().contains("max-concurrent-calls");
		}
		finally {
			blocker.complete(HANDLED);
		}
		assertThat(second.join()).isEqualTo(first.join());
	}

	private Object threadOrRejection() {
		return submit(() -> HANDLED, Eventually.TIMEOUT).join();
	}

	private static DispatchedQuery query(Duration timeout) {
		DispatchedQuery query = mock();
		given(query.remaining()).willReturn(timeout);
		given(query.runningListeners()).willReturn(new RunningListeners());
		return query;
	}

	private CompletableFuture<Object> submit(Supplier<CompletionStage<CompletionStage<?>>> handler, Duration timeout) {
		return submit(handler, query(timeout));
	}

	private CompletableFuture<Object> submit(Supplier<CompletionStage<CompletionStage<?>>> handler,
			DispatchedQuery query) {
		return submit(this, handler, query);
	}

	private CompletableFuture<Object> submit(Object bulkhead, Supplier<CompletionStage<CompletionStage<?>>> handler,
			DispatchedQuery query) {
		CompletableFuture<Object> outcome = new CompletableFuture<>();
		this.threads.submit(bulkhead, query, () -> {
			outcome.complete(Thread.currentThread());
			return handler.get();
		}, outcome::complete);
		return outcome;
	}

}
