package io.membership.catalog.internal.local;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

import io.membership.catalog.CatalogConfig;
import io.membership.catalog.CatalogInstance;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceEntry;
import io.membership.catalog.internal.replica.EntryCodec;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the published entries within the limits that other members enforce. Each
 * registration reserves space for a short reason, because other members could otherwise
 * not distinguish a service in maintenance from an unhealthy one. Confined to the event
 * loop.
 */
public final class EntryBudget {

	/** Published if the actual reason does not fit. */
	private static final String SHORT_HEALTH_REASON = "out of rotation";

	private final CatalogConfig.Limits limits;

	/** Bytes reserved for each service, including the short reason. */
	private final Map<String, Integer> reservedBytesById = new HashMap<>();

	public EntryBudget(CatalogConfig.Limits limits) {
		this.limits = limits;
	}

	/**
	 * Checks that a service can be registered.
	 * @throws IllegalArgumentException if other members would reject it
	 */
	public void checkWithinLimits(ServiceDefinition service) {
		checkWithinLimits(entryWithReason(SHORT_HEALTH_REASON, service, HealthStatus.CRITICAL));
	}

	private void checkWithinLimits(ServiceEntry entry) {
		int sum = EntryCodec.encodeChecked(entry, this.limits).length;
		for (Map.Entry<String, Integer> other : this.reservedBytesById.entrySet()) {
			sum += other.getKey().equals(entry.service().id()) ? 0 : other.getValue();
		}
		if (sum > this.limits.memberBytes()) {
			throw new IllegalArgumentException("The services of this member total " + sum
					+ " bytes, which exceeds the limit of " + this.limits.memberBytes());
		}
	}

	/**
	 * Returns the entry to publish for a service.
	 * @param service a service that has passed
	 * {@link #checkWithinLimits(ServiceDefinition)}
	 * @param health its health
	 * @param reason the reason for that health; {@code null} if none was given
	 */
	ServiceEntry buildEntryAndReserveBytes(ServiceDefinition service, HealthStatus health, @Nullable String reason) {
		ServiceEntry brief = entryWithReason(SHORT_HEALTH_REASON, service, health);
		ServiceEntry entry = (reason != null) ? entryWithReasonOrFallback(service, health, reason, brief)
				: new ServiceEntry(service, health);
		this.reservedBytesById.put(service.id(),
				Math.max(EntryCodec.encode(entry).length, EntryCodec.encode(brief).length));
		return entry;
	}

	private ServiceEntry entryWithReasonOrFallback(ServiceDefinition service, HealthStatus health, String reason,
			ServiceEntry brief) {
		ServiceEntry entry = entryWithReason(reason, service, health);
		try {
			checkWithinLimits(entry);
			return entry;
		}
		catch (IllegalArgumentException ex) {
			return brief;
		}
	}

	private static ServiceEntry entryWithReason(String reason, ServiceDefinition service, HealthStatus health) {
		Map<String, String> metadata = new TreeMap<>(service.metadata());
		metadata.put(CatalogInstance.REASON, reason);
		return new ServiceEntry(service.withMetadata(metadata), health);
	}

	void releaseReservation(String id) {
		this.reservedBytesById.remove(id);
	}

}
