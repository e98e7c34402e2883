package io.membership.discovery.internal.registration;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.membership.ConfigException;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.LocalServices;
import io.membership.catalog.internal.DefaultLocalServices;
import io.membership.gossip.Memberlist;
import io.membership.internal.spi.Futures;
import io.membership.spring.internal.spi.LifecyclePhases;
import io.membership.spring.internal.spi.MembershipLifecycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/**
 * Registers the application as soon as its web server runs, whenever its port becomes
 * known: a child context may start the web server later, and an asynchronous multicaster
 * may report it later.
 * <p>
 * Deregisters the application first when its context closes. Once the other members know,
 * the web server accepts connections for the deregister delay: a caller may have chosen
 * this instance just before. The graceful shutdown that follows completes requests in
 * progress.
 */
public final class ServiceRegistrationLifecycle extends MembershipLifecycle implements
		ApplicationListener<ContextClosedEvent>, ApplicationContextAware, Ordered, ApplicationService.Listener {

	/**
	 * Limits the wait, because an unreachable catalog must not delay the shutdown
	 * indefinitely.
	 */
	private static final Duration DEREGISTRATION_TIMEOUT = Duration.ofSeconds(3);

	private static final Logger logger = LoggerFactory.getLogger(ServiceRegistrationLifecycle.class);

	private final ApplicationService service;

	private final ServiceRegistrar registrar;

	private final LocalServices localServices;

	private final Memberlist memberlist;

	/** Whether the application has been registered since it was last drained. */
	private volatile boolean drainRequired;

	private volatile boolean registered;

	private @Nullable ApplicationContext context;

	private @Nullable HealthGroupMonitor healthGroupMonitor;

	public ServiceRegistrationLifecycle(ApplicationService service, ServiceRegistrar registrar,
			LocalServices localServices, Memberlist memberlist) {
		super(LifecyclePhases.SERVICE_REGISTRATION);
		this.service = service;
		this.registrar = registrar;
		this.localServices = localServices;
		this.memberlist = memberlist;
		service.setListener(this);
	}

	@Override
	public void setApplicationContext(ApplicationContext applicationContext) {
		this.context = applicationContext;
	}

	/** Registers the application if its port is known; otherwise waits for the port. */
	@Override
	public void start() {
		// Reload the settings, because the member may have started under a new name.
		this.service.refresh();
		super.start();
		if (this.service.hasPort()) {
			registerApplication();
		}
		else {
			logger.debug("Not registered as a service yet: no web server runs and "
					+ "membership.services.registration.port is not set.");
		}
	}

	/**
	 * Registers the application if this lifecycle is running; otherwise, start() does.
	 */
	@Override
	public void onPortAvailable() {
		if (isRunning()) {
			registerApplication();
		}
	}

	/**
	 * Deregisters the application, because the child context of its web server closes.
	 * Blocks, because that context stops the server next.
	 */
	@Override
	public void onPortClosing() {
		deregisterAndDrain().join();
	}

	/** Deregisters the application as the first step of closing its context. */
	@Override
	@SuppressWarnings("ReferenceEquality")
	public void onApplicationEvent(ContextClosedEvent event) {
		if (event.getApplicationContext() == this.context) {
			deregisterApplication();
		}
	}

	@Override
	protected CompletableFuture<?> stopAsync() {
		return deregisterAndDrain();
	}

	/** Deregisters, and completes when callers have had time for their last calls. */
	private CompletableFuture<?> deregisterAndDrain() {
		deregisterApplication();
		if (!this.drainRequired) {
			return CompletableFuture.completedFuture(null);
		}
		this.drainRequired = false;
		Duration delay = this.service.settings().deregisterDelay();
		return (delay.isZero() || isAlone()) ? whenAcknowledgedOrTimedOut()
				: whenAcknowledgedOrTimedOut().thenCompose((nothing) -> completeAfter(delay));
	}

	private boolean isAlone() {
		String self = this.service.memberName();
		return this.memberlist.gossipMembers().stream().allMatch((member) -> member.name().equals(self));
	}

	private static CompletableFuture<?> completeAfter(Duration delay) {
		return Futures.withTimeout(new CompletableFuture<@Nullable Void>(), delay).exceptionally((timeout) -> null);
	}

	/** Completes when all members and catalogs have been notified, or after a limit. */
	private CompletableFuture<?> whenAcknowledgedOrTimedOut() {
		try {
			return Futures.withTimeout(whenChangesAcknowledged(), DEREGISTRATION_TIMEOUT).exceptionally((failure) -> {
				logger.warn(
						"Could not notify all members and catalogs in time that this application is out of service. limit={}",
						DEREGISTRATION_TIMEOUT);
				return null;
			});
		}
		catch (IllegalStateException ex) {
			// The member is no longer running; others detect that themselves.
			return CompletableFuture.completedFuture(null);
		}
	}

	private CompletableFuture<?> whenChangesAcknowledged() {
		// Wait for the sync first, because only a published deregistration can be
		// acknowledged.
		return this.localServices.whenInSync().thenCompose((nothing) -> this.localServices.whenSpread());
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	private synchronized void registerApplication() {
		if (this.registered || !isRunning()) {
			return;
		}
		checkSize();
		ApplicationContext serving = (this.service.webServerContext() != null) ? this.service.webServerContext()
				: this.context;
		HealthGroupMonitor created = (serving != null) ? HealthGroupMonitor.of(this.service, serving) : null;
		this.service.setHealthGroupMonitored(created != null);
		this.registrar.register(this.service);
		this.service.metadataOverrides().publishTo(this.localServices, this.service::registration);
		this.registered = true;
		this.healthGroupMonitor = created;
		if (created != null) {
			created.start();
		}
		this.drainRequired = true;
		// The application may have become ready during the registration.
		onHealthChanged();
		if (!UriHost.isValidServiceName(this.service.settings().name())) {
			logger.warn("Spring Cloud cannot call this application, because its name '{}' cannot be the host of a URL. "
					+ "Set spring.application.name or membership.services.registration.name to a name of letters, "
					+ "digits and hyphens.", this.service.settings().name());
		}
		logger.info("Registered as a service. name={} id={} port={}", this.service.settings().name(), this.service.id(),
				this.service.port());
	}

	/** Fails the startup, because the registration is asynchronous and could only log. */
	private void checkSize() {
		try {
			if (this.localServices instanceof DefaultLocalServices services) {
				services.checkSize(this.service.registration().service());
			}
		}
		catch (IllegalArgumentException ex) {
			throw new ConfigException("services.registration", "the application is too large to be registered.",
					String.valueOf(ex.getMessage()));
		}
	}

	private synchronized void deregisterApplication() {
		if (!this.registered) {
			return;
		}
		this.registered = false;
		if (this.healthGroupMonitor != null) {
			this.healthGroupMonitor.close();
		}
		try {
			this.registrar.deregister(this.service);
			logger.info("Deregistered as a service. name={} id={}", this.service.settings().name(), this.service.id());
		}
		catch (RuntimeException ex) {
			logger.warn("Could not deregister: callers may use this application until its member has left. "
					+ "name={} cause={}", this.service.settings().name(), ex.toString());
		}
	}

	@Override
	public synchronized void onHealthChanged() {
		if (!this.registered) {
			return;
		}
		if (this.healthGroupMonitor != null) {
			this.healthGroupMonitor.onAvailabilityChanged();
		}
		String reason = this.service.criticalReason();
		CompletableFuture<?> set = (reason != null)
				? this.localServices.setHealth(this.service.id(), HealthStatus.CRITICAL, reason)
				: this.localServices.setHealth(this.service.id(), this.service.health());
		set.whenComplete((nothing, failure) -> {
			if (failure != null) {
				logger.warn("Could not publish the changed readiness of the application. cause={}", failure.toString());
			}
		});
	}

}
