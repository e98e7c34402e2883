package io.membership.gossip.internal.table;

import java.net.InetSocketAddress;

import io.membership.internal.runtime.RateLimit;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.Message.Alive;
import org.jspecify.annotations.Nullable;

/**
 * Claims by other addresses to one node's name. Few nodes ever have any. Confined to the
 * event loop.
 */
public final class NameDispute {

	/**
	 * Latest claim of this name by another address, to be granted once that is allowed.
	 */
	public Message.@Nullable Alive claim;

	public long claimNanos;

	/**
	 * Whether a claimant has left before it got the name, and none has answered since.
	 */
	public boolean claimWithdrawn;

	/** Whether the known address is being pinged before the name moves. */
	public boolean claimInCheck;

	/** Whether the known address is being asked for the name. */
	public boolean ownerCheckPending;

	/** Whether it is proven that the node is not at the known address any more. */
	public boolean vacant;

	/** Whether a timer runs after which the claim is considered again. */
	public boolean claimWaits;

	/** The incarnation of the former holder of the name; -1 if there was none. */
	public long formerIncarnation = -1;

	/** When the name moved to the current address. */
	public long movedNanos;

	/** The address that last claimed the name in vain, and when. */
	public @Nullable InetSocketAddress rival;

	public long rivalNanos;

	public long conflictNanos;

	public boolean conflictReported;

	/** Exists once another node has claimed the name. */
	public @Nullable RateLimit conflictWarnings;

}
