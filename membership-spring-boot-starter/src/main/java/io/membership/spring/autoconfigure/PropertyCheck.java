package io.membership.spring.autoconfigure;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

import io.membership.ConfigException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.NativeDetector;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ClassUtils;

/**
 * Reports the {@code membership.*} settings that Spring Boot would ignore silently:
 * unknown keys, and keys whose module is missing, whose feature is off or which belong to
 * the other protocol. The startup fails if it would continue without security or without
 * a requested feature; everything else is a warning. Values are never reported.
 */
final class PropertyCheck implements BeanFactoryPostProcessor, AopInfrastructureBean {

	private static final Logger logger = LoggerFactory.getLogger(PropertyCheck.class);

	/** Features that memberlist's protocol does not have. */
	private static final List<String> SERF_FEATURES = List.of("tags", "snapshot.path", "encryption.keyring-file",
			"seeds.mdns", "rpc.enabled", "event-handlers");

	/** Settings that memberlist's protocol does not use. */
	private static final List<String> SERF_SETTINGS = List.of("coordinates", "events.buffer", "events.coalesce",
			"events.replay-on-join", "events.size-limit", "queries", "members.reconnect-timeout",
			"members.tombstone-timeout", "members.name-conflict-resolution", "versions.serf", "services",
			"remote-events");

	/** Groups that are on unless their {@code enabled} property is false. */
	private static final List<String> ON_BY_DEFAULT = List.of("seeds.retry", "services", "services.drain",
			"services.preservation", "services.registration", "remote-events");

	/** A property or group, followed by the properties of which it requires one. */
	private static final List<List<String>> REQUIREMENTS = List.of(List.of("rpc", "rpc.enabled"),
			List.of("event-handler", "event-handlers"), List.of("seeds.jdbc", "seeds.jdbc.enabled"),
			List.of("seeds.mdns-interface", "seeds.mdns"), List.of("seeds.name-servers", "seeds.dns", "seeds.srv"),
			List.of("snapshot.rejoin-after-leave", "snapshot.path"), List.of("services.consul", "services.consul.url"),
			List.of("remote-events", "remote-events.enabled", "remote-events.caches"),
			List.of("leadership.storage", "leadership.voter"), List.of("leadership.port", "leadership.voter"),
			List.of("leadership.bind-address", "leadership.voter"));

	private final Environment environment;

	private final PropertyNames names = new PropertyNames();

	private final List<OptionalModule> missing = new ArrayList<>();

	/** The setting with the highest precedence, by property name. */
	private final Map<String, Setting> effective = new HashMap<>();

	PropertyCheck(Environment environment) {
		this.environment = environment;
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beanFactory) {
		// a native image cannot look up classes by name; it was checked when it was built
		if (!NativeDetector.inNativeImage()) {
			check(beanFactory.getBeanClassLoader()).forEach(logger::warn);
		}
	}

	/**
	 * Checks all settings.
	 * @return the warnings
	 * @throws ConfigException if the startup must not continue
	 */
	List<String> check(@Nullable ClassLoader classes) {
		findModules(classes);
		List<Setting> settings = new ArrayList<>();
		Set<Object> seen = new HashSet<>();
		for (Setting setting : Setting.all(this.environment)) {
			if (!setting.isServiceLink() && seen.add(setting.property().getName())) {
				settings.add(setting);
				String name = this.names.find(setting);
				if (name != null) {
					this.effective.putIfAbsent(name, setting);
				}
			}
		}
		List<String> warnings = new ArrayList<>();
		for (Setting setting : settings) {
			String problem = setting.isLibraryDefault() ? null : problem(setting, settings);
			if (problem != null) {
				warnings.add("The property " + setting + " " + problem + " It is set by " + setting.origin() + ".");
			}
		}
		for (OptionalModule module : this.missing) {
			module.checkEndpoints(Binder.get(this.environment));
		}
		return warnings;
	}

	private void findModules(@Nullable ClassLoader classes) {
		this.names.add(MembershipProperties.class);
		// by name, because these packages depend on this one
		for (String name : List.of(".discovery.MembershipServicesProperties", ".actuate.MembershipWebProperties")) {
			this.names
				.add(ClassUtils.resolveClassName(getClass().getPackageName() + name, getClass().getClassLoader()));
		}
		// switches of the test tools
		this.names.addProperty("test.defaults", Boolean.class);
		this.names.addProperty("simulation.seed", Long.class);
		this.names.addProperty("interop.required", Boolean.class);
		this.names.addProperty("interop.gopath", String.class);
		for (OptionalModule module : OptionalModule.ALL) {
			String properties = module.propertiesClass();
			if (!ClassUtils.isPresent(module.markerClass(), classes)) {
				this.missing.add(module);
			}
			else if (properties != null) {
				this.names.add(ClassUtils.resolveClassName(properties, classes));
			}
		}
	}

	private @Nullable String problem(Setting setting, List<Setting> settings) {

		for (OptionalModule module : this.missing) {
			for (String feature : module.features()) {
				if (setting.after(feature) != null) {
					return withoutModule(setting, module, feature, settings);
				}
			}
		}
		String name = this.names.find(setting);
		if (name == null) {
			return unknown(setting);
		}
		Setting winner = this.effective.getOrDefault(name, setting);
		if (setting.value().isEmpty() || !winner.source().equals(setting.source())) {
			return null;
		}
		refuseOtherProtocol(setting, name);
		// a list or map is reported once
		boolean first = winner.property().getName().equals(setting.property().getName());
		String reason = (first && !setting.value().equalsIgnoreCase("false")) ? withoutEffect(name) : null;
		return (reason != null) ? "has no effect: " + reason + "." : null;
	}

