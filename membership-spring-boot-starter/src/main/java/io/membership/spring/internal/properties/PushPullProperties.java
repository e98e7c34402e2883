package io.membership.spring.internal.properties;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * Exchange of the full state with a random member, which repairs what gossip missed.
 *
 * @param interval Time between exchanges of the full state. It grows with the cluster:
 * above 32 members, each doubling adds one interval. Lower it to converge faster after
 * packet loss; each exchange transfers the state of all members over TCP. Zero disables
 * periodic exchanges.
 */
public record PushPullProperties(@Nullable Duration interval) {

}
