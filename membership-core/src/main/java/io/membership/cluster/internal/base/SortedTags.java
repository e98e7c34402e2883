package io.membership.cluster.internal.base;

import java.io.Serializable;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * The tags of one member: an immutable map, sorted by name. Each member keeps the tags of
 * all others, so they are in one array and not in a node each.
 */
public final class SortedTags extends AbstractMap<String, String> implements Serializable {

	private static final long serialVersionUID = 1;

	/** The sorted names, followed by their values. */
	private final String[] texts;

	private SortedTags(Map<String, String> tags) {
		int size = tags.size();
		this.texts = tags.keySet().toArray(new String[2 * size]);
		Arrays.sort(this.texts, 0, size);
		for (int i = 0; i < size; i++) {
			this.texts[size + i] = Objects.requireNonNull(tags.get(this.texts[i]));
		}
	}

	/** Returns an immutable, sorted copy, or the map itself if it is one. */
	public static Map<String, String> copyOf(Map<String, String> tags) {
		if (tags instanceof SortedTags) {
			return tags;
		}
		return tags.isEmpty() ? Map.of() : new SortedTags(tags);
	}

	@Override
	public int size() {
		return this.texts.length / 2;
	}

	@Override
	public boolean containsKey(Object name) {
		return get(name) != null;
	}

	@Override
	public @Nullable String get(Object name) {
		int index = (name instanceof String) ? Arrays.binarySearch(this.texts, 0, size(), name) : -1;
		return (index >= 0) ? this.texts[size() + index] : null;
	}

	@Override
	public Set<Entry<String, String>> entrySet() {
		List<Entry<String, String>> entries = new ArrayList<>(size());
		for (int i = 0; i < size(); i++) {
			entries.add(Map.entry(this.texts[i], this.texts[size() + i]));
		}
		return new AbstractSet<>() {

			@Override
			public Iterator<Entry<String, String>> iterator() {
				return Collections.unmodifiableList(entries).iterator();
			}

			@Override
			public int size() {
				return entries.size();
			}

		};
	}

}
