package io.membership.gossip.internal;

import io.membership.internal.runtime.DropReason;

/**
 * Reasons for which the protocol, or a layer above it, drops a message that gossip has
 * decoded.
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
	/** A member's name is empty, too long, or not valid UTF-8. */
	NAME_INVALID,
	/** The member table is full. */
	MEMBER_LIMIT,
	/** The memory budget for members is exhausted. */
	MEMORY_LIMIT,
	/**
	 * An incarnation jumps into the range that is reserved to prevent overflow, or an
	 * unknown node is announced with incarnation 0.
	 */
	INCARNATION_RESERVED,
	/** A request to watch this member's process is malformed or names another member. */
	WATCH_REFUSED,

	/** The connections for watching a live member's process cannot be opened. */
	WATCH_FAILED,

	/** A Serf message or state cannot be decoded, or a user event is too large. */
	SERF_MESSAGE_INVALID,

	/** A Lamport time is implausibly far ahead. */
	CLOCK_JUMP,

	/**
	 * A query's reply address is invalid, or a relayed message is not a reply to a
	 * member.
	 */
	REPLY_REFUSED,

	/** A message of a state channel cannot be decoded. */
	CHANNEL_MESSAGE_INVALID,

	/** An update of the service catalog cannot be decoded or is invalid. */
	CATALOG_UPDATE_INVALID,

	/** A queue for the application's listeners or delegates is full. */
	APPLICATION_QUEUE_FULL

}
