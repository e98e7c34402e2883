package io.membership.spring.internal.context;

import java.util.List;
import java.util.Map;

import io.membership.ConfigException;
import io.membership.spring.internal.spi.PropertyValues;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.IgnoreErrorsBindHandler;

/**
 * A module that the starter does not depend on. It announces its presence with a resource
 * that is named after it, such as {@code META-INF/membership/membership-bus}.
 *
 * @param artifactId the Maven artifact ID
 * @param propertyPrefixes its property prefixes, without {@code membership.}
 * @param endpointIds the IDs of its actuator endpoints
 */
record OptionalModule(String artifactId, List<String> propertyPrefixes, List<String> endpointIds) {

	static final List<OptionalModule> ALL = List.of(
			new OptionalModule("membership-agent",
					List.of("rpc", "event-handlers", "event-handler", "seeds.mdns", "seeds.mdns-interface"), List.of()),
			new OptionalModule("membership-bus", List.of("remote-events"), List.of("clusterrefresh")),
			new OptionalModule("membership-channels", List.of("maps"), List.of()),
			new OptionalModule("membership-console", List.of(), List.of("clusterconsole")),
			new OptionalModule("membership-discovery", List.of("services", "seeds.discovery-client"),
					List.of("clusterservices")),
			new OptionalModule("membership-jobs", List.of("jobs", "quorum"), List.of()));

	boolean isPresent(ClassLoader classes) {
		return classes.getResource("META-INF/membership/" + this.artifactId) != null;
	}

	/** Fails if an endpoint of this module, which is missing, is configured. */
	void rejectConfiguredEndpoints(Binder binder) {
		for (String id : this.endpointIds) {
			rejectEndpointIfConfigured(binder, id);
		}
	}

	private void rejectEndpointIfConfigured(Binder binder, String id) {
		String prefix = "management.endpoint." + id;
		Map<String, String> settings = binder
			.bind(prefix, Bindable.mapOf(String.class, String.class), new IgnoreErrorsBindHandler())
			.orElse(Map.of());
		String access = settings.getOrDefault("access", "").strip();
		if (access.equalsIgnoreCase("none") || PropertyValues.isBoolean(settings.getOrDefault("enabled", ""), false)) {
			return;
		}
		String subject = "the endpoint '" + id + "'";
		for (String technology : List.of("web", "jmx")) {
			String exposure = "management.endpoints." + technology + ".exposure.include";
			for (String exposed : binder.bind(exposure, Bindable.listOf(String.class)).orElse(List.of())) {
				if (exposed.replace("-", "").equalsIgnoreCase(id)) {
					throw missingModuleException(exposure, subject);
				}
			}
		}
		if (!settings.isEmpty()) {
			throw missingModuleException(prefix + "." + settings.keySet().iterator().next(), subject);
		}
	}

	ConfigException missingModuleException(String property, String subject) {
		return new ConfigException(property,
				subject + " requires " + this.artifactId + ", which is not on the class path.",
				"Add the dependency io.membership:" + this.artifactId + ".");
	}

}
