package io.membership.discovery.internal.registration;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.discovery.internal.event.ServiceEventPublisher;
import io.membership.spring.internal.LocalNode;
import io.membership.spring.internal.lifecycle.LifecyclePhases;
import io.membership.spring.internal.lifecycle.MembershipJoinException;
import io.membership.spring.internal.lifecycle.MembershipLifecycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts service discovery right after the member and waits for the catalog, so that the
 * first request and the application's runners find other services. Closes it right before
 * the member, after the web server has stopped.
 */
public final class ServiceDiscoveryLifecycle extends MembershipLifecycle {

	private static final Duration DEFAULT_CATALOG_TIMEOUT = Duration.ofSeconds(10);

	private static final Logger logger = LoggerFactory.getLogger(ServiceDiscoveryLifecycle.class);

	private final ServiceDiscovery discovery;

	private final ServiceEventPublisher eventPublisher;

	private final LocalNode node;

	private final @Nullable Duration catalogTimeout;

	/** The subscription survives a restart. */
	private boolean subscribed;

	private volatile boolean running;

	/** A {@code null} timeout selects the default, and zero disables the wait. */
	public ServiceDiscoveryLifecycle(ServiceDiscovery discovery, ServiceEventPublisher eventPublisher, LocalNode node,
			@Nullable Duration catalogTimeout) {
		super(LifecyclePhases.MODULES);
		this.discovery = discovery;
		this.eventPublisher = eventPublisher;
		this.node = node;
		this.catalogTimeout = catalogTimeout;
	}

	@Override
	public void start() {
		if (this.running) {
			return;
		}
		this.discovery.start();
		this.running = true;
		if (!this.subscribed) {
			this.subscribed = true;
			this.eventPublisher.subscribe(this.discovery.catalog());
		}
		Duration limit = (this.catalogTimeout != null) ? this.catalogTimeout : DEFAULT_CATALOG_TIMEOUT;
		if (!limit.isZero()) {
			awaitCatalog(limit);
		}
	}

	/**
	 * Waits for the catalog. The future enforces the limit, because Spring's shutdown
	 * hook interrupts the startup thread only if it waits without a timeout.
	 */
	private void awaitCatalog(Duration limit) {
		try {
			// Do not wait if the member is alone, because it has already waited for its
			// seeds in the previous phase.
			boolean alone = this.node.memberCounts().present() <= 1;
			if ((alone || !this.discovery.catchUp(limit).get()) && !this.node.memberlist().config().seeds().isEmpty()) {
				logger.info("Starting without the services of other members, because {}",
						alone ? "no other member was reached through the seeds" : "none of them has a catalog yet");
			}
		}
		catch (ExecutionException ex) {
			logger.warn(
					"Starting without the services of other members, because their catalog has not arrived. "
							+ "Raise membership.wait-for-join to wait longer. limit={} cause={}",
					limit, String.valueOf(ex.getCause()));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw MembershipJoinException.interrupted();
		}
	}

	@Override
	protected CompletableFuture<?> stopAsync() {
		this.running = false;
		this.discovery.close();
		this.eventPublisher.onDiscoveryStopped();
		return CompletableFuture.completedFuture(null);
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

}
