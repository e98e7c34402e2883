package io.membership.channel.internal.state;

import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannelConfig;
import io.membership.channel.internal.Audience;

/** What a channel keeps across the runs of its member. */
record ChannelDefinition(StateChannelConfig config, ReplicatedState state, Audience audience, ChannelCounters metrics) {
}
