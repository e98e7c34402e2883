package io.membership.internal.spi;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;

import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class FuturesTests {

	private static final Duration SOON = Duration.ofMillis(20);

	private static final Duration LONG = Duration.ofMinutes(10);

	@Test
	void aFutureThatTakesTooLongFailsAndItsOriginalDoesNot() {
		CompletableFuture<String> slow = new CompletableFuture<>();
		CompletableFuture<String> limited = Futures.withTimeout(slow, SOON);
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> result(limited, "the limit"))
			.withCauseInstanceOf(TimeoutException.class);
		assertThat(slow).isNotDone();
	}

	@Test
	void aFutureThatCompletesInTimeKeepsItsResult() {
		CompletableFuture<String> future = new CompletableFuture<>();
		CompletableFuture<String> limited = Futures.withTimeout(future, LONG);
		future.complete("done");
		assertThat(limited).isCompletedWithValue("done");
	}

	@Test
	void aWaitEndsWhenTheFutureCompletesOrTheTimeoutExpires() {
		assertThat(Futures.await(CompletableFuture.completedFuture(1), LONG)).isTrue();
		assertThat(Futures.await(CompletableFuture.failedFuture(new IllegalStateException()), LONG)).isTrue();
		assertThat(Futures.await(new CompletableFuture<>(), SOON)).isFalse();
	}

	@Test
	void anInterruptDoesNotCutAWaitShort() {
		Thread.currentThread().interrupt();
		assertThat(Futures.await(new CompletableFuture<>(), SOON)).isFalse();
		assertThat(Thread.interrupted()).isTrue();
	}

}
