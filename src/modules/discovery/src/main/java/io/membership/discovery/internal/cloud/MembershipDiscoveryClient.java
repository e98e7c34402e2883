package io.membership.discovery.internal.cloud;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

import io.membership.catalog.CatalogInstance;
import io.membership.catalog.CatalogService;
import io.membership.catalog.ServiceCatalog;
import io.membership.discovery.internal.registration.ApplicationService;
import io.membership.discovery.internal.registration.InstanceSelection;
import io.membership.discovery.internal.registration.UriHost;
import io.membership.internal.SafeText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.util.Assert;

/**
 * Finds the instances of services in the catalog of this member. Lookups are in-memory
 * and cannot fail, so a cache on top would only make results stale. The list of a service
 * is built once for each change of that service.
 */
public final class MembershipDiscoveryClient implements DiscoveryClient, AopInfrastructureBean {

	private static final int SLOW_START_WEIGHT_SCALE = 100;

	private static final int MIN_PURGE_THRESHOLD = 64;

	private static final Logger logger = LoggerFactory.getLogger(MembershipDiscoveryClient.class);

	private final Map<String, Snapshot> snapshots = new ConcurrentHashMap<>();

	private final Map<String, String> selectorsByService;

	private final ServiceCatalog catalog;

	private final int order;

	/** Number of snapshots above which the outdated ones are removed. */
	private volatile int snapshotPurgeThreshold = MIN_PURGE_THRESHOLD;

	/**
	 * Creates a client that finds only some instances.
	 * @param catalog the catalog of this member
	 * @param order its place among several discovery clients
	 * @param selectorsByService the tags and metadata that instances must have, by the
	 * name of the service, or {@code default}
	 */
	public MembershipDiscoveryClient(ServiceCatalog catalog, int order, Map<String, String> selectorsByService) {
		this.selectorsByService = Map.copyOf(selectorsByService);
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
		CatalogService service = this.catalog.service(serviceId);
		Snapshot snapshot = this.snapshots.get(serviceId);
		return (snapshot != null && snapshot.isBuiltFrom(service)) ? snapshot.instances()
				: refreshSnapshot(serviceId, service);
	}

	private List<ServiceInstance> refreshSnapshot(String name, CatalogService service) {
		if (service.instances().isEmpty()) {
			this.snapshots.remove(name);
			return List.of();
		}
		if (this.snapshots.size() > this.snapshotPurgeThreshold) {
			this.snapshots.entrySet()
				.removeIf((entry) -> !entry.getValue().isBuiltFrom(this.catalog.service(entry.getKey())));
			this.snapshotPurgeThreshold = Math.max(MIN_PURGE_THRESHOLD, 2 * this.snapshots.size());
		}
		return this.snapshots
			.compute(name,
					(key, last) -> (last != null && last.isBuiltFrom(service)) ? last : buildSnapshot(service, last))
			.instances();
	}

	private Snapshot buildSnapshot(CatalogService service, @Nullable Snapshot last) {
		String selector = this.selectorsByService.getOrDefault(service.name(),
				this.selectorsByService.getOrDefault("default", ""));
		InstanceSelector required = new InstanceSelector(selector);
		IdentityHashMap<CatalogInstance, MembershipServiceInstance> views = new IdentityHashMap<>(
				service.instances().size());
		List<CatalogInstance> matching = new ArrayList<>();
		for (CatalogInstance instance : service.instances()) {
			MembershipServiceInstance known = (last != null) ? last.convertedInstances().get(instance) : null;
			MembershipServiceInstance view = (known != null) ? known : MembershipServiceInstance.of(instance);
			if (view.isCallable() && required.test(view)) {
				views.put(instance, view);
				matching.add(instance);
			}
		}
		if (matching.isEmpty() && (last == null || !last.convertedInstances().isEmpty())) {
			logger.warn("No instance of a service has a usable address and matches membership.services.selector. "
					+ "name={} selector={}", SafeText.of(service.name()), selector);
		}
		CatalogService visible = new CatalogService(service.name(), matching, service.stale());
		List<CatalogInstance> selected = InstanceSelection.selectCallable(visible);
		// weights become percentages as soon as one of them may be a fraction
		int full = selected.stream()
			.anyMatch((instance) -> instance.service().metadata().containsKey(ApplicationService.SLOW_START_KEY))
					? SLOW_START_WEIGHT_SCALE : 1;
		return new Snapshot(service, views,
				selected.stream()
					.<ServiceInstance>map(
							(instance) -> Objects.requireNonNull(views.get(instance)).withScaledWeight(full))
					.toList());
	}

	@Override
	public List<String> getServices() {
		// Gateway loses all its routes if one name cannot be part of a URI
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
	 */
	private record Snapshot(CatalogService service,
			IdentityHashMap<CatalogInstance, MembershipServiceInstance> convertedInstances,
			List<ServiceInstance> instances) {

		@SuppressWarnings("ReferenceEquality") // the catalog replaces it at each change
		boolean isBuiltFrom(CatalogService current) {
			return this.service == current;
		}

	}

}
