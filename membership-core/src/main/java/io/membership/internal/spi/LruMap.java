package io.membership.internal.spi;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A bounded map that evicts the least recently used entry. Not thread-safe.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 */
public final class LruMap<K, V> extends LinkedHashMap<K, V> {

	private static final long serialVersionUID = 1L;

	private final int capacity;

	public LruMap(int capacity) {
		super(16, 0.75f, true);
		this.capacity = capacity;
	}

	@Override
	protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
		return size() > this.capacity;
	}

}
