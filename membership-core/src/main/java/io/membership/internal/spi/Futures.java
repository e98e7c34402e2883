package io.membership.internal.spi;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import io.membership.internal.runtime.SharedTimer;
import org.jspecify.annotations.Nullable;

/**
 * Utilities for bounded waits and uniform error handling with futures. The timeouts of
 * {@link CompletableFuture} are avoided because their thread outlives the application,
 * which servlet containers report as a leak on undeployment.
 */
public final class Futures {

	private Futures() {
	}

	/**
	 * Calls a method that returns a future and turns an {@link IllegalArgumentException}
	 * or {@link IllegalStateException} into a failed future, so that callers handle these
	 * errors in one place.
	 * @return its future, or one that fails with the exception that the method has thrown
	 */
	public static <T extends @Nullable Object> CompletableFuture<T> callCatching(
			Supplier<CompletableFuture<T>> method) {
		try {
			return method.get();
		}
		catch (IllegalArgumentException | IllegalStateException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	/**
	 * Blocks until a future completes or the timeout expires. The wait is
	 * uninterruptible; the interrupt status is restored afterward.
	 * @param future the future
	 * @param limit longest time to wait
	 * @return whether it has completed
	 */
	public static boolean await(CompletableFuture<?> future, Duration limit) {
		long deadline = System.nanoTime() + limit.toNanos();
		boolean interrupted = false;
		try {
			while (true) {
				try {
					future.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
					return true;
				}
				catch (InterruptedException ex) {
					interrupted = true;
				}
				catch (ExecutionException ex) {
					return true;
				}
				catch (TimeoutException ex) {
					return false;
				}
			}
		}
		finally {
			if (interrupted) {
				Thread.currentThread().interrupt();
			}
		}
	}

	/**
	 * Applies a timeout to a future. After a timeout, dependent stages run on the
	 * {@link SharedTimer}.
	 * @param future the future, which this method does not change
	 * @param limit longest time to wait
	 * @param <T> type of the result
	 * @return completes as the future does; fails with a {@link TimeoutException} after
	 * the limit
	 */
	public static <T extends @Nullable Object> CompletableFuture<T> withTimeout(CompletableFuture<T> future,
			Duration limit) {
		CompletableFuture<T> limited = future.copy();
		if (!future.isDone()) {
			Future<?> timeout = SharedTimer.schedule(limit,
					() -> limited.completeExceptionally(new TimeoutException("Timed out after " + limit)));
			future.whenComplete((value, failure) -> timeout.cancel(false));
		}
		return limited;
	}

	/**
	 * Returns a copy of a shared future for one caller, whose callbacks then delay no
	 * other caller.
	 */
	public static <T extends @Nullable Object> CompletableFuture<T> copyAsync(CompletableFuture<T> shared,
			Executor executor) {
		return shared.isDone() ? shared.copy() : shared.whenCompleteAsync((value, failure) -> {
		}, executor);
	}

	public static Throwable unwrapCompletionException(Throwable failure) {
		return (failure instanceof CompletionException && failure.getCause() != null) ? failure.getCause() : failure;
	}

}
