package io.membership.gossip;

/**
 * Listens for nodes that use the same name. Called off the event loop.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface ConflictDelegate {

	/**
	 * Called when a node with another address claims the name of a known member. The
	 * known member is kept. Notifications of repeated claims are rate limited.
	 * @param existing the known member, which may be the local one
	 * @param other the node that claims the same name
	 */
	void conflict(Member existing, Member other);

}
