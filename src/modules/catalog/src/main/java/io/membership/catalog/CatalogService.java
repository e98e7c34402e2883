package io.membership.catalog;

import java.util.List;

/**
 * An immutable snapshot of all instances of a service in the local view of the catalog.
 *
 * @param name name of the service, untrusted text
 * @param instances the instances, sorted by member and id; possibly empty
 * @param stale whether some instances are the last known ones, retained because the local
 * view may be wrong
 * @since 0.1.0
 */
public record CatalogService(String name, List<CatalogInstance> instances, boolean stale) {

	/** Copies the instances. */
	public CatalogService {
		instances = List.copyOf(instances);
	}

	/**
	 * Returns the passing instances. If all instances are critical, falls back to stale
	 * instances that were passing before their members appeared to fail.
	 * @return the passing instances, or the {@linkplain CatalogInstance#stale() stale}
	 * ones in their place
	 */
	public List<CatalogInstance> passing() {
		boolean usable = this.instances.stream().anyMatch((instance) -> instance.health() != HealthStatus.CRITICAL);
		return this.instances.stream()
			.filter(usable ? CatalogInstance::isPassing
					: (instance) -> instance.stale() && instance.published() == HealthStatus.PASSING)
			.toList();
	}

}
