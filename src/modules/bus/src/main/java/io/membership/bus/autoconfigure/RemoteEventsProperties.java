package io.membership.bus.autoconfigure;

import java.util.List;
import java.util.Set;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The {@code membership.remote-events.*} properties: events and evictions that reach the
 * other members.
 *
 * @param enabled Whether application events whose type is annotated with RemoteEvent, and
 * evictions from caches, reach the other members of the primary cluster. Set it to true
 * on all members that should take part. Requires Serf's protocol.
 * @param packages Comma-separated list of packages, subpackages included, or of single
 * types, which other members may send. The package of the application class unless set.
 * Keep the list short: anything on it can be created by every node that can join the
 * cluster.
 * @param caches Comma-separated list of caches. An eviction from one of them reaches the
 * caches of that name on all members. Leave out caches whose entries differ from member
 * to member; they would only lose entries.
 * @since 0.1.0
 */
@ConfigurationProperties("membership.remote-events")
public record RemoteEventsProperties(@DefaultValue("false") boolean enabled, @DefaultValue List<String> packages,
		@DefaultValue Set<String> caches) {

}
