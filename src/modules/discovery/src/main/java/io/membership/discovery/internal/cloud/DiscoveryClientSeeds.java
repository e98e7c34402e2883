package io.membership.discovery.internal.cloud;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.membership.Addresses;
import io.membership.gossip.SeedProvider;
import io.membership.internal.SafeText;
import io.membership.seeds.internal.AnnouncingSeedProvider;
import io.membership.seeds.internal.CompositeSeedProvider;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/**
 * Finds seeds among the instances that other registries list. A registry knows the HTTP
 * port of an instance, so each member adds its gossip address to its metadata there.
 */
public final class DiscoveryClientSeeds implements AnnouncingSeedProvider {

	private final OtherRegistries registries;

	private final List<String> services;

	private final String key;

	/** The key under which Spring Cloud Kubernetes lists a named port of a Service. */
	private final String portKey;

	private @Nullable SeedProvider clients;

	private volatile @Nullable String address;

	public DiscoveryClientSeeds(OtherRegistries registries, List<String> services) {
		this.registries = registries;
		this.services = services;
		this.key = "membership-address";
		this.portKey = "port.gossip";
	}

	@Override
	public synchronized List<String> seeds() throws Exception {
		if (!this.registries.isUsable()) {
			return List.of();
		}
		String own = this.address;
		if (own != null) {
			// a refresh of the configuration may have replaced the registration
			this.registries.publish(this.key, own);
		}
		if (this.clients == null) {
			List<Client> all = this.registries.clients().stream().map(Client::new).toList();
			this.clients = (all.size() == 1) ? all.get(0) : new CompositeSeedProvider(all);
		}
		return this.clients.seeds();
	}

	private @Nullable String addressOf(ServiceInstance instance) {
		Map<String, String> metadata = instance.getMetadata();
		String published = (metadata != null) ? metadata.get(this.key) : null;
		String port = (metadata != null) ? metadata.get(this.portKey) : null;
		String host = instance.getHost();
		if (published != null || host == null) {
			return published;
		}
		// a seed without a port has the port of this member
		return (port != null && port.matches("\\d{1,5}")) ? Addresses.format(host, Integer.parseInt(port)) : host;
	}

	@Override
	public String description() {
		return "discovery client for " + String.join(", ", this.services);
	}

	@Override
	public void announce(String name, InetSocketAddress advertised) {
		String own = Addresses.formatWithoutScope(advertised);
		this.address = own;
		this.registries.publish(this.key, own);
	}

	@Override
	public long backgroundFailures() {
		return this.registries.failures();
	}

	/** The other registry withdraws the whole registration. */
	@Override
	public void close() {
		this.address = null;
	}

	/** The seeds of one registry. */
	private final class Client implements SeedProvider {

		private final DiscoveryClient client;

		private Client(DiscoveryClient client) {
			this.client = client;
		}

		@Override
		public List<String> seeds() {
			List<String> seeds = new ArrayList<>();
			for (String service : DiscoveryClientSeeds.this.services) {
				for (ServiceInstance instance : this.client.getInstances(service)) {
					String seed = addressOf(instance);
					if (seed != null) {
						seeds.add(seed);
					}
				}
			}
			return seeds;
		}

		@Override
		public String description() {
			return SafeText.of(this.client.description());
		}

	}

}
