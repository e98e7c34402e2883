package io.membership.test;

import java.io.File;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.spring.internal.spi.PropertyValues;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.util.ClassUtils;

/**
 * Isolates an application under test from real clusters and from other applications in
 * the same JVM. Test properties, command line arguments and system properties take
 * precedence; environment variables and configuration files do not. Only Spring's test
 * framework calls this class, so the jar has no effect on an ordinary {@code main}.
 */
final class TestDefaultsContextCustomizerFactory implements ContextCustomizerFactory {

	private static final Logger logger = LoggerFactory.getLogger(TestDefaultsContextCustomizerFactory.class);

	static final String PROPERTY_SOURCE_NAME = "membershipTestDefaults";

	private static final String ENABLED_PROPERTY = "membership.test.defaults";

	private static final AtomicInteger APPLICATION_COUNTER = new AtomicInteger();

	/** A single instance, so that it does not prevent tests from sharing a context. */
	private static final ContextCustomizer CUSTOMIZER = (context, merged) -> applyDefaults(context.getEnvironment());

	/** The defaults, by property name without the prefix {@code membership.}. */
	private static final Map<String, Object> ISOLATION_PROPERTIES = Map.ofEntries(
			Map.entry("bind-address", "127.0.0.1"), Map.entry("bind-interface", ""), Map.entry("bind-port", "0"),
			Map.entry("advertise-address", ""), Map.entry("advertise-port", "0"), Map.entry("profile", "local"),
			Map.entry("join", ""), Map.entry("seeds.dns", ""), Map.entry("seeds.srv", ""), Map.entry("seeds.mdns", ""),
			Map.entry("seeds.file", ""), Map.entry("seeds.jdbc.enabled", "false"), Map.entry("seeds.beans", "false"),
			Map.entry("wait-for-join", "0s"), Map.entry("start.min-members", "2"), Map.entry("fail-fast", "false"),
			Map.entry("snapshot.path", ""), Map.entry("encryption.keys", ""), Map.entry("encryption.keyring-file", ""),
			Map.entry("encryption.required", "false"), Map.entry("transport.cidrs-allowed", ""),
			Map.entry("ssl.bundle", ""), Map.entry("ssl.peer-name", ""), Map.entry("ssl.verify-address", "false"),
			Map.entry("event-handlers", ""), Map.entry("rpc.enabled", "false"),
			// The local profile's timeout of one second is too short for a busy build
			// server.
			Map.entry("transport.tcp-timeout", "10s"));

	/**
	 * Matches the properties of the features that the defaults turn off. Their unresolved
	 * placeholders are cleared, so that a test needs no production variables.
	 */
	private static final String DISABLED_FEATURES = "(join|seeds|encryption|transport.cidrs|rpc|services.consul).*";

	@Override
	public ContextCustomizer createContextCustomizer(Class<?> testClass,
			List<ContextConfigurationAttributes> attributes) {
		return CUSTOMIZER;
	}

	private static void applyDefaults(ConfigurableEnvironment environment) {
		if (!PropertyValues.isEnabled(environment, ENABLED_PROPERTY, true)) {
			return;
		}
		logger.info("Applying the membership test defaults: loopback address, free port, no seeds and no encryption. "
				+ "Set {}=false to use the application's configuration", ENABLED_PROPERTY);
		MutablePropertySources sources = environment.getPropertySources();
		MapPropertySource defaults = new MapPropertySource(PROPERTY_SOURCE_NAME, createDefaults(environment));
		if (sources.contains(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME)) {
			sources.addBefore(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, defaults);
		}
		else {
			sources.addFirst(defaults);
		}
	}

	private static Map<String, Object> createDefaults(ConfigurableEnvironment environment) {
		Map<String, Object> defaults = new LinkedHashMap<>();
		for (Map.Entry<String, String> setting : PropertyValues.findEffective(environment).entrySet()) {
			String name = setting.getKey();
			String value = setting.getValue();
			if (value.contains("${") && name.matches(DISABLED_FEATURES)) {
				defaults.put("membership." + name, name.endsWith(".port") ? "0" : "");
			}
			// Spring Boot opens the files of an SSL bundle even if nothing uses it. Clear
			// the paths that do not exist on this machine, or the test would fail to
			// start.
			for (String file : List.of("keystore.certificate", "keystore.private-key", "truststore.certificate")) {
				String key = "spring.ssl.bundle.pem." + value + "." + file;
				String path = name.endsWith("ssl.bundle") ? environment.resolvePlaceholders("${" + key + "}") : "";
				if (path.matches("(file:)?/.*") && !new File(path.replace("file:", "")).exists()) {
					defaults.put(key, "");
				}
			}
		}
		ISOLATION_PROPERTIES.forEach((name, value) -> defaults.put("membership." + name, value));
		defaults.put("membership.node-name", "application-" + APPLICATION_COUNTER.incrementAndGet());
		// Set the properties of an optional module only if it is present.
		if (ClassUtils.isPresent("io.membership.catalog.ServiceCatalog", null)) {
			defaults.put("membership.seeds.discovery-client", "");
			defaults.put("membership.services.consul.url", "");
			defaults.put("membership.services.registration.deregister-delay", "0s");
		}
		if (ClassUtils.isPresent("io.membership.jobs.Quorum", null)) {
			defaults.put("membership.quorum.size", "1");
		}
		return defaults;
	}

}
