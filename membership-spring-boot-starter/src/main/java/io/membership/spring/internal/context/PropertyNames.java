package io.membership.spring.internal.context;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

import io.membership.ConfigException;
import io.membership.spring.internal.spi.PropertyValues;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

/**
 * The valid property names, without {@code membership.}. They are read from the
 * configuration metadata on the class path, so there is no list to maintain.
 */
final class PropertyNames {

	private static final String LIST_TYPE = "java\\.util\\.(List|Set).*";

	private final Map<String, String> typesByName = new TreeMap<>();

	private final Set<String> groups = new HashSet<>();

	/**
	 * Whether the metadata of the starter and of all present modules was found. A shaded
	 * jar retains only one metadata file, so valid names would look unknown.
	 */
	private final boolean complete;

	PropertyNames(ClassLoader classes) {
		if (ClassUtils.isPresent("tools.jackson.core.JsonParser", PropertyNames.class.getClassLoader())) {
			PropertyMetadata.forEach(classes, this::addProperty);
		}
		this.typesByName.keySet().removeAll(this.groups);
		this.complete = contains("enabled") && OptionalModule.ALL.stream()
			.filter((module) -> module.isPresent(classes))
			.allMatch((module) -> module.propertyPrefixes().stream().allMatch(this::contains));
	}

	private void addProperty(String name, String type) {
		this.typesByName.put(name, type);
		for (int dot = name.indexOf('.'); dot > 0; dot = name.indexOf('.', dot + 1)) {
			this.groups.add(name.substring(0, dot));
		}
	}

	boolean isComplete() {
		return this.complete;
	}

	/** Returns whether there is a property or a group with this name. */
	boolean contains(String name) {
		return this.typesByName.containsKey(name) || this.groups.contains(name);
	}

	/** Returns whether it is certain that Spring Boot does not bind a setting. */
	boolean isUnknown(Setting setting) {
		return this.complete && this.typesByName.entrySet().stream().noneMatch((property) -> {
			List<String> rest = setting.elementsAfter(property.getKey());
			return rest != null && hasShape(property.getValue(), setting, rest);
		});
	}

	/** Returns whether a setting is bound, in a group that is not disabled. */
	boolean isUsed(Setting setting, List<Setting> all) {
		return !isUnknown(setting) && this.groups.stream()
			.filter((group) -> setting.elementsAfter(group) != null && contains(group + ".enabled"))
			.noneMatch((group) -> Setting.matches(group + ".enabled", all,
					(flag) -> PropertyValues.isBoolean(flag.value(), false)));
	}

	/**
	 * Returns whether a setting is written as its property's type requires: as a map
	 * entry, a list element or a single value. A list as the value of a map entry does
	 * not fit, because Spring Boot would bind it to keys such as {@code default.0}.
	 */
	private static boolean hasShape(String type, Setting setting, List<String> rest) {
		if (type.startsWith("java.util.Map")) {
			return rest.isEmpty() ? setting.value().isEmpty() : !setting.name().contains("[0]");
		}
		return rest.isEmpty() || (type.matches(LIST_TYPE) && isIndex(rest));
	}

	/** Fails if a setting that cannot be bound begins with the name of a property. */
	void rejectWrongShape(Setting setting) {
		this.typesByName.forEach((name, type) -> {
			if (setting.elementsAfter(name) != null) {
				String form = type.matches(LIST_TYPE) ? "a list: membership.%s[0]=<value>."
						: "a single value: membership.%s=<value>.";
				if (type.startsWith("java.util.Map")) {
					form = "a single value for each key: membership.%s.<key>=<value>. Separate the parts of a value with commas.";
				}
				throw new ConfigException(name, "it cannot be written as " + setting + ".",
						"Set " + form.formatted(name));
			}
		});
	}

	/** Returns the group that a setting assigns a value to, or {@code null} for none. */
	@Nullable String findGroup(Setting setting) {
		for (String group : this.groups) {
			List<String> rest = setting.elementsAfter(group);
			if (rest != null && (rest.isEmpty() || isIndex(rest))) {
				return group;
			}
		}
		return null;
	}

	static boolean isIndex(List<String> elements) {
		return elements.size() == 1 && elements.get(0).matches("\\d+");
	}

	/**
	 * Returns the property that a setting would bind to but for one typo or its
	 * punctuation, or {@code null}. Two typos can already make the name of a later
	 * release, such as {@code min-delay} beside {@code max-delay}, and another first
	 * letter makes another word, such as {@code coin}.
	 */
	@Nullable String findNearMiss(Setting setting) {
		List<String> elements = setting.nameElements();
		for (int length = elements.size(); length > 0; length--) {
			String written = String.join("", elements.subList(0, length));
			for (Map.Entry<String, String> property : this.typesByName.entrySet()) {
				String valid = property.getKey().replaceAll("[-.]", "");
				if (written.regionMatches(0, valid, 0, 1) && isAtMostOneTypo(written, valid)
						&& hasShape(property.getValue(), setting, elements.subList(length, elements.size()))) {
					return property.getKey();
				}
			}
		}
		return null;
	}

	/** Swapping two letters takes two edits, but is one typo. */
	private static boolean isAtMostOneTypo(String written, String valid) {
		boolean sameLetters = Arrays.equals(written.chars().sorted().toArray(), valid.chars().sorted().toArray());
		return levenshteinDistance(written, valid) <= (sameLetters ? 2 : 1);
	}

	/** Returns the valid name that is nearest to an unknown one. */
	String findNearestName(Setting setting) {
		return this.typesByName.keySet()
			.stream()
			.min(Comparator.comparingInt((name) -> typoDistance(setting, name)))
			.orElse("");
	}

	/**
	 * Scores how far a setting is from a valid name: 100 for each typo, plus a tiebreaker
	 * below 100. If one name begins or ends with the other, as when a group is left out,
	 * that counts as two typos at most.
	 */
	static int typoDistance(Setting setting, String name) {
		String written = String.join("", setting.nameElements()).replaceAll("\\d+$", "");
		String valid = name.replace("-", "").replace(".", "");
		int edits = levenshteinDistance(written, valid);
		boolean overlaps = valid.startsWith(written) || valid.endsWith(written) || written.startsWith(valid)
				|| written.endsWith(valid);
		// The actual number of edits breaks ties.
		return (overlaps ? Math.min(edits, 2) : edits) * 100 + Math.min(edits, 99);
	}

	private static int levenshteinDistance(String from, String to) {
		int[] row = IntStream.rangeClosed(0, to.length()).toArray();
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
