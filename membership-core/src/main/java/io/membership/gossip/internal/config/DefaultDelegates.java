package io.membership.gossip.internal.config;

import io.membership.gossip.AliveDelegate;
import io.membership.gossip.BroadcastDelegate;
import io.membership.gossip.ConflictDelegate;
import io.membership.gossip.Delegates;
import io.membership.gossip.EventDelegate;
import io.membership.gossip.GossipObserver;
import io.membership.gossip.MergeDelegate;
import io.membership.gossip.MetadataDelegate;
import io.membership.gossip.PingDelegate;
import io.membership.gossip.UserDelegate;
import org.jspecify.annotations.Nullable;

/** The values of {@link Delegates}. */
public record DefaultDelegates(@Nullable EventDelegate events, @Nullable UserDelegate user,
		@Nullable MetadataDelegate metadata, @Nullable BroadcastDelegate broadcasts,
		@Nullable ConflictDelegate conflict, @Nullable MergeDelegate merge, @Nullable AliveDelegate alive,
		@Nullable PingDelegate ping, @Nullable GossipObserver observer) implements Delegates {

}
