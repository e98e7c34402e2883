package io.membership.discovery.internal.cloud;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import io.membership.catalog.CatalogInstance;
import io.membership.catalog.CatalogService;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.ServiceCatalog;
import io.membership.discovery.internal.registration.InstanceSelection;
import io.membership.discovery.internal.registration.UriHost;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.util.Assert;

/**
 * Finds the instances of services in the catalog of this member. Lookups are in-memory
 * and cannot fail. The list of a service is built once for each change of that service.
 */
public final class MembershipDiscoveryClient implements DiscoveryClient, AopInfrastructureBean {

	private static final int MIN_PURGE_THRESHOLD = 64;

	private static final Pattern SEPARATORS = Pattern.compile("[-_.]");

	private static final Logger logger = LoggerFactory.getLogger(MembershipDiscoveryClient.class);

	private final Map<String, Snapshot> snapshots = new ConcurrentHashMap<>();

	private final Map<String, String> selectorsByService = new HashMap<>();

	private final ServiceCatalog catalog;

	private final int order;

	/** Number of snapshots above which the outdated ones are removed. */
	private volatile int snapshotPurgeThreshold = MIN_PURGE_THRESHOLD;

	/**
	 * Creates a client that finds the instances that match the selectors.
	 * @param catalog the catalog of this member
	 * @param order its place among several discovery clients
	 * @param selectorsByService the tags and metadata that instances must have, by the
	 * name of the service, or {@code default}
	 */
	public MembershipDiscoveryClient(ServiceCatalog catalog, int order, Map<String, String> selectorsByService) {
		selectorsByService.forEach(InstanceSelector::validate);
		selectorsByService.forEach((service, text) -> this.selectorsByService.putIfAbsent(normalize(service), text));
		this.selectorsByService.putAll(selectorsByService);
		// Log how each selector is understood. In YAML, "env: staging" looks like a
		// filter, but is the selector "staging" for a service named "env".
		selectorsByService
			.forEach((service, text) -> logger.info("membership.services.selector.{}: calls to {} use {}", service,
					service.equals("default") ? "services without their own selector" : "the service '" + service + "'",
					text.isBlank() ? "any instance" : "only instances that match '" + text + "'"));
		this.catalog = catalog;
		this.order = order;
	}

	@Override
	public String description() {
		return "Catalog of the cluster";
	}

	/**
	 * Returns the instances to call, see {@link InstanceSelection}.
	 * @throws IllegalArgumentException if there is no name
	 */
	@Override
	public List<ServiceInstance> getInstances(@Nullable String serviceId) {
		Assert.notNull(serviceId, "'serviceId' must not be null: it is the name of a service");
		return snapshotOf(this.catalog.service(serviceId)).instances();
	}

	/** Returns the current state of a service; the same object until it changes. */
	CatalogService stateOf(String name) {
		CatalogService service = this.catalog.service(name);
		// Fall back to lowercase, because callers that also use Eureka may write the name
		// in uppercase.
		return service.instances().isEmpty() ? this.catalog.service(name.toLowerCase(Locale.ROOT)) : service;
	}

	/**
	 * Returns a filter for instances from any source. One from another registry must
	 * match the selector, and must not be an instance that the catalog excludes.
	 */
	Predicate<ServiceInstance> restrictionsOf(String name) {
		InstanceSelector selector = new InstanceSelector(selectorOf(name));
		Set<String> excluded = snapshotOf(stateOf(name)).excludedAddresses();
		return (instance) -> instance instanceof MembershipServiceInstance
				|| (selector.test(instance) && !isAtAnyOf(excluded, instance));
	}

	/**
	 * Returns whether another registry's instance has one of the addresses. Eureka lists
	 * host names by default, so this also tries the IP address that the instance has
	 * published for gossip.
	 */
	private static boolean isAtAnyOf(Set<String> addresses, ServiceInstance instance) {
		Map<String, String> metadata = Objects.requireNonNullElse(instance.getMetadata(), Map.of());
		String member = metadata.getOrDefault(DiscoveryClientSeeds.ADDRESS_METADATA_KEY, "");
		return addresses.contains(instance.getHost() + ":" + instance.getPort())
				|| addresses.contains(member.substring(0, member.lastIndexOf(':') + 1) + instance.getPort());
	}

