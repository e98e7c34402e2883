package io.membership.internal.spi;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/**
 * Passes calls from other threads to a member's event loop and returns their results. The
 * future returned to a caller is completed on another executor, because the caller may
 * have attached code that blocks.
 * <p>
 * Every future completes eventually. {@link #close()} fails every call without a result:
 * those whose task the closed event loop has dropped, and those that wait for a timer or
 * a peer. Calls fail before {@link #open} and after {@link #close()}. Thread-safe.
 */
public final class LoopCalls {

	/** The result of one call, set once on the event loop. Later attempts are ignored. */
	public final class Result<T extends @Nullable Object> {

		private final CompletableFuture<T> future;

		private final Executor completionExecutor;

		private Result(CompletableFuture<T> future, Executor completionExecutor) {
			this.future = future;
			this.completionExecutor = completionExecutor;
		}

		/** Completes the future of the caller. */
		public void complete(@Nullable T value) {
			submitCompletion(() -> this.future.complete(value));
		}

		/** Fails the future of the caller. */
		public void fail(Throwable cause) {
			submitCompletion(() -> this.future.completeExceptionally(cause));
		}

		/**
		 * Completes or fails the future of the caller with the outcome of a future on the
		 * event loop.
		 * @param value the result
		 * @param failure the cause of a failure, or {@code null}
		 */
		public void completeOrFail(T value, @Nullable Throwable failure) {
			if (failure != null) {
				fail(failure);
			}
			else {
				complete(value);
			}
		}

		private void submitCompletion(Runnable completion) {
			if (untrack(this.future)) {
				this.completionExecutor.execute(completion);
			}
		}

	}

	private record CallExecutors(NodeRuntime runtime, Executor completionExecutor) {
	}

	private final String notRunningMessage;

	/** Futures without a result. */
	private final Set<CompletableFuture<?>> pendingFutures = ConcurrentHashMap.newKeySet();

	private volatile @Nullable CallExecutors executors;

	private volatile boolean rejectingCalls;

	/**
	 * Creates an instance that rejects calls until it is opened.
	 * @param notRunningMessage message of the exception of calls while the member is not
	 * running
	 */
	public LoopCalls(String notRunningMessage) {
		this.notRunningMessage = notRunningMessage;
	}

	/**
	 * Starts accepting calls, for the first time or again after {@link #close()}.
	 * @param runtime the event loop
	 * @param completions completes the futures; a direct executor if the callers are
	 * parts of the protocol, which expect results on the event loop
	 */
	public void open(NodeRuntime runtime, Executor completions) {
		this.executors = new CallExecutors(runtime, completions);
		this.rejectingCalls = false;
	}

	/**
	 * Returns whether calls are accepted.
	 * @return {@code true} from {@link #open} to {@link #rejectNewCalls()} or
	 * {@link #close()}
	 */
	public boolean isOpen() {
		return this.executors != null && !this.rejectingCalls;
	}

	/**
	 * Starts work on the event loop.
	 * @param work runs on the event loop, and sets the result then or later; an exception
	 * that it throws becomes the result
	 * @param <T> type of the result
	 * @return completes off the event loop with the result; fails with an
	 * {@link IllegalStateException} if the member is not running, or is shut down before
	 * there is a result
	 */
	public <T extends @Nullable Object> CompletableFuture<T> call(Consumer<Result<T>> work) {
		CompletableFuture<T> future = new CompletableFuture<>();
		CallExecutors current = this.executors;
		if (current == null || !tryTrack(future)) {
			future.completeExceptionally(notRunningException());
			return future;
		}
		Result<T> result = new Result<>(future, current.completionExecutor());
		current.runtime().execute(() -> {
			try {
				work.accept(result);
			}
			catch (RuntimeException ex) {
				result.fail(ex);
			}
		});
		return future;
	}

	/**
	 * Passes the outcome of a future on the event loop to a caller.
	 * @param outcome completes on the event loop
	 * @param <T> type of the result
	 * @return completes in the same way, off the event loop; fails as the future of
	 * {@link #call} does if the member is shut down earlier
	 */
	public <T extends @Nullable Object> CompletableFuture<T> completeOffLoop(CompletableFuture<T> outcome) {
		CompletableFuture<T> future = new CompletableFuture<>();
		CallExecutors current = this.executors;
		if (current == null || !tryTrack(future)) {
			future.completeExceptionally(notRunningException());
			return future;
		}
		Result<T> result = new Result<>(future, current.completionExecutor());
		outcome.whenComplete(result::completeOrFail);
		return future;
	}

	/**
	 * Ensures that {@link #close()} also fails a future that other code completes.
	 * @param future fails at {@link #close()}, or immediately if the member is not
	 * running, unless it was completed or {@linkplain #untrack released} before
	 */
	public void failOnClose(CompletableFuture<?> future) {
		if (this.executors == null || !tryTrack(future)) {
			future.completeExceptionally(notRunningException());
		}
	}

	/**
	 * Releases a future that is about to be completed on an executor.
	 * @param future the future, earlier passed to {@link #failOnClose}
	 * @return whether it was still waiting for a result
	 */
	@SuppressWarnings("CollectionUndefinedEquality") // Futures compare by identity.
	public boolean untrack(CompletableFuture<?> future) {
		return this.pendingFutures.remove(future);
	}

	/**
	 * Runs work without a result on the event loop.
	 * @param work the work; dropped if the member is shut down before its turn
	 * @throws IllegalStateException if the member is not running
	 */
	public void run(Runnable work) {
		CallExecutors current = this.executors;
		// During shutdown, still accept work from the event loop itself, because the
		// protocol keeps handling packets until the loop has closed.
		if (current == null || (this.rejectingCalls && !current.runtime().inEventLoop())) {
			throw notRunningException();
		}
		current.runtime().execute(work);
	}

	public IllegalStateException notRunningException() {
		return new IllegalStateException(this.notRunningMessage);
	}

	/**
	 * Fails later calls, but not pending ones. Called before the event loop is closed.
	 */
	public void rejectNewCalls() {
		this.rejectingCalls = true;
	}

	/** Rejects later calls, and fails each pending one in a task of the executor. */
	public void close() {
		rejectNewCalls();
		CallExecutors current = this.executors;
		if (current != null) {
			this.pendingFutures
				.forEach((future) -> new Result<>(future, current.completionExecutor()).fail(notRunningException()));
		}
	}

	/** Registers a pending future; returns whether calls are accepted. */
	@SuppressWarnings("CollectionUndefinedEquality") // Futures compare by identity.
	private boolean tryTrack(CompletableFuture<?> future) {
		this.pendingFutures.add(future);
		future.whenComplete((value, failure) -> this.pendingFutures.remove(future));
		// Check the flag last, so that either this check sees a concurrent close() or
		// close() sees the future.
		return !this.rejectingCalls;
	}

}
