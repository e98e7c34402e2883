package io.membership.discovery.autoconfigure;

import java.util.Map;
import java.util.TreeMap;

import io.membership.ConfigException;
import io.membership.cluster.ClusterConfig;
import io.membership.discovery.internal.properties.MembershipServicesProperties.Registration;
import io.membership.discovery.internal.properties.MembershipServicesProperties.Scheme;
import io.membership.discovery.internal.registration.ApplicationService;
import io.membership.discovery.internal.registration.RegistrationSettings;
import io.membership.discovery.internal.registration.UriHost;
import io.membership.internal.spi.SettingRules;
import org.jspecify.annotations.Nullable;

import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/** Maps the properties to the settings of the registration. */
final class RegistrationSettingsMapper {

	private static final String DEFAULT_NAME = "application";

	/** The tag of the member, and the metadata key of the instance. */
	private static final String ZONE_KEY = "zone";

	private RegistrationSettingsMapper() {
	}

	static RegistrationSettings map(Registration properties, Environment environment, ClusterConfig cluster) {
		String name = firstNonBlank(properties.name(), environment.getProperty("spring.application.name"));
		SettingRules.requireNotNegative("services.registration.deregister-delay", properties.deregisterDelay());
		SettingRules.requirePositive("services.registration.health-interval", properties.healthInterval());
		if (!properties.followReadiness() && StringUtils.hasText(properties.healthGroup())) {
			throw new ConfigException("services.registration.health-group",
					"'" + properties.healthGroup() + "' has no effect with follow-readiness=false.",
					"Remove one of the two properties.");
		}
		String address = validateAddress(firstNonBlank(properties.address(), serverAddress(environment)));
		return new RegistrationSettings(name.isEmpty() ? DEFAULT_NAME : name,
				StringUtils.hasText(properties.id()) ? properties.id() : null, cluster.memberlist().name(), address,
				properties.port(), isSecure(properties.scheme(), environment), properties.tags(),
				buildMetadata(properties, environment, cluster), properties.followReadiness(),
				StringUtils.hasText(properties.healthGroup()) ? properties.healthGroup() : null,
				properties.healthInterval(), properties.deregisterDelay());
	}

	private static String validateAddress(String text) {
		try {
			return text.isEmpty() ? text : UriHost.requireValidHost(text);
		}
		catch (IllegalArgumentException ex) {
			throw new ConfigException("services.registration.address", ex.getMessage() + ".",
					"Set it to an IP address, or to a host name of letters, digits, hyphens and dots. By default it is "
							+ "server.address, or else the address of the member.");
		}
	}

	/**
	 * Adds the zone of the member, which Spring Cloud's load balancing reads, and the
	 * path of the actuator, which Spring Boot Admin and Prometheus read.
	 */
	private static Map<String, String> buildMetadata(Registration properties, Environment environment,
			ClusterConfig cluster) {
		Map<String, String> metadata = new TreeMap<>(properties.metadata());
		String zone = cluster.tags().get(ZONE_KEY);
		if (StringUtils.hasText(zone)) {
			metadata.putIfAbsent(ZONE_KEY, zone);
		}
		String management = ManagementPath.of(environment);
		if (!management.equals(ManagementPath.DEFAULT_BASE_PATH)) {
			metadata.putIfAbsent(ApplicationService.MANAGEMENT_PATH_KEY, management);
		}
		ManagementPath.scheme(environment)
			.ifPresent((scheme) -> metadata.putIfAbsent(ApplicationService.MANAGEMENT_SCHEME_KEY, scheme));
		ManagementPath.prometheusPath(environment)
			.ifPresent((path) -> metadata.putIfAbsent(ApplicationService.PROMETHEUS_PATH_KEY, path));
		return metadata;
	}

	private static String firstNonBlank(@Nullable String first, @Nullable String second) {
		if (StringUtils.hasText(first)) {
			return first;
		}
		return StringUtils.hasText(second) ? second.strip() : "";
	}

	/** Returns the address that the web server is bound to, unless it is a wildcard. */
	private static @Nullable String serverAddress(Environment environment) {
		String address = environment.getProperty("server.address");
		return (address == null || address.strip().matches("0\\.0\\.0\\.0|::|\\[::]|0(:0){7}")) ? null : address;
	}

	private static boolean isSecure(Scheme scheme, Environment environment) {
		return switch (scheme) {
			case HTTP -> false;
			case HTTPS -> true;
			case AUTO -> ManagementPath.hasSsl(environment, "server");
		};
	}

}
