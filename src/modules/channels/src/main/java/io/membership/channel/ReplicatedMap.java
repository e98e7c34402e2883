package io.membership.channel;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

/**
 * A map of which each member holds a complete copy in memory. It is not a database: it
 * has no transactions, no compare-and-set, no partitioning and no files.
 * <p>
 * A write changes the local copy immediately, and reaches the other members in the
 * background. The last write to a key wins. A write that is made after another has
 * arrived counts as later, whatever the clocks say. Each change is published as a
 * {@link ReplicatedMapEvent}.
 * <p>
 * Thread-safe. No method waits for the network. Readers on a member share the value
 * objects, and must not modify them.
 * <p>
 * Until the startup has fetched the cluster's entries, as in a {@code @PostConstruct}
 * method, a write is kept, but a read throws an {@link IllegalStateException}. A write
 * after the member's final stop, as in a {@code @PreDestroy} method, is lost and logs a
 * warning.
 *
 * @param <V> the type of the values
 * @since 0.1.0
 * @see ReplicatedMaps
 */
public interface ReplicatedMap<V> {

	/**
	 * Returns the value of a key in the local copy.
	 * @param key the key
	 * @return the value; {@code null} if there is none, or it has expired
	 * @throws IllegalStateException if this member cannot decode the value. A {@code put}
	 * or {@code remove} of the key repairs that
	 */
	@Nullable V get(String key);

	/**
	 * Sets the value of a key until it is replaced or removed.
	 * @param key the key
	 * @param value the value, of which the map stores a copy
	 * @throws IllegalArgumentException if the value cannot be encoded and decoded again,
	 * if it or a part of it would be decoded as another class, such as its superclass, or
	 * if the key and the encoded value together exceed 64 KiB
	 * @throws IllegalStateException if the values of all maps would exceed their limit.
	 * Removed and expired keys do not count
	 */
	void put(String key, V value);

	/**
	 * Like {@link #put(String, Object)}, for a value that expires.
	 * @param key the key
	 * @param value the value
	 * @param timeToLive the time after which the key is removed; must be positive
	 */
	void put(String key, V value, Duration timeToLive);

	/**
	 * Removes a key. That includes an earlier write that has yet to arrive.
	 * @param key the key
	 */
	void remove(String key);

	/**
	 * Returns a live, read-only view of the local copy. Its iterators are weakly
	 * consistent, and have no defined order. The view can be obtained at any time, but
	 * reading it before the fetch throws, except for {@code toString}, {@code hashCode},
	 * and a Micrometer gauge. The view includes the key of a value that this member
	 * cannot decode, and only asking for that value throws an
	 * {@link IllegalStateException}.
	 * @return the view
	 */
	Map<String, V> asMap();

	/**
	 * Waits until this member's writes so far would survive its crash.
	 * @return completes or fails as {@link StateChannel#flush()} does
	 */
	CompletableFuture<@Nullable Void> flush();

}
