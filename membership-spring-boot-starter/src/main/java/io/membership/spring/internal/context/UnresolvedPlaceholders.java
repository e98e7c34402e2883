package io.membership.spring.internal.context;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.membership.ConfigException;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Rejects unresolved placeholders. Spring Boot binds them literally, so that
 * {@code ${GOSSIP_KEY}} would count as a key, an address or a name.
 */
public final class UnresolvedPlaceholders {

	private static final Pattern PLACEHOLDER_PATTERN = Pattern.compile("\\$\\{([^${}:]{1,100})}");

	/** A shell may resolve variables in these when the handler runs. */
	private static final Pattern SHELL_COMMAND_PROPERTY_PATTERN = Pattern.compile("(?i)event[-._]?handlers.*");

	private UnresolvedPlaceholders() {
	}

	/**
	 * Checks all properties of the starter but the commands of event handlers.
	 * @return their values by their names without the prefix, with placeholders resolved
	 * @throws ConfigException for the first property with a placeholder
	 */
	public static Map<String, String> requireResolvedValues(Environment environment) {
		Map<String, String> values = Binder.get(environment)
			.bind("membership", Bindable.mapOf(String.class, String.class))
			.orElseGet(Map::of);
		values.forEach((name, value) -> {
			Matcher placeholder = PLACEHOLDER_PATTERN.matcher(value);
			if (placeholder.find() && !SHELL_COMMAND_PROPERTY_PATTERN.matcher(name).matches()) {
				String variable = placeholder.group(1);
				// the binder writes the index of an element as a name
				throw new ConfigException(name.replaceAll("\\.(\\d+)(?=\\.|$)", "[$1]"),
						"nothing resolves its placeholder ${" + variable + "}.",
						"Set " + variable + " as an environment variable or a property.");
			}
		});
		return values;
	}

}
