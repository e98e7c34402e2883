package io.membership.catalog;

import java.util.List;
import java.util.Objects;

import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of all instances of a service in the local view of the catalog.
 * Its lists are computed once, so reading them does not allocate.
 *
 * @since 0.1.0
 */
public final class CatalogService {

	private final String name;

	private final List<CatalogInstance> instances;

	private final List<CatalogInstance> passing;

	private final boolean stale;

	/**
	 * Creates a snapshot.
	 * @param name name of the service
	 * @param instances the instances, sorted by member and id; possibly empty
	 * @param stale whether the list may be out of date
	 */
	public CatalogService(String name, List<CatalogInstance> instances, boolean stale) {
		this.name = name;
		this.instances = List.copyOf(instances);
		this.passing = selectPassing(this.instances);
		this.stale = stale;
	}

	private static List<CatalogInstance> selectPassing(List<CatalogInstance> all) {
		boolean usable = all.stream().anyMatch((instance) -> instance.health() != HealthStatus.CRITICAL);
		List<CatalogInstance> passing = all.stream()
			.filter(usable ? CatalogInstance::isPassing
					: (instance) -> instance.stale() && instance.published() == HealthStatus.PASSING)
			.toList();
		return (passing.size() == all.size()) ? all : passing;
	}

	/**
	 * Returns the name of the service.
	 * @return the name, untrusted text
	 */
	public String name() {
		return this.name;
	}

	/**
	 * Returns all instances, of any health.
	 * @return the instances, sorted by member and id; possibly empty
	 */
	public List<CatalogInstance> instances() {
		return this.instances;
	}

	/**
	 * Returns the passing instances. If all instances are critical, falls back to stale
	 * instances that were passing before their members appeared to fail.
	 * @return the passing instances, or the {@linkplain CatalogInstance#stale() stale}
	 * ones in their place
	 */
	public List<CatalogInstance> passing() {
		return this.passing;
	}

	/**
	 * Returns whether self-preservation is active for this service, or the local member
	 * was paused recently.
	 * @return whether the list may be out of date
	 */
	public boolean stale() {
		return this.stale;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return this == other || (other instanceof CatalogService that && this.name.equals(that.name)
				&& this.stale == that.stale && this.instances.equals(that.instances));
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.name, this.instances, this.stale);
	}

	@Override
	public String toString() {
		return SafeText.of(this.name) + this.instances + (this.stale ? " (stale)" : "");
	}

}
