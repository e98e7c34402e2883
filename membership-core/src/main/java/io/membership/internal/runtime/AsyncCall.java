package io.membership.internal.runtime;

import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.membership.internal.spi.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * Calls application code off the event loop, one call at a time, and passes the result
 * back to the loop. Every call completes, even if it throws, so that the next one can
 * start. Confined to the event loop.
 */
public final class AsyncCall {

	private final NodeRuntime runtime;

	private final Executor executor;

	private boolean inProgress;

	/**
	 * Creates an instance with no call in progress.
	 * @param runtime the event loop
	 * @param executor runs the calls
	 */
	public AsyncCall(NodeRuntime runtime, Executor executor) {
		this.runtime = runtime;
		this.executor = executor;
	}

	/**
	 * Returns whether a call is in progress.
	 * @return {@code true} until its result arrives on the event loop
	 */
	public boolean isInProgress() {
		return this.inProgress;
	}

	/**
	 * Starts a call.
	 * @param call runs on the executor
	 * @param resultHandler receives the result on the event loop; {@code null} if the
	 * call threw an exception
	 * @param <T> type of the result
	 * @throws IllegalStateException if another call {@linkplain #isInProgress() is in
	 * progress}
	 */
	public <T> void start(Supplier<? extends @Nullable T> call, Consumer<? super @Nullable T> resultHandler) {
		if (this.inProgress) {
			throw new IllegalStateException("The previous call is still in progress");
		}
		this.executor.execute(() -> callAndDeliver(call, resultHandler));
		this.inProgress = true;
	}

	private <T> void callAndDeliver(Supplier<? extends @Nullable T> call, Consumer<? super @Nullable T> resultHandler) {
		T result = null;
		try {
			result = call.get();
		}
		finally {
			deliverResult(result, resultHandler);
		}
	}

	private <T> void deliverResult(@Nullable T result, Consumer<? super @Nullable T> resultHandler) {
		this.runtime.execute(() -> {
			this.inProgress = false;
			resultHandler.accept(result);
		});
	}

}
