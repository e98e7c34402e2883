package io.membership.coordination;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;

import io.membership.Subscription;

/** The keys whose owners the application watches. Thread-safe. */
final class WatchedKeys {

	/** How often each is watched. */
	private final ConcurrentMap<OwnedKey, Integer> keys = new ConcurrentHashMap<>();

	/** Keys for which a watch was added since the previous poll. */
	private final Set<OwnedKey> news = ConcurrentHashMap.newKeySet();

	Subscription add(OwnedKey ownedKey) {
		this.news.add(ownedKey);
		this.keys.merge(ownedKey, 1, Integer::sum);
		AtomicBoolean open = new AtomicBoolean(true);
		return () -> {
			if (open.compareAndSet(true, false)) {
				this.keys.computeIfPresent(ownedKey, (key, count) -> (count > 1) ? count - 1 : null);
			}
		};
	}

	/** Returns whether a new watcher has yet to be notified of a key's current owner. */
	boolean takeNew(OwnedKey ownedKey) {
		return this.news.remove(ownedKey);
	}

	Set<OwnedKey> all() {
		return this.keys.keySet();
	}

}
