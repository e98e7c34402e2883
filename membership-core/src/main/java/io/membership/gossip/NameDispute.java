package io.membership.gossip;

import io.membership.runtime.RateLimit;
import io.membership.wire.Message;
import io.membership.wire.Message.Alive;
import org.jspecify.annotations.Nullable;

/**
 * The claims of other addresses to the name of one node. Few nodes ever have any.
 * Confined to the event loop.
 */
final class NameDispute {

	/**
	 * Latest claim of this name by another address, to be honoured once that is allowed.
	 */
	Message.@Nullable Alive claim;

	long claimNanos;

	/**
	 * Whether a claimant has left before it got the name, and none has answered since.
	 */
	boolean claimWithdrawn;

	/** Whether the known address is being pinged before the name moves. */
	boolean claimInCheck;

	/** Whether the known address is being asked for the name. */
	boolean claimInquiry;

	/** Whether it is proven that the node is not at the known address any more. */
	boolean vacant;

	/** Whether a timer runs after which the claim is considered again. */
	boolean claimWaits;

	/** The incarnation of the former owner of the name; -1 if there was none. */
	long formerIncarnation = -1;

	/** When the name moved to the present address. */
	long movedNanos;

	long conflictNanos;

	boolean conflictReported;

	/** Exists once another node has claimed the name. */
	@Nullable RateLimit conflictWarnings;

}
