package io.membership.discovery.internal.registration;

import java.util.concurrent.CompletableFuture;

import io.membership.catalog.LocalServices;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Registers the application as a service of this member. */
public final class LocalServiceRegistrar implements ServiceRegistrar {

	private static final Logger logger = LoggerFactory.getLogger(LocalServiceRegistrar.class);

	private final LocalServices services;

	public LocalServiceRegistrar(LocalServices services) {
		this.services = services;
	}

	@Override
	public void register(ApplicationService service) {
		logOnFailure("register", service, this.services.register(service.registration()));
	}

	@Override
	public void deregister(ApplicationService service) {
		logOnFailure("deregister", service, this.services.deregister(service.id()));
	}

	private static void logOnFailure(String what, ApplicationService service,
			CompletableFuture<@Nullable Void> result) {
		result.whenComplete((nothing, failure) -> {
			if (failure != null) {
				logger.warn("Could not {} the application. name={} cause={}", what, service.settings().name(),
						failure.toString());
			}
		});
	}

}
