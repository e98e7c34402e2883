package io.membership.spring.discovery.cloud;

import java.util.List;

import io.membership.catalog.CatalogService;
import io.membership.catalog.ServiceCatalog;
import io.membership.spring.discovery.InstanceSelection;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.util.Assert;

/**
 * Finds the instances of services in the catalog of this member. Lookups are in-memory
 * and cannot fail, so a cache on top would only make results stale.
 */
public final class MembershipDiscoveryClient implements DiscoveryClient, AopInfrastructureBean {

	private static final int FULL_WEIGHT = 100;

	private final ServiceCatalog catalog;

	private final int order;

	private final int warningWeight;

	/**
	 * Creates the client.
	 * @param catalog the catalog of this member
	 * @param order its place among several discovery clients
	 * @param warningWeight weight of an instance with a warning, in percent of that of a
	 * passing one; 0 to leave it out while another one is passing
	 */
	public MembershipDiscoveryClient(ServiceCatalog catalog, int order, int warningWeight) {
		this.catalog = catalog;
		this.order = order;
		this.warningWeight = warningWeight;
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
		boolean weighted = this.warningWeight > 0;
		return (weighted ? InstanceSelection.usable(service) : InstanceSelection.callable(service)).stream()
			.map((instance) -> weighted
					? MembershipServiceInstance.of(instance)
						.withWeight(instance.isPassing() ? FULL_WEIGHT : this.warningWeight)
					: MembershipServiceInstance.of(instance))
			.filter(MembershipServiceInstance::isCallable)
			.<ServiceInstance>map((instance) -> instance)
			.toList();
	}

	@Override
	public List<String> getServices() {
		return List.copyOf(this.catalog.services());
	}

	@Override
	public int getOrder() {
		return this.order;
	}

}
