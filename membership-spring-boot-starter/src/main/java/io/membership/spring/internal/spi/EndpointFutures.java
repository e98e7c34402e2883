package io.membership.spring.internal.spi;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.jspecify.annotations.Nullable;

/** Waits for the result of an endpoint's operation. */
public final class EndpointFutures {

	private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

	private EndpointFutures() {
	}

	public static <T extends @Nullable Object> T await(CompletableFuture<T> future, String failureMessage) {
		return await(future, DEFAULT_TIMEOUT, failureMessage);
	}

	/**
	 * Waits for a future.
	 * @param failureMessage message of the exception after a failure or timeout
	 * @throws IllegalArgumentException if an argument was invalid
	 * @throws IllegalStateException if the operation failed for another reason or timed
	 * out
	 */
	public static <T extends @Nullable Object> T await(CompletableFuture<T> future, Duration timeout,
			String failureMessage) {
		try {
			return future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(failureMessage + ": interrupted", ex);
		}
		catch (ExecutionException | TimeoutException ex) {
			if (ex.getCause() instanceof IllegalArgumentException argument) {
				throw argument;
			}
			throw new IllegalStateException(failureMessage, ex);
		}
	}

}
