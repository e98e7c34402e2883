package io.membership.spring.internal.context;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.membership.spring.internal.spi.PropertyValues;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * A {@code membership.*} key as the application has written it.
 *
 * @param nameElements the elements of the name after {@code membership.}, in lower case
 * without dashes
 * @param property the key and its raw value
 * @param value the value with placeholders resolved; may be a secret
 * @param propertySourceName the name of its property source
 * @param fromEnvironmentVariable whether it is an environment variable
 */
public record Setting(List<String> nameElements, ConfigurationProperty property, String value,
		String propertySourceName, boolean fromEnvironmentVariable) {

	private static final ConfigurationPropertyName ROOT_PREFIX = ConfigurationPropertyName.of("membership");

	/**
	 * Matches the variables that Kubernetes injects for a Service called
	 * {@code membership} or {@code membership-*}, such as
	 * {@code MEMBERSHIP_SERVICE_HOST}.
	 */
	private static final Pattern KUBERNETES_SERVICE_LINK_PATTERN = Pattern
		.compile(".*\\.(service\\.(host|port)(\\..+)?|port\\[\\d+]\\.(tcp|udp|sctp)(\\.(proto|port|addr))?)");

	/**
	 * Returns the settings that no other one overrides, those with the highest precedence
	 * first. An overridden value is not even read, because decrypting it could fail.
	 */
	public static List<Setting> findEffective(Environment environment) {
		List<Setting> settings = new ArrayList<>();
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
			if (source instanceof IterableConfigurationPropertySource names
					&& source.getUnderlyingSource() instanceof PropertySource<?> underlying) {
				List<Setting> higher = List.copyOf(settings);
				names.stream()
					.filter(ROOT_PREFIX::isAncestorOf)
					.filter((name) -> higher.stream().noneMatch((setting) -> setting.overrides(name, underlying)))
					.flatMap((name) -> Stream.ofNullable(source.getConfigurationProperty(name)))
					.forEach((property) -> settings.add(of(property, underlying, environment)));
			}
		}
		settings.removeIf(Setting::isKubernetesServiceLink);
		return settings;
	}

	/**
	 * Returns whether this setting hides a name in a source of lower precedence. List
	 * indexes are ignored, because Spring Boot replaces a list as a whole. Dots are
	 * ignored only if either name is an environment variable, where an underscore can
	 * stand for a dot or a dash.
	 */
	private boolean overrides(ConfigurationPropertyName name, PropertySource<?> source) {
		boolean variable = this.fromEnvironmentVariable || source instanceof SystemEnvironmentPropertySource;
		String ignored = "\\[\\d+]$|" + (variable ? "[-.]" : "-");
		return name().replaceAll(ignored, "").equals(name.subName(1).toString().replaceAll(ignored, ""));
	}

	/**
	 * Tests the setting with the highest precedence for a property. Returns {@code false}
	 * if the property is not set.
	 */
	static boolean matches(String name, List<Setting> settings, Predicate<Setting> condition) {
		return settings.stream().filter((setting) -> setting.elementsAfter(name) != null).limit(1).anyMatch(condition);
	}

	private static Setting of(ConfigurationProperty property, PropertySource<?> source, Environment environment) {
		ConfigurationPropertyName name = property.getName();
		int size = name.getNumberOfElements();
		List<String> elements = IntStream.range(1, size).mapToObj((i) -> name.getElement(i, Form.UNIFORM)).toList();
		Object raw = property.getValue();
		// A JSON source can hold an empty map or list, which counts as an empty value.
		String value = (raw instanceof CharSequence || raw instanceof Boolean || raw instanceof Number)
				? resolvePlaceholders(raw.toString(), environment) : "";
		return new Setting(elements, property, value, source.getName(),
				source instanceof SystemEnvironmentPropertySource);
	}

	private static String resolvePlaceholders(String text, Environment environment) {
		try {
			return environment.resolvePlaceholders(text).strip();
		}
		catch (IllegalArgumentException ex) {
			// The placeholder is circular. Spring Boot reports that when it binds the
			// value.
			return text;
		}
	}

	/**
	 * Matches this name against a property or group, following relaxed binding.
	 * @param canonical a name without {@code membership.}
	 * @return the elements after that name, or {@code null} if this one does not begin
	 * with it
	 */
	@Nullable List<String> elementsAfter(String canonical) {
		if (!canonical.regionMatches(0, this.nameElements.get(0), 0, 1)) {
			return null;
		}
		List<String> rest = stripPrefix(canonical.replace("-", ""));
		// Spring Boot binds both MEMBERSHIP_BINDPORT and MEMBERSHIP_BIND_PORT to
		// bind-port.
		return (rest == null && this.fromEnvironmentVariable) ? stripPrefix(canonical.replace('-', '.')) : rest;
	}

	private @Nullable List<String> stripPrefix(String dotted) {
		List<String> prefix = List.of(dotted.split("\\.", -1));
		int size = this.nameElements.size();
		return (prefix.size() <= size && this.nameElements.subList(0, prefix.size()).equals(prefix))
				? this.nameElements.subList(prefix.size(), size) : null;
	}

	/**
	 * Returns the name as Spring Boot normalizes it, without {@code membership.}. For
	 * example, {@code MEMBERSHIP_BIND_PORT} becomes {@code bind.port}.
	 */
	public String name() {
		return this.property.getName().subName(1).toString();
	}

	String origin() {
		return Objects.toString(this.property.getOrigin(), this.propertySourceName);
	}

	/** Returns whether Kubernetes has injected this variable for a Service. */
	private boolean isKubernetesServiceLink() {
		String name = this.property.getName().toString();
		return this.fromEnvironmentVariable && (KUBERNETES_SERVICE_LINK_PATTERN.matcher(name).matches()
				|| (name.endsWith(".port") && this.value.matches("(tcp|udp|sctp)://.*")));
	}

	/**
	 * Returns whether this is one of the test starter's defaults, which can include
	 * properties of modules that are absent.
	 */
	boolean isTestDefault() {
		return this.propertySourceName.equals("membershipTestDefaults");
	}

	boolean isEmptyOrFalse() {
		return this.value.isEmpty() || PropertyValues.isBoolean(this.value, false);
	}

	@Override
	public String toString() {
		return "membership." + name();
	}

}
