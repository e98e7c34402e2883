package io.membership.catalog;

import java.util.Optional;

import io.membership.internal.spi.SafeText;

/**
 * An immutable snapshot of a service instance in the local view of the catalog. Its
 * content comes from another member; treat it as untrusted input.
 *
 * @param member name of the member that runs it
 * @param service the service; its address is never empty
 * @param health its health according to its member; critical if the member has failed
 * @param stale whether the member appears to have failed but the instance is retained by
 * self-preservation
 * @param published the latest health that its member has published; differs from
 * {@code health} only if the member has failed
 * @since 0.1.0
 */
public record CatalogInstance(String member, ServiceDefinition service, HealthStatus health, boolean stale,
		HealthStatus published) {

	/**
	 * Metadata key under which a member publishes the reason for taking a service out of
	 * rotation.
	 */
	public static final String REASON = "_reason";

	/**
	 * Creates an instance whose health is the one that its member has published.
	 * @param member name of the member that runs it
	 * @param service the service
	 * @param health its health
	 * @param stale whether the member seems to have failed
	 */
	public CatalogInstance(String member, ServiceDefinition service, HealthStatus health, boolean stale) {
		this(member, service, health, stale, health);
	}

	/**
	 * Returns why the instance was taken out of rotation.
	 * @return the reason, such as {@code maintenance: new disk}; untrusted input. Empty
	 * if its member has published none; checks publish no reason
	 */
	public Optional<String> reason() {
		return Optional.ofNullable(this.service.metadata().get(REASON));
	}

	/**
	 * Returns whether the instance is healthy.
	 * @return whether it is passing
	 */
	public boolean isPassing() {
		return this.health == HealthStatus.PASSING;
	}

	@Override
	public String toString() {
		return SafeText.of(this.service.name()) + "/" + SafeText.of(this.service.id()) + "@" + SafeText.of(this.member)
				+ "[" + this.health.text() + (this.stale ? ", stale" : "") + "]";
	}

}
