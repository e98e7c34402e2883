package io.membership.spring.autoconfigure;

import java.lang.reflect.Parameter;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;

/**
 * The valid property names, without {@code membership.}. They are read from the records
 * that Spring Boot binds, so there is no list to maintain.
 */
final class PropertyNames {

	private final Map<String, Class<?>> types = new LinkedHashMap<>();

	private final Set<String> groups = new HashSet<>();

	/** Adds the properties of a {@link ConfigurationProperties} record. */
	void add(Class<?> properties) {
		String prefix = properties.getAnnotation(ConfigurationProperties.class).value() + ".";
		add(prefix.substring("membership.".length()), properties);
	}

	private void add(String prefix, Class<?> group) {
		if (!prefix.isEmpty()) {
			this.groups.add(prefix.substring(0, prefix.length() - 1));
		}
		for (Parameter parameter : BeanUtils.getResolvableConstructor(group).getParameters()) {
			String name = prefix + DataObjectPropertyName.toDashedForm(parameter.getName());
			if (parameter.getType().isRecord()) {
				add(name + ".", parameter.getType());
			}
			else {
				addProperty(name, parameter.getType());
			}
		}
	}

	void addProperty(String name, Class<?> type) {
		this.types.put(name, type);
	}

	/** Returns the property that a setting is bound to, or {@code null} for none. */
	@Nullable String find(Setting setting) {
		for (Map.Entry<String, Class<?>> entry : this.types.entrySet()) {
			List<String> rest = setting.after(entry.getKey());
			if (rest != null && (rest.isEmpty() || entry.getValue() == Map.class
					|| (Collection.class.isAssignableFrom(entry.getValue()) && isIndex(rest)))) {
				return entry.getKey();
			}
		}
		return null;
	}

	/** Returns the group that a setting assigns a value to, or {@code null} for none. */
	@Nullable String findGroup(Setting setting) {
		for (String group : this.groups) {
			List<String> rest = setting.after(group);
			if (rest != null && (rest.isEmpty() || isIndex(rest))) {
				return group;
			}
		}
		return null;
	}

	static boolean isIndex(List<String> elements) {
		return elements.size() == 1 && elements.get(0).matches("\\d+");
	}

	/** Returns the valid name that is nearest to an unknown one. */
	String nearest(Setting setting) {
		String nearest = "";
		int least = Integer.MAX_VALUE;
		for (String name : this.types.keySet()) {
			int distance = distance(setting, name);
			if (distance < least) {
				nearest = name;
				least = distance;
			}
		}
		return nearest;
	}

	/**
	 * Returns 100 for each typo between two names. A name that is cut short, is too long
	 * or is in the wrong group counts as two.
	 */
	static int distance(Setting setting, String name) {
		String written = String.join("", setting.elements()).replaceAll("\\d+$", "");
		String valid = name.replace("-", "").replace(".", "");
		int edits = edits(written, valid);
		boolean overlaps = valid.startsWith(written) || valid.endsWith(written) || written.startsWith(valid)
				|| written.endsWith(valid);
		// the number of edits breaks ties
		return (overlaps ? Math.min(edits, 2) : edits) * 100 + Math.min(edits, 99);
	}

	/** The Levenshtein distance. */
	private static int edits(String from, String to) {
		int[] row = new int[to.length() + 1];
		for (int j = 0; j < row.length; j++) {
			row[j] = j;
		}
		for (int i = 0; i < from.length(); i++) {
			int diagonal = row[0]++;
			for (int j = 1; j < row.length; j++) {
				int replaced = diagonal + ((from.charAt(i) == to.charAt(j - 1)) ? 0 : 1);
				diagonal = row[j];
				row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
			}
		}
		return row[to.length()];
	}

}
