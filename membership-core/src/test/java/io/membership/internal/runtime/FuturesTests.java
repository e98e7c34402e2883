package io.membership.internal.runtime;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.await;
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
	void noThreadOutlivesTheFutureThatItWatches() throws Exception {
		CompletableFuture<String> future = new CompletableFuture<>();
		Set<Thread> ofOtherTests = watchers();
		CompletableFuture<String> limited = Futures.withTimeout(future, LONG);
		assertThat(watchers()).anyMatch((thread) -> !ofOtherTests.contains(thread));
		future.complete("done");
		assertThat(result(limited, "the future")).isEqualTo("done");
		await("the end of the thread").until(() -> ofOtherTests.containsAll(watchers()));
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

	private static Set<Thread> watchers() {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> thread.getName().equals("membership-time-limit"))
			.collect(Collectors.toSet());
	}

}
