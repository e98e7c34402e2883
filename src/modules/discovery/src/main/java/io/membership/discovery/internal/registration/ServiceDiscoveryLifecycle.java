package io.membership.discovery.internal.registration;

import java.util.concurrent.CompletableFuture;

import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.discovery.internal.event.ServiceEventPublisher;
import io.membership.spring.internal.spi.LifecyclePhases;
import io.membership.spring.internal.spi.MembershipLifecycle;

/**
 * Starts service discovery right after the member. That opens the catalog's channel,
 * whose state the startup then waits for. Closes it right before the member, after the
 * web server has stopped.
 */
public final class ServiceDiscoveryLifecycle extends MembershipLifecycle {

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
		this.discovery.close();
		this.eventPublisher.onDiscoveryStopped();
		return CompletableFuture.completedFuture(null);
	}

}
