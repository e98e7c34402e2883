package io.membership.channel;

import java.util.Map;
import java.util.function.Supplier;

import org.springframework.core.ParameterizedTypeReference;

/**
 * Creates {@linkplain ReplicatedMap replicated maps}. An auto-configured bean.
 * <p>
 * Members share a map if they use the same name and the same
 * {@code membership.maps.scope}. A map that is created while beans are built has the
 * cluster's entries before listeners, jobs and the web server start, and cannot be read
 * until it has fetched them. In a running application, {@code create} blocks until they
 * have arrived. If {@code membership.wait-for-join} is zero, nothing waits for other
 * members, and a read returns what has arrived so far. Thread-safe.
 *
 * @since 0.1.0
 */
public interface ReplicatedMaps {

	/**
	 * Creates this member's copy of a map. Another call with the same name and type, as
	 * from a bean that was refreshed, returns the same map.
	 * @param <V> the type of the values
	 * @param name 1 to 40 letters, digits, dots, hyphens and underscores
	 * @param type {@code String}, {@code byte[]}, or a type that the
	 * {@link io.membership.spring.PayloadCodec} supports
	 * @return the map
	 * @throws IllegalArgumentException if the name or the type is invalid
	 * @throws IllegalStateException if this member has a map of that name with another
	 * type, or already has 256 maps
	 */
	default <V> ReplicatedMap<V> create(String name, Class<V> type) {
		return create(name, type, Map::of);
	}

	/**
	 * Like {@link #create(String, Class)}, for a generic type.
	 * @param <V> the type of the values
	 * @param name the name of the map
	 * @param type the type of the values
	 * @return the map
	 */
	default <V> ReplicatedMap<V> create(String name, ParameterizedTypeReference<V> type) {
		return create(name, type, Map::of);
	}

	/**
	 * Like {@link #create(String, Class)}, with a loader that fills the map if no
	 * member's loader has. Members that start together may each call their loader. Any
	 * write or removal wins over a loaded entry. A map keeps its first loader. The
	 * startup runs loaders in the order of these calls, so one can read the maps before
	 * it.
	 * @param <V> the type of the values
	 * @param name the name of the map
	 * @param type the type of the values
	 * @param loader returns the initial entries, and may block; an exception fails the
	 * startup, or this call in a running application
	 * @return the map
	 */
	default <V> ReplicatedMap<V> create(String name, Class<V> type, Supplier<? extends Map<String, V>> loader) {
		return create(name, ParameterizedTypeReference.<V>forType(type), loader);
	}

	/**
	 * Like {@link #create(String, Class, Supplier)}, for a generic type.
	 * @param <V> the type of the values
	 * @param name the name of the map
	 * @param type the type of the values
	 * @param loader returns the initial entries
	 * @return the map
	 */
	<V> ReplicatedMap<V> create(String name, ParameterizedTypeReference<V> type,
			Supplier<? extends Map<String, V>> loader);

}
