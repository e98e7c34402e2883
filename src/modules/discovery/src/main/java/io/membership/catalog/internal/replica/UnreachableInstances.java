package io.membership.catalog.internal.replica;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.internal.replica.CatalogView.Key;

/**
 * Tracks the instances of failed members that may still be running. Only these are
 * eligible for {@link SelfPreservation}. An instance is permanently excluded as soon as a
 * present member registers its address and port, because calls would then reach another
 * application. Confined to the event loop.
 */
final class UnreachableInstances {

	/** Comparable, so that colliding hash codes do not slow down the maps. */
	private record Endpoint(String address, int port) implements Comparable<Endpoint> {

		static Endpoint of(ServiceDefinition service) {
			return new Endpoint(service.address().toLowerCase(Locale.ROOT), service.port());
		}

		@Override
		public int compareTo(Endpoint other) {
			int ports = Integer.compare(this.port, other.port);
			return (ports != 0) ? ports : this.address.compareTo(other.address);
		}

	}

	private final Map<Endpoint, Integer> presentCountByEndpoint = new HashMap<>();

	private final Map<String, Integer> presentCountByService = new HashMap<>();

	private final Map<Endpoint, Set<Key>> unreachableByEndpoint = new HashMap<>();

	private final Map<String, Map<Key, Long>> failureNanosByService = new HashMap<>();

	/**
	 * Counts an instance of a present member.
	 * @return the unreachable instances at its address, which the caller must remove
	 */
	Set<Key> addPresentAndFindDisplaced(ServiceDefinition service) {
		Endpoint endpoint = Endpoint.of(service);
		this.presentCountByEndpoint.merge(endpoint, 1, Integer::sum);
		this.presentCountByService.merge(service.name(), 1, Integer::sum);
		return Set.copyOf(this.unreachableByEndpoint.getOrDefault(endpoint, Set.of()));
	}

	void removePresent(ServiceDefinition service) {
		this.presentCountByEndpoint.computeIfPresent(Endpoint.of(service),
				(key, count) -> (count > 1) ? count - 1 : null);
		this.presentCountByService.computeIfPresent(service.name(), (key, count) -> (count > 1) ? count - 1 : null);
	}

	/** Adds an instance whose member has just failed, unless its address is in use. */
	void add(Key key, ServiceDefinition service, long now) {
		Endpoint endpoint = Endpoint.of(service);
		if (!this.presentCountByEndpoint.containsKey(endpoint)) {
			this.unreachableByEndpoint.computeIfAbsent(endpoint, (absent) -> new HashSet<>()).add(key);
			this.failureNanosByService.computeIfAbsent(service.name(), (absent) -> new HashMap<>()).put(key, now);
		}
	}

	void remove(Key key, ServiceDefinition service) {
		this.unreachableByEndpoint.computeIfPresent(Endpoint.of(service),
				(endpoint, keys) -> (keys.remove(key) && keys.isEmpty()) ? null : keys);
		this.failureNanosByService.computeIfPresent(service.name(),
				(name, keys) -> (keys.remove(key) != null && keys.isEmpty()) ? null : keys);
	}

	/** Returns the number of instances of a service on present members. */
	int presentInstanceCount(String service) {
		return this.presentCountByService.getOrDefault(service, 0);
	}

	/** Returns the unreachable instances of a service, with their failure times. */
	Map<Key, Long> failureTimesOf(String service) {
		return this.failureNanosByService.getOrDefault(service, Map.of());
	}

}
