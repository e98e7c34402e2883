package io.membership.bus.cache;

import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

import io.membership.bus.RemoteEvent;
import org.jspecify.annotations.Nullable;

/**
 * Remote event that evicts a cache entry. If the key's type is not supported, it clears
 * the whole cache instead.
 *
 * @param cache name of the cache
 * @param type type of the key; {@code null} for all entries
 * @param key the key as text
 */
@RemoteEvent
record CacheEviction(String cache, @Nullable String type, @Nullable String key) {

	/** The supported key types and their parsers. */
	private static final Map<Class<?>, Function<String, Object>> TYPES = Map.of(String.class, (text) -> text,
			Integer.class, Integer::valueOf, Long.class, Long::valueOf, UUID.class, UUID::fromString);

	static CacheEviction ofAll(String cache) {
		return new CacheEviction(cache, null, null);
	}

	static CacheEviction of(String cache, Object key) {
		return TYPES.containsKey(key.getClass())
				? new CacheEviction(cache, key.getClass().getSimpleName(), key.toString()) : ofAll(cache);
	}

	/** Returns the key, or {@code null} for all entries. */
	@Nullable Object decodedKey() {
		if (this.key == null) {
			return null;
		}
		for (Map.Entry<Class<?>, Function<String, Object>> known : TYPES.entrySet()) {
			if (known.getKey().getSimpleName().equals(this.type)) {
				return known.getValue().apply(this.key);
			}
		}
		return null;
	}

}