	private @Nullable String withoutModule(Setting setting, OptionalModule module, String feature,
			List<Setting> settings) {
		List<String> rest = setting.after(feature);
		if (rest == null || setting.value().isEmpty() || isPlaceholder(setting)) {
			return null;
		}
		for (Setting other : settings) {
			if (List.of("enabled").equals(other.after(feature))) {
				if (!other.isOff()) {
					break;
				}
				return (rest.equals(List.of("enabled")) || other.isLibraryDefault()) ? null
						: "has no effect: " + module.artifact() + " is not on the class path.";
			}
		}
		String suffix = (rest.isEmpty() || PropertyNames.isIndex(rest)) ? "" : ".";
		String written = setting.property().getName().subName(size(setting) - rest.size()).toString();
		throw module.missing(feature + suffix + written, "it");
	}

	private static int size(Setting setting) {
		return setting.property().getName().getNumberOfElements();
	}

	private @Nullable String unknown(Setting setting) {
		String prefix = "membership.";
		String group = this.names.findGroup(setting);
		if (group != null && setting.value().isEmpty()) {
			return null;
		}
		if ("seeds".equals(group)) {
			throw new ConfigException(setting.name(), "it is a group of properties, not a list of addresses.",
					"Use " + prefix + "join for the addresses of other members.");
		}
		String nearest = this.names.nearest(setting);
		if (group != null) {
			throw new ConfigException(setting.name(), "it is a group of properties and has no value.",
					"Set a property of the group, such as " + prefix + nearest + ".");
		}
		if (isPlaceholder(setting)) {
			return null;
		}
		String suggestion = "The nearest valid name is " + prefix + nearest + ".";
		if (isSecurity(String.join("", setting.elements()))
				|| (isSecurity(nearest.replace(".", "")) && PropertyNames.distance(setting, nearest) < 300)) {
			throw new ConfigException(setting.name(),
					"there is no such property, and ignoring it could leave the cluster unprotected.", suggestion);
		}
		return "is unknown and is ignored. " + suggestion;
	}

	private static boolean isSecurity(String letters) {
		return letters.matches("(leadership)?(encrypt|ssl|tls).*");
	}

	/** A key such as {@code MEMBERSHIP_ENCRYPTION_KEY} may feed another property. */
	private boolean isPlaceholder(Setting setting) {
		String placeholder = "${" + letters(setting.toString());
		if (this.environment instanceof ConfigurableEnvironment configurable) {
			for (PropertySource<?> source : configurable.getPropertySources()) {
				if (source instanceof MapPropertySource map) {
					for (String name : map.getPropertyNames()) {
						String text = (map.getProperty(name) instanceof CharSequence value) ? letters(value.toString())
								: "";
						if (text.contains(placeholder + "}") || text.contains(placeholder + ":")) {
							return true;
						}
					}
				}
			}
		}
		return false;
	}

	private static String letters(String text) {
		return text.replaceAll("[-_.\\[\\]]", "").toLowerCase(Locale.ROOT);
	}

	private void refuseOtherProtocol(Setting setting, String name) {
		String action = "Remove it, or set membership.protocol=serf.";
		if (!isMemberlist()) {
			if (name.equals("metadata")) {
				throw new ConfigException(name, "Serf's protocol uses the metadata for its tags.",
						"Use membership.tags, or set membership.protocol=memberlist.");
			}
		}

		else if (name.equals("tags")) {
			throw new ConfigException(name, "memberlist's protocol has no tags.",
					"Use membership.metadata, or set membership.protocol=serf.");
		}
		else if (SERF_FEATURES.contains(name) && !setting.isOff()) {
			throw new ConfigException(name, "memberlist's protocol does not have this feature.", action);
		}
	}

	private @Nullable String withoutEffect(String name) {

		if (isMemberlist() && isInAny(name, SERF_SETTINGS)) {
			return "it requires membership.protocol=serf";
		}
		for (String group : ON_BY_DEFAULT) {
			if (isIn(name, group) && isDisabled(group + ".enabled")) {
				return "membership." + group + ".enabled is false";
			}
		}
		for (List<String> requirement : REQUIREMENTS) {
			List<String> required = requirement.subList(1, requirement.size());
			if (isIn(name, requirement.get(0)) && !required.contains(name) && !isAnyOn(required)) {
				String prefix = "membership.";
				return "it requires " + prefix + String.join(" or " + prefix, required);
			}
		}
		return null;
	}

	private boolean isMemberlist() {
		Setting protocol = this.effective.get("protocol");
		return protocol != null && protocol.value().equalsIgnoreCase("memberlist");
	}

	private boolean isDisabled(String name) {
		Setting setting = this.effective.get(name);
		return setting != null && Setting.isFalse(setting.value());
	}

	/** What the test defaults turn off says nothing about the configuration. */
	private boolean isAnyOn(List<String> properties) {
		for (String name : properties) {
			Setting setting = this.effective.get(name);
			if (setting != null && (!setting.isOff() || setting.isLibraryDefault())) {
				return true;
			}
		}
		return false;
	}

	private static boolean isInAny(String name, List<String> groups) {
		for (String group : groups) {
			if (isIn(name, group)) {
				return true;
			}
		}
		return false;
	}

	private static boolean isIn(String name, String group) {
		return name.equals(group) || name.startsWith(group + ".");
	}

}
