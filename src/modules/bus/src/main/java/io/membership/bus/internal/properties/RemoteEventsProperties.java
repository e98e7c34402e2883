package io.membership.bus.internal.properties;

import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for remote events and cluster-wide cache eviction.
 *
 * @param enabled Whether to exchange RemoteEvent-annotated application events and cache
 * evictions with the other members of the cluster. Requires Serf's protocol. If false,
 * they stay in this application.
 * @param packages Comma-separated list of packages (including subpackages) or individual
 * types that other members may send, besides the types that listeners name. Defaults to
 * the package of the application class. Keep the list short: any node that can join the
 * cluster can instantiate the annotated types in it.
 * @param caches Comma-separated list of caches whose evictions are propagated to the
 * cache of the same name on all members with the same cache scope. Omit caches whose
 * entries are specific to one member.
 * @param cacheScope Scope of cache evictions, which apply only to members with the same
 * scope. Defaults to spring.application.name. Set the same value in applications that
 * evict each other's caches.
 */
@ConfigurationProperties("membership.remote-events")
public record RemoteEventsProperties(@DefaultValue("true") boolean enabled, @DefaultValue List<String> packages,
		@DefaultValue Set<String> caches, @Nullable String cacheScope) {

}
