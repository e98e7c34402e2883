package io.membership.bus.cache;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import io.membership.bus.ReceivedRemoteEvent;
import io.membership.bus.RemoteEventsLostEvent;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;

/**
 * Evicts cache entries on all members. Evictions from the caches listed in
 * {@code membership.remote-events.caches} are propagated automatically, whether they are
 * triggered by an annotation or by a call. Use this bean to evict entries from a member
 * that does not have the cache itself. Inside a transaction, the other members evict
 * after the commit. Thread-safe.
 *
 * @since 0.1.0
 */
public final class ClusterCaches implements ApplicationListener<ApplicationEvent>, AopInfrastructureBean {

	private final Set<String> names;

	private final Consumer<Object> events;

	private final List<CacheManager> managers = new CopyOnWriteArrayList<>();

	/** The caches for which the current thread has an eviction in progress. */
	private final ThreadLocal<Set<String>> evicting = ThreadLocal.withInitial(HashSet::new);

	/**
	 * Creates an instance.
	 * @param names the local caches to which remote evictions apply
	 * @param events sends an event to all other members
	 */
	public ClusterCaches(Set<String> names, Consumer<Object> events) {
		this.names = Set.copyOf(names);
		this.events = events;
	}

	/**
	 * Evicts an entry on all members. If the key is not a {@code String},
	 * {@code Integer}, {@code Long} or {@code UUID}, the other members clear the whole
	 * cache.
	 * @param cache name of the cache
	 * @param key the key of the entry
	 */
	public void evict(String cache, Object key) {
		evictHere(cache, key);
		evicted(cache, key);
	}

	/**
	 * Evicts all entries of a cache on all members.
	 * @param cache name of the cache
	 */
	public void clear(String cache) {
		evictHere(cache, null);
		evicted(cache, null);
	}

	/** Adds a cache manager of this application. */
	void add(CacheManager manager) {
		this.managers.add(manager);
	}

	boolean contains(String cache) {
		return this.names.contains(cache);
	}

	/**
	 * Marks the start of an eviction on the current thread. A cache manager may delegate
	 * to other managers, and their nested evictions must not be sent again.
	 * @param cache name of the cache
	 * @return {@code true} if this is the outermost eviction, in which case the caller
	 * must call {@link #end}
	 */
	boolean begin(String cache) {
		return this.evicting.get().add(cache);
	}

	void end(String cache) {
		this.evicting.get().remove(cache);
	}

	/** Sends an eviction to the other members. A null key means all entries. */
	void evicted(String cache, @Nullable Object key) {
		CacheEviction eviction = (key != null) ? CacheEviction.of(cache, key) : CacheEviction.ofAll(cache);
		this.events.accept(eviction);
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		if (event instanceof ReceivedRemoteEvent<?> received && received.getPayload() instanceof CacheEviction remote) {
			evictHere(remote.cache(), remote.decodedKey());
		}
		else if (event instanceof RemoteEventsLostEvent) {
			this.names.forEach((name) -> evictHere(name, null));
		}
	}

	private void evictHere(String name, @Nullable Object key) {
		if (!contains(name) || !begin(name)) {
			return;
		}
		try {
			for (CacheManager manager : this.managers) {
				Cache cache = manager.getCache(name);
				if (cache != null && key != null) {
					cache.evict(key);
				}
				else if (cache != null) {
					cache.clear();
				}
			}
		}
		finally {
			end(name);
		}
	}

}
