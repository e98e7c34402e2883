package io.membership.bus.cache;

/**
 * Evicts cache entries on all members with the same
 * {@code membership.remote-events.cache-scope}. Evictions from the caches listed in
 * {@code membership.remote-events.caches} are propagated automatically, whether they are
 * triggered by an annotation or by a call. Use this bean to evict entries from a member
 * that does not have the cache itself. Inside a transaction, every member evicts
 * immediately, and again when the transaction ends. Thread-safe.
 *
 * @since 0.1.0
 */
public interface ClusterCaches {

	/**
	 * Evicts an entry on all members that list the cache. A key can be a string, a
	 * number, a {@code UUID}, an enum or a {@code java.time} value, or a record, list or
	 * set of such values. For an unsupported key, the other members clear the whole
	 * cache.
	 * @param cache name of the cache
	 * @param key the key of the entry
	 */
	void evict(String cache, Object key);

	/**
	 * Evicts all entries of a cache on all members that list it.
	 * @param cache name of the cache
	 */
	void clear(String cache);

}
