package io.membership.gossip.internal.state;

import java.net.InetSocketAddress;

/**
 * Lets the rules of this package start a push/pull, which is built on top of them. Each
 * method acts at most once per second.
 */
public interface PushPullRequests {

	/** Returns whether the exchange has started. */
	boolean exchangeStateWith(InetSocketAddress address);

	void exchangeStateWithRandomPeer();

	/** Exchanges state with two random peers, and replaces those that fail. */
	void consultPeers();

}
