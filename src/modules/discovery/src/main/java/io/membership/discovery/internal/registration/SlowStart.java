package io.membership.discovery.internal.registration;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;

import io.membership.internal.runtime.Futures;

/**
 * Raises the weight of a new instance in steps, so that a cold JVM is not flooded. The
 * instance publishes each step as metadata, so callers need no setting and no clock.
 */
final class SlowStart {

	/** Few, because each step is sent to all members. */
	private static final int[] PERCENTAGES = { 10, 30, 50, 70, 90 };

	private final AtomicBoolean pending = new AtomicBoolean();

	private final Duration step;

	private final MetadataOverrides metadata;

	private final BiConsumer<Duration, Runnable> scheduler;

	SlowStart(Duration duration, MetadataOverrides metadata) {
		this(duration, metadata, (delay, task) -> Futures.within(new CompletableFuture<Boolean>(), delay)
			.whenComplete((never, timeout) -> task.run()));
	}

	SlowStart(Duration duration, MetadataOverrides metadata, BiConsumer<Duration, Runnable> scheduler) {
		this.step = duration.dividedBy(PERCENTAGES.length);
		this.metadata = metadata;
		this.scheduler = scheduler;
		if (!duration.isZero()) {
			this.pending.set(true);
			publish(0);
		}
	}

	/** Starts raising the weight; only the first call has an effect. */
	void begin() {
		if (this.pending.getAndSet(false)) {
			schedule(1);
		}
	}

	private void schedule(int index) {
		this.scheduler.accept(this.step, () -> {
			publish(index);
			if (index < PERCENTAGES.length) {
				schedule(index + 1);
			}
		});
	}

	private void publish(int index) {
		this.metadata.set(ApplicationService.SLOW_START,
				(index < PERCENTAGES.length) ? Integer.toString(PERCENTAGES[index]) : null);
	}

}
