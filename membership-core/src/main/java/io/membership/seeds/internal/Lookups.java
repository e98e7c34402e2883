package io.membership.seeds.internal;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Waits for concurrent lookups, so that a slow one barely delays the others. */
public final class Lookups {

	private static final Duration GRACE_AFTER_FIRST_RESULT = Duration.ofSeconds(1);

	private Lookups() {
	}

	/**
	 * Waits until all lookups are complete, or for a second after the first has found an
	 * address.
	 * @param limit how long to wait for the first address
	 */
	public static void await(List<CompletableFuture<List<String>>> lookups, Duration limit)
			throws InterruptedException {
		CountDownLatch all = new CountDownLatch(lookups.size());
		CountDownLatch first = new CountDownLatch(Math.min(1, lookups.size()));
		lookups.forEach((lookup) -> lookup.whenComplete((addresses, failure) -> {
			all.countDown();
			if (all.getCount() == 0 || (addresses != null && !addresses.isEmpty())) {
				first.countDown();
			}
		}));
		if (first.await(limit.toNanos(), TimeUnit.NANOSECONDS)) {
			all.await(GRACE_AFTER_FIRST_RESULT.toNanos(), TimeUnit.NANOSECONDS);
		}
	}

}
