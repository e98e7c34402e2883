package io.membership.bus.internal.cache;

import java.util.List;

import io.membership.bus.RemoteEvent;
import org.jspecify.annotations.Nullable;

/**
 * Remote event that evicts a cache entry, or all of them.
 *
 * @param scope the scope of the sender; members with another scope ignore the event
 * @param cache name of the cache
 * @param key the key as {@link CacheKeys} encodes it; {@code null} for all entries
 */
@RemoteEvent
record CacheEviction(String scope, String cache, @Nullable List<String> key) {

}