	private String selectorOf(String service) {
		return this.selectorsByService.getOrDefault(service, this.selectorsByService.getOrDefault(normalize(service),
				this.selectorsByService.getOrDefault("default", "")));
	}

	/**
	 * Normalizes a service name, because a selector that is set by an environment
	 * variable preserves neither the case nor the separators of the name.
	 */
	private static String normalize(String service) {
		return SEPARATORS.matcher(service).replaceAll("").toLowerCase(Locale.ROOT);
	}

	private Snapshot snapshotOf(CatalogService service) {
		Snapshot snapshot = this.snapshots.get(service.name());
		if (snapshot != null && snapshot.isBuiltFrom(service)) {
			return snapshot;
		}
		if (service.instances().isEmpty()) {
			this.snapshots.remove(service.name());
			return new Snapshot(service, new IdentityHashMap<>(0), List.of(), Set.of());
		}
		if (this.snapshots.size() > this.snapshotPurgeThreshold) {
			this.snapshots.entrySet()
				.removeIf((entry) -> !entry.getValue().isBuiltFrom(this.catalog.service(entry.getKey())));
			this.snapshotPurgeThreshold = Math.max(MIN_PURGE_THRESHOLD, 2 * this.snapshots.size());
		}
		return this.snapshots.compute(service.name(),
				(key, last) -> (last != null && last.isBuiltFrom(service)) ? last : buildSnapshot(service, last));
	}

	private Snapshot buildSnapshot(CatalogService service, @Nullable Snapshot last) {
		String selector = selectorOf(service.name());
		InstanceSelector required = new InstanceSelector(selector);
		IdentityHashMap<CatalogInstance, MembershipServiceInstance> views = new IdentityHashMap<>(
				service.instances().size());
		List<CatalogInstance> matching = new ArrayList<>();
		Set<String> excluded = new HashSet<>();
		for (CatalogInstance instance : service.instances()) {
			MembershipServiceInstance known = (last != null) ? last.convertedInstances().get(instance) : null;
			MembershipServiceInstance view = (known != null) ? known : MembershipServiceInstance.of(instance);
			if (view.isCallable() && required.test(view)) {
				views.put(instance, view);
				matching.add(instance);
			}
			if (!views.containsKey(instance) || instance.published() == HealthStatus.CRITICAL) {
				excluded.add(view.host() + ":" + view.port());
			}
		}
		if (matching.isEmpty() && (last == null || !last.convertedInstances().isEmpty())) {
			logger.warn("No instance of a service has a usable address and matches membership.services.selector. "
					+ "name={} selector={}", SafeText.of(service.name()), selector);
		}
		CatalogService visible = new CatalogService(service.name(), matching, service.stale());
		List<CatalogInstance> selected = InstanceSelection.selectCallable(visible);
		List<ServiceInstance> callable = selected.stream()
			.<ServiceInstance>map((instance) -> Objects.requireNonNull(views.get(instance)))
			.toList();
		// Never exclude a callable address: a new instance may have taken it over from a
		// crashed one.
		callable.forEach((instance) -> excluded.remove(instance.getHost() + ":" + instance.getPort()));
		return new Snapshot(service, views, callable, excluded);
	}

	@Override
	public List<String> getServices() {
		// Spring Cloud Gateway loses all its routes if one name cannot be part of a URI.
		return this.catalog.services().stream().filter(UriHost::isValidServiceName).toList();
	}

	@Override
	public int getOrder() {
		return this.order;
	}

	/**
	 * The instances to call for one state of a service.
	 *
	 * @param service the state
	 * @param convertedInstances the matching instances of any health, which the next
	 * snapshot reuses
	 * @param instances the instances to call
	 * @param excludedAddresses host and port of the instances that are out of rotation or
	 * do not match the selector
	 */
	private record Snapshot(CatalogService service,
			IdentityHashMap<CatalogInstance, MembershipServiceInstance> convertedInstances,
			List<ServiceInstance> instances, Set<String> excludedAddresses) {

		@SuppressWarnings("ReferenceEquality") // Each change replaces the object.
		boolean isBuiltFrom(CatalogService current) {
			return this.service == current;
		}

	}

}
