package io.membership.internal.spi;

import java.time.Instant;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The environment of one member of a cluster: a single-threaded event loop with a
 * monotonic clock and timers, a source of randomness, and an executor for work that may
 * block.
 * <p>
 * All protocol state of a member is owned by its event loop. {@link #execute} and
 * {@link #schedule} may be called from any thread; the other methods that act on the loop
 * document their threading.
 */
public interface NodeRuntime {

	/** The number of items in a {@linkplain #forEachInSlices slice}. */
	int SLICE_SIZE = 128;

	/**
	 * Returns the monotonic time. Not related to the wall clock; only differences are
	 * meaningful.
	 * @return nanoseconds since an arbitrary origin
	 */
	long nanoTime();

	/**
	 * Returns the wall-clock time, for timestamps and for values that must increase
	 * across restarts, such as run IDs and catalog epochs. It can jump, so measure
	 * durations with {@link #nanoTime()}.
	 * @return the current wall-clock time
	 */
	Instant wallClock();

	/**
	 * Returns the source of all randomness of the protocol. For use on the event loop
	 * only; in a simulation it is seeded.
	 * @return the random generator of this member
	 */
	RandomGenerator random();

	/**
	 * Returns whether the caller runs on the event loop of this member.
	 * @return {@code true} on the event loop
	 */
	boolean inEventLoop();

	/**
	 * Runs a task on the event loop, after all tasks queued before it. Never runs it in
	 * the calling frame, even when called on the event loop. After the transport has been
	 * closed, the task is silently dropped.
	 */
	void execute(Runnable task);

	/**
	 * Runs a task on the event loop after a delay. Packets that wait in the socket when
	 * the delay is over are handled before the task. After the transport has been closed,
	 * the task is silently dropped.
	 * @param delayNanos the delay in nanoseconds; zero or negative means as soon as
	 * possible
	 * @param task the task
	 * @return a handle for canceling the task
	 */
	Cancellable schedule(long delayNanos, Runnable task);

	/**
	 * Does work that grows with the cluster in slices, between which the event loop
	 * handles packets and timers. For use on the event loop only.
	 * @param <T> the type of the items
	 * @param items the items; the first slice is processed before this method returns
	 * @param action processes one item
	 * @param done called after the last item
	 */
	default <T> void forEachInSlices(Iterator<T> items, Consumer<T> action, Runnable done) {
		for (int i = 0; i < SLICE_SIZE && items.hasNext(); i++) {
			action.accept(items.next());
		}
		if (items.hasNext()) {
			schedule(1, () -> forEachInSlices(items, action, done));
		}
		else {
			done.run();
		}
	}

	/**
	 * Returns how long the event loop has been prevented from running, in many short
	 * pauses or few long ones: by the garbage collector, by the CPU limit of a container,
	 * by other processes. For use on the event loop only. Differences are meaningful.
	 * @return nanoseconds; always 0 if the environment cannot measure it
	 */
	default long pausedNanos() {
		return 0;
	}

	/**
	 * Returns the executor for user code, name resolution and all other work that may
	 * block. Tasks run concurrently and in any order, also after the transport has been
	 * closed; in a simulation they run one by one in virtual time. It never rejects a
	 * task.
	 * @return the executor for blocking work
	 */
	Executor blockingExecutor();

	/**
	 * Returns a stage that completes if the member cannot continue: a task, timer,
	 * callback or blocking task has thrown an exception, its event loop has died, or an
	 * error has closed one of its sockets. The transport then closes itself.
	 * @return completes with the cause, on any thread; by default never
	 */
	default CompletionStage<Throwable> failure() {
		return new CompletableFuture<>();
	}

	/**
	 * Stops the member with a {@link #failure()}, because its state can no longer be
	 * trusted. Any thread.
	 */
	default void fail(Throwable cause) {
		throw new IllegalStateException(cause);
	}

	/**
	 * Blocks until the event loop has run the tasks queued so far. In virtual time, which
	 * passes only between calls, it returns immediately.
	 */
	default void awaitQueuedTasks() {
	}

}
