package io.membership.spring.internal.context;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import io.membership.ConfigException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.NativeDetector;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

/**
 * Reports the {@code membership.*} settings that Spring Boot would ignore silently:
 * unknown keys, values of the wrong shape, and keys whose module is missing or which
 * belong to the other protocol. An unknown key is a warning, so that a rollback starts,
 * unless it is a near miss or concerns security; the others fail the startup. Values are
 * never reported. Unknown keys are detected only if the configuration metadata is
 * complete.
 * <p>
 * It also installs the {@link PropertyBindHandler}, because a factory post-processor
 * exists before any properties are bound.
 */
public final class PropertyCheck
		implements BeanFactoryPostProcessor, ConfigurationPropertiesBindHandlerAdvisor, AopInfrastructureBean {

	private static final Logger logger = LoggerFactory.getLogger(PropertyCheck.class);

	/** Features that memberlist's protocol does not have. */
	private static final List<String> SERF_ONLY_PROPERTIES = List.of("snapshot.path", "encryption.keyring-file",
			"seeds.mdns", "rpc.enabled", "event-handlers");

	/** The system properties of the simulator have no metadata. */
	private static final String SIMULATION_PREFIX = "simulation";

	private final Environment environment;

	public PropertyCheck(Environment environment) {
		this.environment = environment;
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beanFactory) {
		// A native image contains no configuration metadata. This check ran when the
		// image was built.
		if (!NativeDetector.inNativeImage()) {
			checkSettings(Objects.requireNonNullElse(beanFactory.getBeanClassLoader(), getClass().getClassLoader()))
				.forEach(logger::warn);
		}
	}

	@Override
	public BindHandler apply(BindHandler handler) {
		return new PropertyBindHandler(handler);
	}

	/**
	 * Checks all settings.
	 * @return the warnings
	 * @throws ConfigException if the startup must not continue
	 */
	List<String> checkSettings(ClassLoader classes) {
		List<Setting> settings = Setting.findEffective(this.environment);
		PropertyNames names = new PropertyNames(classes);
		if (!names.isComplete()) {
			logger.info("Misspelled membership.* properties are not detected, because jackson-core or a module's "
					+ "spring-configuration-metadata.json is missing, as in a shaded jar");
		}
		List<String> unchecked = new ArrayList<>(List.of(SIMULATION_PREFIX));
		for (OptionalModule module : OptionalModule.ALL) {
			if (!module.isPresent(classes)) {
				module.propertyPrefixes()
					.forEach((feature) -> rejectSettingsOfMissingModule(module, feature, settings));
				module.rejectConfiguredEndpoints(Binder.get(this.environment));
				unchecked.addAll(module.propertyPrefixes());
			}
		}
		rejectSettingsOfOtherProtocol(settings);
		List<String> warnings = new ArrayList<>();
		for (Setting setting : settings) {
			if (names.isUnknown(setting)
					&& unchecked.stream().allMatch((prefix) -> setting.elementsAfter(prefix) == null)) {
				rejectOrWarnOfUnknownSetting(setting, names, warnings);
			}
		}
		return warnings;
	}

	private void rejectSettingsOfMissingModule(OptionalModule module, String feature, List<Setting> settings) {
		if (Setting.matches(feature + ".enabled", settings, Setting::isEmptyOrFalse)) {
			return;
		}
		for (Setting setting : settings) {
			List<String> rest = setting.elementsAfter(feature);
			if (rest != null && !setting.value().isEmpty() && !setting.isTestDefault()
					&& !isReferencedByPlaceholder(setting)) {
				ConfigurationPropertyName name = setting.property().getName();
				String separator = (rest.isEmpty() || PropertyNames.isIndex(rest)) ? "" : ".";
				throw module.missingModuleException(
						feature + separator + name.subName(name.getNumberOfElements() - rest.size()), "it");
			}
		}
	}

	private void rejectOrWarnOfUnknownSetting(Setting setting, PropertyNames names, List<String> warnings) {
		String group = names.findGroup(setting);
		if (group != null && setting.value().isEmpty()) {
			return;
		}
		if ("seeds".equals(group)) {
			throw new ConfigException(setting.name(), "it is a group of properties, not a list of addresses.",
					advise("seeds", List.of(setting), "Use membership.join for the addresses of other members."));
		}
		String nearest = names.findNearestName(setting);
		if (group != null) {
			throw new ConfigException(setting.name(), "it is a group of properties and has no value.", advise(group,
					List.of(setting), "Set a property of the group, such as membership." + nearest + "."));
		}
		if (isReferencedByPlaceholder(setting)) {
			return;
		}
		names.rejectWrongShape(setting);
		String suggestion = "The nearest valid name is membership." + nearest + ".";
		if (isSecurityProperty(String.join("", setting.nameElements())) || (isSecurityProperty(nearest.replace(".", ""))
				&& PropertyNames.typoDistance(setting, nearest) < 300)) {
			throw new ConfigException(setting.name(),
					"there is no such property, and ignoring it could leave the cluster unprotected.", suggestion);
		}
		String intended = names.findNearMiss(setting);
		if (intended != null) {
			throw new ConfigException(setting.name(), "there is no such property, and it looks like a typo.",
					"Write membership." + intended + ", or rename the key if it is the application's own.");
		}
		warnings.add("The property " + setting + " is unknown and is ignored. " + suggestion + " It is set by "
				+ setting.origin() + ".");
	}

	/** A variable such as {@code MEMBERSHIP_SEEDS} can match a name by accident. */
	private String advise(String name, List<Setting> settings, String action) {
		if (Setting.matches(name, settings, this::isReferencedByPlaceholder)) {
			return "Rename the variable and the placeholder that reads it, so that they do not begin with MEMBERSHIP.";
		}
		boolean variable = Setting.matches(name, settings, Setting::fromEnvironmentVariable);
		return action + (variable ? " If the variable is the application's own, rename it." : "");
	}

	private static boolean isSecurityProperty(String letters) {
		return letters.matches("(encrypt|ssl|tls|rpcauth|transportcidr).*");
	}

	/**
	 * Returns whether another property reads this setting through a placeholder. A
	 * variable such as {@code MEMBERSHIP_ENCRYPTION_KEY} is then in use, although it is
	 * not a valid property itself.
	 */
	private boolean isReferencedByPlaceholder(Setting setting) {
		String name = normalizeName(setting.toString());
		if (this.environment instanceof ConfigurableEnvironment configurable) {
			for (PropertySource<?> source : configurable.getPropertySources()) {
				if (source instanceof MapPropertySource map) {
					// Read the underlying map, because getProperty() may try to decrypt a
					// value that is not in use, and fail.
					for (Map.Entry<String, Object> entry : map.getSource().entrySet()) {
						Object value = entry.getValue();
						String text = (value instanceof CharSequence) ? normalizeName(value.toString()) : "";
						// A setting must not count as a reference to itself. The
						// misspelled encryption.key=${MEMBERSHIP_ENCRYPTION_KEY} would
						// otherwise pass, and the member would run unencrypted.
						if ((text.contains("${" + name + "}") || text.contains("${" + name + ":"))
								&& !normalizeName(entry.getKey()).matches(Pattern.quote(name) + "\\d*")) {
							return true;
						}
					}
				}
			}
		}
		return false;
	}

	private static String normalizeName(String text) {
		return text.replaceAll("[-_.\\[\\]]", "").toLowerCase(Locale.ROOT);
	}

	private void rejectSettingsOfOtherProtocol(List<Setting> settings) {
		Predicate<Setting> hasValue = (setting) -> !setting.value().isEmpty();
		if (!Setting.matches("protocol", settings, (setting) -> setting.value().equalsIgnoreCase("memberlist"))) {
			if (Setting.matches("metadata", settings, hasValue)) {
				throw new ConfigException("metadata", "Serf's protocol uses the metadata for its tags.",
						advise("metadata", settings, "Use membership.tags, or set membership.protocol=memberlist."));
			}
			return;
		}
		if (Setting.matches("tags", settings, hasValue)) {
			throw new ConfigException("tags", "memberlist's protocol has no tags.",
					advise("tags", settings, "Use membership.metadata, or set membership.protocol=serf."));
		}
		for (String feature : SERF_ONLY_PROPERTIES) {
			if (Setting.matches(feature, settings, (setting) -> !setting.isEmptyOrFalse())) {
				throw new ConfigException(feature, "memberlist's protocol does not have this feature.",
						advise(feature, settings, "Remove it, or set membership.protocol=serf."));
			}
		}
	}

}
