package io.membership.channel.internal;

import org.jspecify.annotations.Nullable;

/**
 * What the endpoint and the meters show of a channel.
 *
 * @param name the name of the channel
 * @param caughtUp whether it has the cluster's state, or knows that there is none
 * @param bytes the memory of a {@link SizedState}, or else the size of a state without a
 * digest when it was last compared; {@code null} if it is unknown
 * @param bytesSent the bytes of changes and exchanges sent
 * @param bytesReceived the bytes of changes and exchanges received
 */
public record ChannelStatus(String name, boolean caughtUp, @Nullable Long bytes, long bytesSent, long bytesReceived) {
}
