package io.membership.channel;

import java.net.InetSocketAddress;
import java.util.Map;

/**
 * A member of the cluster as its channels see it. An immutable snapshot. Names and tags
 * are untrusted text.
 *
 * @since 0.1.0
 */
public interface ChannelMember {

	/**
	 * Returns the name.
	 * @return the name, unique in the cluster
	 */
	String name();

	/**
	 * Returns the address of its gossip layer.
	 * @return the address
	 */
	InetSocketAddress address();

	/**
	 * Returns the tags.
	 * @return the tags by name
	 */
	Map<String, String> tags();

	/**
	 * Returns whether the member supports channels.
	 * @return whether it has an open channel
	 */
	boolean channels();

	/**
	 * Identifies the run of a member: one that starts again under its name has a larger
	 * number, unless its clock was set back.
	 * @return the time at which the run began, in milliseconds by the member's own clock,
	 * if it has opened a channel in this run; otherwise 0. Untrusted
	 */
	default long channelsSince() {
		return 0;
	}

	/**
	 * Returns whether the member belongs to the cluster.
	 * @return {@code true} for alive and leaving members
	 */
	boolean isPresent();

	/**
	 * Returns whether the member left, gracefully or forced by an operator.
	 * @return whether it has left
	 */
	boolean hasLeft();

	/**
	 * Returns whether the member failed and is not forgotten yet.
	 * @return whether it has failed
	 */
	boolean hasFailed();

}
