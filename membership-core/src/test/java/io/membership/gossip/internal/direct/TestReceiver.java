package io.membership.gossip.internal.direct;

import java.net.InetSocketAddress;

/** A receiver that does not change. */
record TestReceiver(String name, InetSocketAddress address, boolean isSuspect, long reachedNanos) implements Receiver {

}
