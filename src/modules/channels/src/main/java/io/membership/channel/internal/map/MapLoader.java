package io.membership.channel.internal.map;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the loader of a map if no member has. A member without one leaves the map
 * unloaded, so that the loader of another application or version still runs. Thread-safe.
 */
final class MapLoader {

	private static final Logger logger = LoggerFactory.getLogger(MapLoader.class);

	private final AtomicReference<@Nullable Runnable> task = new AtomicReference<>();

	private final AtomicReference<@Nullable CompletableFuture<Void>> attempt = new AtomicReference<>();

	private final String name;

	/** Whether the map has been fetched, and no member has loaded it. */
	private final BooleanSupplier needed;

	MapLoader(String name, BooleanSupplier needed) {
		this.name = name;
		this.needed = needed;
	}

	boolean isPresent() {
		return this.task.get() != null;
	}

	/** Sets the loader unless there is one, and optionally runs it on this thread. */
	void offer(Runnable loader, boolean runNow) {
		if (runNow && !isPresent() && this.needed.getAsBoolean()) {
			loader.run();
		}
		this.task.compareAndSet(null, loader);
	}

	/** Starts the loader if it is needed and has not been tried. */
	CompletableFuture<Void> start(Executor executor) {
		Runnable loader = this.task.get();
		// A loader that has begun is awaited, even if another member's has finished.
		if (loader == null || (this.attempt.get() == null && !this.needed.getAsBoolean())) {
			return CompletableFuture.completedFuture(null);
		}
		CompletableFuture<Void> result = new CompletableFuture<>();
		CompletableFuture<Void> earlier = this.attempt.compareAndExchange(null, result);
		if (earlier != null) {
			return earlier;
		}
		executor.execute(() -> {
			try {
				loader.run();
				result.complete(null);
			}
			catch (Throwable ex) {
				logger.error("The loader of map {} has failed", this.name, SafeText.printable(ex));
				result.completeExceptionally(
						new IllegalStateException("The loader of map '" + this.name + "' has failed", ex));
			}
		});
		return result;
	}

	/** Lets a loader that has failed run again. */
	void reset() {
		this.attempt.updateAndGet((last) -> (last != null && last.isDone()) ? null : last);
	}

}
