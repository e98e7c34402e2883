package io.membership.discovery.internal.actuate;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.membership.Subscription;
import io.membership.catalog.ServiceCatalog;
import io.membership.spring.internal.actuate.BadRequestException;
import org.jspecify.annotations.Nullable;

/**
 * Implements long polling of the catalog, like Consul's blocking queries. Each waiting
 * request holds a request thread, so their number is limited.
 */
final class BlockingReads {

	private static final Duration DEFAULT_WAIT = Duration.ofSeconds(30);

	private static final Duration MAX_WAIT = Duration.ofSeconds(60);

	private static final int MAX_WAITING_REQUESTS = 16;

	private final Semaphore waitPermits = new Semaphore(MAX_WAITING_REQUESTS);

	private final Set<CountDownLatch> waitingRequests = ConcurrentHashMap.newKeySet();

	private volatile boolean closed;

	/**
	 * Waits for a change.
	 * @param catalog the catalog
	 * @param current returns the current index of what the request reads
	 * @param index the index that the client knows
	 * @param wait how long to wait; {@code null} for the default
	 * @return {@code false} if too many requests are already waiting
	 * @throws BadRequestException if the time is invalid
	 */
	boolean tryAwaitChange(ServiceCatalog catalog, LongSupplier current, long index, @Nullable Duration wait) {
		Duration limit = (wait != null) ? wait : DEFAULT_WAIT;
		if (limit.isNegative() || limit.compareTo(MAX_WAIT) > 0) {
			throw new BadRequestException("wait must be 0s to " + MAX_WAIT.toSeconds() + "s.", List.of());
		}
		if (current.getAsLong() != index) {
			return true;
		}
		if (!this.waitPermits.tryAcquire()) {
			return false;
		}
		try {
			awaitChange(catalog, current, index, limit);
		}
		finally {
			this.waitPermits.release();
		}
		return true;
	}

	private void awaitChange(ServiceCatalog catalog, LongSupplier current, long index, Duration limit) {
		CountDownLatch changed = new CountDownLatch(1);
		Subscription subscription = catalog.subscribe((event) -> {
			if (current.getAsLong() != index) {
				changed.countDown();
			}
		});
		this.waitingRequests.add(changed);
		try {
			if (!this.closed && current.getAsLong() == index) {
				changed.await(limit.toMillis(), TimeUnit.MILLISECONDS);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		finally {
			subscription.close();
			this.waitingRequests.remove(changed);
		}
	}

	/**
	 * Releases all waiting requests, so that they do not delay the web server's shutdown.
	 */
	void close() {
		this.closed = true;
		this.waitingRequests.forEach(CountDownLatch::countDown);
	}

}
