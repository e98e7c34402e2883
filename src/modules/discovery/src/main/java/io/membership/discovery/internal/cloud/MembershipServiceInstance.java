package io.membership.discovery.internal.cloud;

import java.net.URI;
import java.util.Map;
import java.util.TreeMap;

import io.membership.catalog.CatalogInstance;
import io.membership.catalog.ServiceDefinition;
import io.membership.discovery.internal.registration.ApplicationService;
import io.membership.discovery.internal.registration.UriHost;
import io.membership.internal.spi.Secrets;

import org.springframework.cloud.client.ServiceInstance;

/**
 * An instance of a service as Spring Cloud sees it. Two are equal if all their components
 * are. Health is not one of them, so that a retry recognizes the instance to avoid.
 *
 * @param instanceId identifies it among all instances
 * @param serviceId name of the service
 * @param host host name or IP address, IPv6 in brackets; empty if there is no usable one
 * @param port its port
 * @param secure whether callers must use HTTPS
 * @param metadata its metadata, and its tags as {@code tags}; untrusted text
 */
record MembershipServiceInstance(String instanceId, String serviceId, String host, int port, boolean secure,
		Map<String, String> metadata) implements ServiceInstance {

	static final String TAGS_METADATA_KEY = "tags";

	/** The key that Spring Cloud's weighted load balancing reads. */
	private static final String WEIGHT_METADATA_KEY = "weight";

	private static final int MAX_WEIGHT = 1000;

	/**
	 * Creates the Spring Cloud view of an instance.
	 * @param instance the instance
	 * @return the view; its host is empty if its address cannot be part of a URL
	 */
	public static MembershipServiceInstance of(CatalogInstance instance) {
		ServiceDefinition service = instance.service();
		Map<String, String> metadata = new TreeMap<>(service.metadata());
		if (!service.tags().isEmpty()) {
			metadata.merge(TAGS_METADATA_KEY, String.join(",", service.tags()), (own, tags) -> tags + "," + own);
		}
		metadata.computeIfPresent(WEIGHT_METADATA_KEY, (key, text) -> Integer.toString(boundedWeight(text)));
		return new MembershipServiceInstance(clusterWideIdOf(instance), service.name(), UriHost.of(service.address()),
				service.port(), Boolean.parseBoolean(metadata.get(ApplicationService.SECURE_KEY)),
				Map.copyOf(metadata));
	}

	/**
	 * Limits a weight, because Spring Cloud allocates memory in proportion to this
	 * untrusted value.
	 */
	private static int boundedWeight(String text) {
		try {
			return Math.max(1, Math.min(MAX_WEIGHT, Integer.parseInt(text)));
		}
		catch (NumberFormatException ex) {
			return 1;
		}
	}

	/**
	 * Returns whether there is an address to call: the catalog does not verify the
	 * addresses of other members.
	 * @return whether host and port are known
	 */
	public boolean isCallable() {
		return !this.host.isEmpty() && this.port != 0;
	}

	/** Prefixes the member's name, except to the default id, which is already unique. */
	private static String clusterWideIdOf(CatalogInstance instance) {
		String id = instance.service().id();
		String defaultId = instance.service().name() + "-" + instance.service().port() + "-" + instance.member();
		return id.equals(defaultId) ? id : instance.member() + ":" + id;
	}

	@Override
	public String getInstanceId() {
		return this.instanceId;
	}

	@Override
	public String getServiceId() {
		return this.serviceId;
	}

	@Override
	public String getHost() {
		return this.host;
	}

	@Override
	public int getPort() {
		return this.port;
	}

	@Override
	public boolean isSecure() {
		return this.secure;
	}

	@Override
	public String getScheme() {
		return this.secure ? "https" : "http";
	}

	@Override
	public URI getUri() {
		return ServiceInstance.createUri(this);
	}

	@Override
	public Map<String, String> getMetadata() {
		return this.metadata;
	}

	@Override
	public String toString() {
		return "MembershipServiceInstance[instanceId=" + this.instanceId + ", serviceId=" + this.serviceId + ", host="
				+ this.host + ", port=" + this.port + ", secure=" + this.secure + ", metadata="
				+ Secrets.mask(this.metadata) + "]";
	}

}
