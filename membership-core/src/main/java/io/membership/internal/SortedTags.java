package io.membership.internal;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

import io.membership.internal.spi.Secrets;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map of tags, sorted by name. A member holds one for each peer, so it is a
 * single array, and its strings are interned: most peers have the same names and values.
 */
public final class SortedTags extends AbstractMap<String, String> {

	/** Each name, followed by its value. */
	private final String[] namesAndValues;

	private SortedTags(Map<String, String> tags) {
		this.namesAndValues = new String[2 * tags.size()];
		int next = 0;
		for (Entry<String, String> tag : new TreeMap<String, String>(tags).entrySet()) {
			this.namesAndValues[next++] = tag.getKey().intern();
			this.namesAndValues[next++] = tag.getValue().intern();
		}
	}

	/** Returns an immutable copy, sorted by name. */
	public static Map<String, String> sorted(Map<String, String> tags) {
		if (tags instanceof SortedTags) {
			return tags;
		}
		return tags.isEmpty() ? Map.of() : new SortedTags(tags);
	}

	@Override
	public boolean containsKey(@Nullable Object name) {
		return get(name) != null;
	}

	@Override
	public void forEach(BiConsumer<? super String, ? super String> action) {
		for (int i = 0; i < this.namesAndValues.length; i += 2) {
			action.accept(this.namesAndValues[i], this.namesAndValues[i + 1]);
		}
	}

	@Override
	public @Nullable String get(@Nullable Object name) {
		for (int i = 0; i < this.namesAndValues.length; i += 2) {
			if (this.namesAndValues[i].equals(name)) {
				return this.namesAndValues[i + 1];
			}
		}
		return null;
	}

	@Override
	public Set<Entry<String, String>> entrySet() {
		String[] texts = this.namesAndValues;
		return new AbstractSet<>() {

			@Override
			public Iterator<Entry<String, String>> iterator() {
				return IntStream.range(0, size()).mapToObj((i) -> Map.entry(texts[2 * i], texts[2 * i + 1])).iterator();
			}

			@Override
			public boolean contains(@Nullable Object entry) {
				return entry instanceof Entry<?, ?> tag && tag.getValue() != null
						&& tag.getValue().equals(get(tag.getKey()));
			}

			@Override
			public int size() {
				return texts.length / 2;
			}

		};
	}

	/** Masks secrets. */
	@Override
	public String toString() {
		return Secrets.mask(this).toString();
	}

}
