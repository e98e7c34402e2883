package io.membership.catalog;

import java.util.List;

/**
 * A service in this member's catalog: all its instances at one moment. Immutable.
 *
 * @param name name of the service, untrusted text
 * @param instances the instances, sorted by member and id; possibly empty
 * @param stale whether the list, or a part of it, is the last known one, kept because
 * this member's view may be wrong
 * @since 0.1.0
 */
public record CatalogService(String name, List<CatalogInstance> instances, boolean stale) {

	/** Copies the instances. */
	public CatalogService {
		instances = List.copyOf(instances);
	}

	/**
	 * Returns the instances to use: the passing ones. If no instance is usable, and this
	 * member may be wrong about those whose members seem to have failed, returns those
	 * that were passing before.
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
