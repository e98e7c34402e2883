package io.membership.discovery.internal.cloud;

import java.time.Duration;

import io.membership.catalog.CatalogInstance;
import io.membership.catalog.ServiceDefinition;
import io.membership.discovery.ServiceEvent;
import io.membership.discovery.ServiceRegisteredEvent;
import io.membership.discovery.ServiceUpdatedEvent;
import io.membership.discovery.internal.registration.UriHost;
import io.membership.internal.spi.RateLimit;
import io.membership.internal.spi.SafeText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.context.ApplicationListener;

/**
 * Logs the instances that the discovery client hides from Spring Cloud, because their
 * name, host or port cannot be part of a URI.
 */
public final class UnusableInstances implements ApplicationListener<ServiceEvent>, AopInfrastructureBean {

	private static final Logger logger = LoggerFactory.getLogger(UnusableInstances.class);

	private final RateLimit warningRateLimit = new RateLimit(Duration.ofSeconds(30));

	@Override
	public void onApplicationEvent(ServiceEvent event) {
		if (!(event instanceof ServiceRegisteredEvent || event instanceof ServiceUpdatedEvent)) {
			return;
		}
		CatalogInstance instance = event.getInstance();
		ServiceDefinition service = instance.service();
		if (!UriHost.isValidServiceName(service.name())) {
			logUnusableInstance(instance, "name");
		}
		else if (UriHost.of(service.address()).isEmpty()) {
			logUnusableInstance(instance, "address");
		}
		else if (service.port() == 0) {
			logUnusableInstance(instance, "port");
		}
	}

	private synchronized void logUnusableInstance(CatalogInstance instance, String part) {
		if (this.warningRateLimit.tryAcquire(System.nanoTime())) {
			ServiceDefinition service = instance.service();
			logger.warn(
					"An instance is hidden from Spring Cloud, because its {} cannot be part of a URI. "
							+ "member={} name={} address={} port={}",
					part, SafeText.of(instance.member()), SafeText.of(service.name()), SafeText.of(service.address()),
					service.port());
		}
	}

}
