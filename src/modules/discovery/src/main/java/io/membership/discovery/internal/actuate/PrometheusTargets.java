package io.membership.discovery.internal.actuate;

import java.util.AbstractList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

import io.membership.catalog.CatalogInstance;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.ServiceCatalog;
import io.membership.catalog.ServiceDefinition;
import io.membership.discovery.internal.registration.ApplicationService;
import io.membership.discovery.internal.registration.UriHost;
import io.membership.internal.spi.Secrets;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The instances that publish a path for Prometheus, as the target groups of its HTTP
 * service discovery. By default, includes instances that report themselves as unhealthy,
 * because their metrics explain why. Leaves the label {@code job} to the scrape
 * configuration.
 */
final class PrometheusTargets extends AbstractList<Map<String, Object>> implements OperationResponseBody {

	private static final String META_LABEL_PREFIX = "__meta_membership_";

	private static final Pattern VALID_PATH = Pattern.compile("/[\\w./~-]*");

	private static final Pattern VALID_PORT = Pattern.compile("[1-9]\\d{0,4}");

	private static final Pattern INVALID_LABEL_CHARACTER = Pattern.compile("\\W");

	private final List<Map<String, Object>> targetGroups;

	PrometheusTargets(ServiceCatalog catalog, Collection<String> services, boolean passing) {
		Map<String, CatalogInstance> byUrl = new TreeMap<>();
		for (String service : services) {
			for (CatalogInstance instance : passing ? catalog.passing(service) : catalog.instances(service)) {
				String target = scrapeAddressOf(instance.service());
				String path = instance.service().metadata().getOrDefault(ApplicationService.PROMETHEUS_PATH_KEY, "");
				if (!target.isEmpty() && VALID_PATH.matcher(path).matches() && !isOnFailedMember(instance)) {
					// Keep one instance for each URL, because scraping a process twice
					// would count its metrics twice.
					byUrl.merge(target + path, instance,
							(first, second) -> (second.isPassing() && !first.isPassing()) ? second : first);
				}
			}
		}
		this.targetGroups = byUrl.values()
			.stream()
			.map((instance) -> Map.of("targets", List.of(scrapeAddressOf(instance.service())), "labels",
					labelsOf(instance)))
			.toList();
	}

	/**
	 * Returns whether an instance is critical only because its member has failed. A stale
	 * instance does not count, because this member may be the one that is cut off.
	 */
	private static boolean isOnFailedMember(CatalogInstance instance) {
		return !instance.stale() && instance.health() == HealthStatus.CRITICAL
				&& instance.published() != HealthStatus.CRITICAL;
	}

	/** Returns host and port of the actuator; empty if either is invalid. */
	private static String scrapeAddressOf(ServiceDefinition service) {
		String host = UriHost.of(service.address());
		String port = service.metadata()
			.getOrDefault(ApplicationService.MANAGEMENT_PORT_KEY, Integer.toString(service.port()));
		return (!host.isEmpty() && VALID_PORT.matcher(port).matches()) ? host + ":" + port : "";
	}

	private static Map<String, String> labelsOf(CatalogInstance instance) {
		ServiceDefinition service = instance.service();
		Map<String, String> metadata = service.metadata();
		boolean secure = metadata.containsKey(ApplicationService.MANAGEMENT_SCHEME_KEY)
				? "https".equals(metadata.get(ApplicationService.MANAGEMENT_SCHEME_KEY))
				: Boolean.parseBoolean(metadata.get(ApplicationService.SECURE_KEY));
		Map<String, String> labels = new TreeMap<>();
		labels.put("__scheme__", secure ? "https" : "http");
		labels.put("__metrics_path__", metadata.getOrDefault(ApplicationService.PROMETHEUS_PATH_KEY, ""));
		labels.put("service", service.name());
		labels.put("member", instance.member());
		labels.put(META_LABEL_PREFIX + "health", instance.health().text());
		labels.put(META_LABEL_PREFIX + "tags", "," + String.join(",", Secrets.mask(service.tags())) + ",");
		Secrets.mask(metadata)
			.forEach((key, value) -> labels
				.put(META_LABEL_PREFIX + "metadata_" + INVALID_LABEL_CHARACTER.matcher(key).replaceAll("_"), value));
		return labels;
	}

	@Override
	public Map<String, Object> get(int index) {
		return this.targetGroups.get(index);
	}

	@Override
	public int size() {
		return this.targetGroups.size();
	}

}
