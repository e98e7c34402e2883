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
	private static final int[] WEIGHT_PERCENTAGES = { 10, 30, 50, 70, 90 };

	private final AtomicBoolean awaitingStart = new AtomicBoolean();

	private final Duration stepDuration;

	private final MetadataOverrides metadata;

	private final BiConsumer<Duration, Runnable> scheduler;

	SlowStart(Duration duration, MetadataOverrides metadata) {
		this(duration, metadata, (delay, task) -> Futures.withTimeout(new CompletableFuture<Boolean>(), delay)
			.whenComplete((never, timeout) -> task.run()));
	}

	SlowStart(Duration duration, MetadataOverrides metadata, BiConsumer<Duration, Runnable> scheduler) {
		this.stepDuration = duration.dividedBy(WEIGHT_PERCENTAGES.length);
		this.metadata = metadata;
		this.scheduler = scheduler;
		if (!duration.isZero()) {
			this.awaitingStart.set(true);
			publishWeightStep(0);
		}
	}

	/** Starts raising the weight; only the first call has an effect. */
	void begin() {
		if (this.awaitingStart.getAndSet(false)) {
			scheduleStep(1);
		}
	}

	private void scheduleStep(int index) {
		this.scheduler.accept(this.stepDuration, () -> {
			publishWeightStep(index);
			if (index < WEIGHT_PERCENTAGES.length) {
				scheduleStep(index + 1);
			}
		});
	}

	private void publishWeightStep(int index) {
		this.metadata.set(ApplicationService.SLOW_START_KEY,
				(index < WEIGHT_PERCENTAGES.length) ? Integer.toString(WEIGHT_PERCENTAGES[index]) : null);
	}

}
