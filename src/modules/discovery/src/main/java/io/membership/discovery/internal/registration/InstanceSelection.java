package io.membership.discovery.internal.registration;

import java.util.List;
import java.util.function.Predicate;

import io.membership.catalog.CatalogInstance;
import io.membership.catalog.CatalogService;
import io.membership.catalog.HealthStatus;

/**
 * Selects the instances of a service to call: the passing ones. If there are none, those
 * with a warning, which still work; otherwise the last known instances of members that
 * seem to have failed, because this member may be wrong about them. Never selects an
 * instance whose member has published that it is critical.
 */
public final class InstanceSelection {

	private InstanceSelection() {
	}

	/**
	 * Selects the instances to call.
	 * @param service all instances of a service
	 * @return the best available ones, in the order of the catalog; empty if none may be
	 * called
	 */
	public static List<CatalogInstance> selectCallable(CatalogService service) {
		List<CatalogInstance> passing = filterInstances(service,
				(instance) -> !instance.stale() && instance.health() == HealthStatus.PASSING);
		if (!passing.isEmpty()) {
			return passing;
		}
		List<CatalogInstance> warning = filterInstances(service,
				(instance) -> !instance.stale() && instance.health() == HealthStatus.WARNING);
		return warning.isEmpty() ? filterInstances(service,
				(instance) -> instance.stale() && instance.published() != HealthStatus.CRITICAL) : warning;
	}

	private static List<CatalogInstance> filterInstances(CatalogService service, Predicate<CatalogInstance> wanted) {
		return service.instances().stream().filter(wanted).toList();
	}

}
