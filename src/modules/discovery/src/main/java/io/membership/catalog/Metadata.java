package io.membership.catalog;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * An immutable map that is sorted by key and backed by two arrays. Every member holds one
 * for each instance in the cluster, and a tree would need five times the memory.
 */
final class Metadata extends AbstractMap<String, String> {

	private static final Metadata EMPTY = new Metadata(Map.of());

	private final String[] keys;

	private final String[] values;

	private Metadata(Map<String, String> sorted) {
		this.keys = sorted.keySet().toArray(String[]::new);
		this.values = sorted.values().toArray(String[]::new);
	}

	static Map<String, String> copyOf(Map<String, String> map) {
		if (map instanceof Metadata) {
			return map;
		}
		return map.isEmpty() ? EMPTY : new Metadata(new TreeMap<>(map));
	}

	@Override
	public @Nullable String get(@Nullable Object key) {
		int index = indexOf(key);
		return (index >= 0) ? this.values[index] : null;
	}

	@Override
	public boolean containsKey(@Nullable Object key) {
		return indexOf(key) >= 0;
	}

	private int indexOf(@Nullable Object key) {
		return (key instanceof String) ? Arrays.binarySearch(this.keys, key) : -1;
	}

	@Override
	public int size() {
		return this.keys.length;
	}

	@Override
	public Set<Entry<String, String>> entrySet() {
		return new AbstractSet<>() {

			@Override
			public Iterator<Entry<String, String>> iterator() {
				return IntStream.range(0, size()).mapToObj(Metadata.this::entryAt).iterator();
			}

			@Override
			public int size() {
				return Metadata.this.keys.length;
			}

		};
	}

	private Entry<String, String> entryAt(int index) {
		return new SimpleImmutableEntry<>(this.keys[index], this.values[index]);
	}

}
