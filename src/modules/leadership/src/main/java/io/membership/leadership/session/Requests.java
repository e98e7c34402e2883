package io.membership.leadership.session;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Runs lock requests on separate threads. A caller can therefore stop waiting at its
 * deadline, and its interrupts never reach the connection, which they would reset.
 * Thread-safe; idle threads end after a second.
 */
final class Requests {

	/** Also limits the load that abandoned requests put on the voters. */
	private static final int THREADS = 8;

	private static final int PATIENCE_SECONDS = 5;

	private final ThreadPoolExecutor executor = new ThreadPoolExecutor(THREADS, THREADS, 1, TimeUnit.SECONDS,
			new LinkedBlockingQueue<>(), (task) -> {
				Thread thread = new Thread(task, "membership-lock-request");
				thread.setDaemon(true);
				return thread;
			});

	Requests() {
		this.executor.allowCoreThreadTimeOut(true);
	}

	/**
	 * Runs a request and waits for its result.
	 * @param request the request
	 * @param timeout how long to wait
	 * @param unwanted receives a lock that is granted after the caller stopped waiting
	 * @return the lock, if it was granted
	 * @throws IOException if the request fails or times out, or if the thread is
	 * interrupted, which it then remains
	 */
	Optional<HeldLock> await(Request request, Duration timeout, Consumer<HeldLock> unwanted) throws IOException {
		CompletableFuture<Optional<HeldLock>> result = new CompletableFuture<>();
		Runnable task = () -> {
			try {
				result.complete(request.send());
			}
			catch (IOException | RuntimeException | Error ex) {
				result.completeExceptionally(ex);
			}
		};
		this.executor.execute(task);
		try {
			return result.get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
		}
		catch (ExecutionException ex) {
			throw (ex.getCause() instanceof IOException cause) ? cause : new IOException(ex.getCause());
		}
		catch (TimeoutException ex) {
			cancel(task, result, unwanted);
			throw new IOException("No voter answered within " + timeout.toMillis() + " ms", ex);
		}
		catch (InterruptedException ex) {
			cancel(task, result, unwanted);
			Thread.currentThread().interrupt();
			throw new InterruptedIOException("Interrupted while waiting for the voters");
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void cancel(Runnable task, CompletableFuture<Optional<HeldLock>> result, Consumer<HeldLock> unwanted) {
		this.executor.remove(task);
		result.thenAcceptAsync((lock) -> lock.ifPresent(unwanted), this.executor);
	}

	/**
	 * Runs a task and waits for it, even if the thread is interrupted. After five
	 * seconds, the task continues without its caller.
	 */
	void run(Runnable task) {
		CompletableFuture<Boolean> done = CompletableFuture.supplyAsync(() -> {
			task.run();
			return true;
		}, this.executor);
		done.copy().completeOnTimeout(false, PATIENCE_SECONDS, TimeUnit.SECONDS).join();
	}

	/** Asks the voters for a lock. */
	@FunctionalInterface
	interface Request {

		Optional<HeldLock> send() throws IOException;

	}

}
