package io.membership.discovery.internal.cloud;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.membership.Addresses;
import io.membership.gossip.SeedProvider;
import io.membership.internal.spi.AnnouncingSeedProvider;
import io.membership.internal.spi.CompositeSeedProvider;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/**
 * Finds seeds among the instances that other registries list. A registry knows the HTTP
 * port of an instance, so each member adds its gossip address to its metadata there.
 */
public final class DiscoveryClientSeeds implements AnnouncingSeedProvider, CompositeSeedProvider {

	static final String ADDRESS_METADATA_KEY = "membership-address";

	/** The key under which Spring Cloud Kubernetes lists a named port of a Service. */
	private static final String PORT_METADATA_KEY = "port.gossip";

	private final OtherRegistries registries;

	private final List<String> serviceIds;

	private volatile @Nullable String announcedAddress;

	public DiscoveryClientSeeds(OtherRegistries registries, List<String> serviceIds) {
		this.registries = registries;
		this.serviceIds = serviceIds;
	}

	@Override
	public List<? extends SeedProvider> parts() {
		return this.registries.discoveryClients().stream().map(Client::new).toList();
	}

	private List<String> seedsOf(DiscoveryClient client) {
		if (!this.registries.isServerPortKnown()) {
			return List.of();
		}
		String own = this.announcedAddress;
		if (own != null) {
			// Publish the address again, because a configuration refresh may have
			// replaced the registration.
			publish(own);
		}
		return this.registries.withRegisteredNames(this.serviceIds)
			.stream()
			.flatMap((service) -> client.getInstances(service).stream())
			.flatMap((instance) -> Stream.ofNullable(gossipAddressOf(instance)))
			.toList();
	}

	private @Nullable String gossipAddressOf(ServiceInstance instance) {
		Map<String, String> metadata = instance.getMetadata();
		String published = (metadata != null) ? metadata.get(ADDRESS_METADATA_KEY) : null;
		String port = (metadata != null) ? metadata.get(PORT_METADATA_KEY) : null;
		String host = instance.getHost();
		if (published != null || host == null) {
			return published;
		}
		// A seed without a port is contacted on this member's gossip port.
		return (port != null && port.matches("\\d{1,5}")) ? Addresses.format(host, Integer.parseInt(port)) : host;
	}

	@Override
	public void announce(String name, InetSocketAddress advertised) {
		String own = Addresses.formatWithoutScope(advertised);
		this.announcedAddress = own;
		publish(own);
	}

	private synchronized void publish(String address) {
		this.registries.publishMetadata(ADDRESS_METADATA_KEY, address);
	}

	@Override
	public long backgroundFailures() {
		return this.registries.publishFailureCount();
	}

	/**
	 * Leaves the address in the metadata, because the other registry's client removes the
	 * whole registration at shutdown.
	 */
	@Override
	public void close() {
		this.announcedAddress = null;
	}

	/** The seeds of one registry. */
	private final class Client implements SeedProvider {

		private final DiscoveryClient client;

		private Client(DiscoveryClient client) {
			this.client = client;
		}

		@Override
		public List<String> seeds() {
			return seedsOf(this.client);
		}

		@Override
		public String description() {
			return this.client.description() + " for " + String.join(", ", DiscoveryClientSeeds.this.serviceIds);
		}

	}

}
