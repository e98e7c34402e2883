package io.membership.bus.internal.cache;

import io.membership.bus.RemoteEvent;
import org.jspecify.annotations.Nullable;

/**
 * Remote event that reports evictions that the sender did not send to a member, which
 * then clears its caches.
 *
 * @param scope the scope of the sender; members with another scope ignore the event
 * @param member name of the member; {@code null} for all members
 */
@RemoteEvent
record EvictionsMissed(String scope, @Nullable String member) {

}
