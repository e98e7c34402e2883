package io.membership.cluster.internal.config;

import io.membership.cluster.GossipHooks;
import io.membership.gossip.AliveDelegate;
import io.membership.gossip.GossipObserver;
import io.membership.gossip.MergeDelegate;
import org.jspecify.annotations.Nullable;

/** The values of {@link GossipHooks}. */
public record DefaultGossipHooks(@Nullable MergeDelegate merge, @Nullable AliveDelegate alive,
		@Nullable GossipObserver observer) implements GossipHooks {

}
