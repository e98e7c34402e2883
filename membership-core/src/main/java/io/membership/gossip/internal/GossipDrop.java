package io.membership.gossip.internal;

import io.membership.internal.runtime.DropReason;

/**
 * Reasons for which the protocol drops a successfully decoded message.
 */
public enum GossipDrop implements DropReason {

	/** A ping or a packet is addressed to another node. */
	WRONG_NODE,
	/** An address is not usable, or a member's address is not in an allowed network. */
	ADDRESS_NOT_ALLOWED,
	/**
	 * An address of a member now belongs to another node, which may be in another
	 * cluster.
	 */
	ADDRESS_REUSED,

	/** A member's metadata is over 512 bytes. */
	METADATA_TOO_LARGE,
	/** A member's name is empty or over its limit. */
	NAME_INVALID,
	/** The member table is full. */
	MEMBER_LIMIT,
	/** The memory budget for members is exhausted. */
	MEMORY_LIMIT,
	/** An incarnation is in the range that is reserved to prevent overflow. */
	INCARNATION_RESERVED,
	/** A request to watch this member's process is malformed or names another member. */
	WATCH_REFUSED,

	/** The connections for watching a live member's process cannot be opened. */
	WATCH_FAILED,

	/** The queue for the application's listeners is full. */
	APPLICATION_QUEUE_FULL

}
