package io.membership.discovery.internal.cloud;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import io.membership.discovery.cloud.MembershipRegistration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClient;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** The discovery clients and registrations of the application, except the catalog's. */
public final class OtherRegistries {

	private static final Logger logger = LoggerFactory.getLogger(OtherRegistries.class);

	private static final String EUREKA_INFO_MANAGER_CLASS = "com.netflix.appinfo.ApplicationInfoManager";

	private final ApplicationContext context;

	private final Map<String, String> metadataSentToEureka = new ConcurrentHashMap<>();

	private final AtomicLong publishFailureCount = new AtomicLong();

	private volatile boolean contextRefreshed;

	/** Does not look up any beans yet. */
	public OtherRegistries(ApplicationContext context) {
		this.context = context;
	}

	/** Notes that the web server, if there is one, has its port. */
	public void onContextRefreshed() {
		this.contextRefreshed = true;
	}

	/**
	 * Returns whether the other registries may be used yet. Eureka's client registers the
	 * application on first use, so it would publish the wrong port if a random port has
	 * not been assigned by then.
	 */
	boolean isServerPortKnown() {
		return this.contextRefreshed || !"0".equals(this.context.getEnvironment().getProperty("server.port"))
				|| !ClassUtils.isPresent(EUREKA_INFO_MANAGER_CLASS, this.context.getClassLoader());
	}

	/** Returns {@code false} if the catalog is the only registry. */
	public boolean hasClient() {
		return !discoveryClients().isEmpty();
	}

	List<DiscoveryClient> discoveryClients() {
		return this.context.getBeanProvider(DiscoveryClient.class)
			.orderedStream()
			.filter((client) -> !(client instanceof MembershipDiscoveryClient
					|| client instanceof CompositeDiscoveryClient))
			// Spring Cloud always defines a SimpleDiscoveryClient, so it counts as a
			// registry only if it lists services.
			.filter((client) -> !(client instanceof SimpleDiscoveryClient && client.getServices().isEmpty()))
			.toList();
	}

	/**
	 * If the services include this application, adds the names under which the registries
	 * list it. Consul registers {@code order_service} as {@code order-service}, and
	 * Eureka finds instances by their virtual host names.
	 */
	Set<String> withRegisteredNames(List<String> services) {
		Set<String> names = new LinkedHashSet<>(services);
		Environment environment = this.context.getEnvironment();
		if (names.contains(environment.getProperty("spring.application.name", "application"))) {
			for (Registration registration : this.context.getBeanProvider(Registration.class)) {
				if (!(registration instanceof MembershipRegistration) && registration.getServiceId() != null) {
					names.add(registration.getServiceId());
				}
			}
			Binder.get(environment)
				.bind("eureka.instance.virtual-host-name", Bindable.listOf(String.class))
				.ifBound(names::addAll);
		}
		return names;
	}

	/** Adds an entry to the metadata of the registrations, without network access. */
	void publishMetadata(String key, String value) {
		try {
			for (Registration registration : this.context.getBeanProvider(Registration.class)) {
				Map<String, String> metadata = (registration instanceof MembershipRegistration) ? null
						: registration.getMetadata();
				if (metadata != null && !value.equals(metadata.get(key))) {
					metadata.put(key, value);
					this.metadataSentToEureka.remove(key);
				}
			}
			if (isServerPortKnown() && !Objects.equals(this.metadataSentToEureka.put(key, value), value)) {
				updateEurekaMetadata(key, value);
			}
		}
		catch (ReflectiveOperationException | RuntimeException ex) {
			if (this.publishFailureCount.getAndIncrement() == 0) {
				logger.warn("Cannot add {} to the metadata of this instance in another registry. "
						+ "Other members will assume that its gossip port is the same as theirs", key, ex);
			}
		}
	}

	/**
	 * Passes an entry directly to Eureka, which copies the registration's metadata before
	 * the member starts and would miss later changes.
	 */
	private void updateEurekaMetadata(String key, String value) throws ReflectiveOperationException {
		if (ClassUtils.isPresent(EUREKA_INFO_MANAGER_CLASS, this.context.getClassLoader())) {
			Class<?> type = ClassUtils.forName(EUREKA_INFO_MANAGER_CLASS, this.context.getClassLoader());
			Object manager = this.context.getBeanProvider(type).getIfAvailable();
			if (manager != null) {
				type.getMethod("registerAppMetadata", Map.class).invoke(manager, Map.of(key, value));
			}
		}
	}

	long publishFailureCount() {
		return this.publishFailureCount.get();
	}

}
