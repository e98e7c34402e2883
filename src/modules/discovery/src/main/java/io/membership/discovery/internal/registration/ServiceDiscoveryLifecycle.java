package io.membership.discovery.internal.registration;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.discovery.internal.event.ServiceEventPublisher;
import io.membership.internal.spi.Futures;
import io.membership.spring.internal.spi.LifecyclePhases;
import io.membership.spring.internal.spi.MembershipLifecycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts service discovery right after the member. That opens the catalog's channel,
 * whose state the startup then waits for. Closes it right before the member, after the
 * web server has stopped.
 */
public final class ServiceDiscoveryLifecycle extends MembershipLifecycle {

	private static final Duration LAST_SYNC_TIMEOUT = Duration.ofSeconds(2);

	private static final Logger logger = LoggerFactory.getLogger(ServiceDiscoveryLifecycle.class);

	private final ServiceDiscovery discovery;

	private final ServiceEventPublisher eventPublisher;

	/** The subscription survives a restart. */
	private boolean subscribed;

	public ServiceDiscoveryLifecycle(ServiceDiscovery discovery, ServiceEventPublisher eventPublisher) {
		super(LifecyclePhases.MODULES);
		this.discovery = discovery;
		this.eventPublisher = eventPublisher;
	}

	@Override
	public void start() {
		if (isRunning()) {
			return;
		}
		this.discovery.start();
		super.start();
		if (!this.subscribed) {
			this.subscribed = true;
			this.eventPublisher.subscribe(this.discovery.catalog());
		}
	}

	@Override
	protected CompletableFuture<?> stopAsync() {
		return whenBackendsAreInSync().whenComplete((nothing, failure) -> {
			this.discovery.close();
			this.eventPublisher.onDiscoveryStopped();
		});
	}

	/** Closing aborts the calls in flight, which may deregister services. */
	private CompletableFuture<?> whenBackendsAreInSync() {
		if (this.discovery.config().backends().isEmpty()) {
			return CompletableFuture.completedFuture(null);
		}
		return Futures.withTimeout(this.discovery.local().whenInSync(), LAST_SYNC_TIMEOUT).exceptionally((failure) -> {
			if (Futures.unwrapCompletionException(failure) instanceof TimeoutException) {
				logger.warn("Could not send the last changes of this member's services to all catalogs. limit={}",
						LAST_SYNC_TIMEOUT);
			}
			return null;
		});
	}

}
