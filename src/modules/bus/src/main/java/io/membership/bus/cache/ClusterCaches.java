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
 * Evicts entries of caches on all members. An eviction from one of the caches in
 * {@code membership.remote-events.caches}, by an annotation or by a call, reaches the
 * others by itself; with this bean, members that do not have the cache can evict its
 * entries, too. In a transaction, the other members evict after the commit. Thread-safe.
 *
 * @since 0.1.0
 */
public final class ClusterCaches implements ApplicationListener<ApplicationEvent>, AopInfrastructureBean {

	private final Set<String> names;

	private final Consumer<Object> events;

	private final List<CacheManager> managers = new CopyOnWriteArrayList<>();

	/** The caches whose entries this thread evicts at the moment. */
	private final ThreadLocal<Set<String>> evicting = ThreadLocal.withInitial(HashSet::new);

	/**
	 * Creates the caches.
	 * @param names the names of the caches of this application that follow the others
	 * @param events sends an event to all other members
	 */
	public ClusterCaches(Set<String> names, Consumer<Object> events) {
		this.names = Set.copyOf(names);
		this.events = events;
	}

	/**
	 * Evicts an entry on all members. If the key is neither a string, an integer, a long
	 * nor a UUID, the other members evict all entries of the cache.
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
	 * Begins an eviction on this thread. A cache manager can be built on others, whose
	 * caches then evict the same entries, which is no news for the other members.
	 * @param cache name of the cache
	 * @return whether the eviction is not a part of another one; {@link #end} it then
	 */
	boolean begin(String cache) {
		return this.evicting.get().add(cache);
	}

	void end(String cache) {
		this.evicting.get().remove(cache);
	}

	/** Tells the other members of an eviction; without a key, of all entries. */
	void evicted(String cache, @Nullable Object key) {
		CacheEviction eviction = (key != null) ? CacheEviction.of(cache, key) : CacheEviction.ofAll(cache);
		AfterCommit.run(() -> this.events.accept(eviction));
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
