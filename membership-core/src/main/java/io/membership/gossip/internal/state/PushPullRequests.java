package io.membership.gossip.internal.state;

import java.net.InetSocketAddress;

/**
 * Lets the rules of this package start a push/pull, which is built on top of them. Each
 * method starts at most one per second.
 */
public interface PushPullRequests {

	void exchangeStateWith(InetSocketAddress address);

	void exchangeStateWithRandomPeer();

}
