package io.membership.spring.autoconfigure;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.membership.ConfigException;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.IgnoreErrorsBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.NativeDetector;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Fails the startup if a feature is configured but its module is not on the class path.
 * Spring Boot ignores unknown properties, so the feature would otherwise stay off
 * silently.
 */
final class OptionalModules implements BeanFactoryPostProcessor, AopInfrastructureBean {

	/** An endpoint of the starter whose only read operation comes with the console. */
	private static final String EVENTS = "clusterevents";

	private static final List<OptionalModule> MODULES = List.of(
			// Serf's RPC, event handlers and mDNS
			new OptionalModule("membership-agent", "io.membership.agent.RpcServer",
					List.of("rpc", "event-handlers", "event-handler", "seeds.mdns", "seeds.mdns-interface",
							"remedies.program"),
					List.of()),
			// automatic remediation
			new OptionalModule("membership-remedies", "io.membership.remedies.Remedies", List.of("remedies"),
					List.of("clusterremedies")),
			// remote events, cache eviction and refresh
			new OptionalModule("membership-bus", "io.membership.bus.RemoteEvent", List.of("remote-events"),
					List.of("clusterrefresh")),
			// web console
			new OptionalModule("membership-console", "io.membership.console.actuate.ClusterConsoleEndpoint", List.of(),
					List.of("clusterconsole", EVENTS)),
			// leader election and locks
			new OptionalModule("membership-leadership", "io.membership.leadership.Leadership", List.of("leadership"),
					List.of("clusterleadership")));

	private final Binder binder;

	OptionalModules(Environment environment) {
		this.binder = Binder.get(environment);
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beanFactory) {
		// a native image cannot look up classes by name; it was checked when it was built
		if (NativeDetector.inNativeImage()) {
			return;
		}
		Map<String, String> properties = propertiesUnder("membership");
		for (OptionalModule module : MODULES) {
			if (!ClassUtils.isPresent(module.markerClass(), beanFactory.getBeanClassLoader())) {
				module.features().forEach((feature) -> checkFeature(module, feature, properties));
				module.endpoints().forEach((endpoint) -> checkEndpoint(module, endpoint));
			}
		}
	}

	private void checkFeature(OptionalModule module, String feature, Map<String, String> properties) {
		// relaxed binding also accepts remoteEvents, REMOTEEVENTS and REMOTE_EVENTS
		Pattern pattern = Pattern.compile(
				"((?:clusters\\.[^.]+\\.)?)" + feature.replace(".", "\\.").replace("-", "[-_.]?") + "((?:\\..+)?)",
				Pattern.CASE_INSENSITIVE);
		properties.forEach((name, value) -> {
			Matcher matcher = pattern.matcher(name);
			if (matcher.matches() && !value.isBlank()) {
				String cluster = matcher.group(1);
				if (!isOff("membership." + cluster + "enabled")
						&& !isOff("membership." + cluster + feature + ".enabled")) {
					throw module.missing(cluster + feature + matcher.group(2).replaceAll("\\.(\\d+)$", "[$1]"), "it");
				}
			}
		});
	}

	private void checkEndpoint(OptionalModule module, String id) {
		String prefix = "management.endpoint." + id;
		if (id.equals(EVENTS)) {
			if (is(prefix + ".access", "read-only")) {
				throw module.missing(prefix + ".access", "reading the event history");
			}
			return;
		}
		if (is(prefix + ".access", "none") || isOff(prefix + ".enabled")) {
			return;
		}
		String subject = "the endpoint '" + id + "'";
		for (String technology : List.of("web", "jmx")) {
			String exposure = "management.endpoints." + technology + ".exposure.include";
			List<String> exposed = this.binder.bind(exposure, Bindable.listOf(String.class)).orElseGet(List::of);
			if (exposed.stream().anyMatch((each) -> each.replace("-", "").equalsIgnoreCase(id))) {
				throw module.missing(exposure, subject);
			}
		}
		propertiesUnder(prefix).keySet().stream().findFirst().ifPresent((name) -> {
			throw module.missing(prefix + "." + name, subject);
		});
	}

	private Map<String, String> propertiesUnder(String prefix) {
		// skips values that are not text, such as an empty map
		return this.binder.bind(prefix, Bindable.mapOf(String.class, String.class), new IgnoreErrorsBindHandler())
			.orElseGet(Map::of);
	}

	private boolean isOff(String property) {
		return Stream.of("false", "off", "no", "0").anyMatch((value) -> is(property, value));
	}

	private boolean is(String property, String value) {
		return this.binder.bind(ConfigurationPropertyName.adapt(property, '.'), Bindable.of(String.class))
			.map((actual) -> actual.replace('_', '-').equalsIgnoreCase(value))
			.orElseGet(() -> false);
	}

	/**
	 * A module that the starter does not depend on.
	 *
	 * @param artifact the Maven artifact ID
	 * @param markerClass a class of the module
	 * @param features its property prefixes, without {@code membership.}
	 * @param endpoints the IDs of its actuator endpoints
	 */
	private record OptionalModule(String artifact, String markerClass, List<String> features, List<String> endpoints) {

		ConfigException missing(String property, String subject) {
			return new ConfigException(property,
					subject + " requires " + this.artifact + ", which is not on the class path.",
					"Add the dependency io.membership:" + this.artifact + ".");
		}

	}

}
