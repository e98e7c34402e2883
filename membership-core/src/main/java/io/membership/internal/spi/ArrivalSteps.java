package io.membership.internal.spi;

import java.util.concurrent.CompletableFuture;

import io.membership.gossip.ArrivalState;

/**
 * The steps by which a member finds its cluster. Confined to the event loop, where the
 * futures complete; other threads use {@link InternalMemberlist#onArrival}.
 */
public interface ArrivalSteps {

	/**
	 * Completes when an application that holds no state can start: the seeds have been
	 * tried once or the cluster is found, and the delegates have handled the states that
	 * have arrived. If a delegate merges state, it includes {@link #whenDecided()}.
	 * Otherwise, no peer can make it fail.
	 */
	CompletableFuture<?> whenAttempted();

	/**
	 * Completes when the seeds have been tried once or the cluster is found. If they have
	 * refused this member by then, it waits for the decision, and fails with an
	 * {@link ArrivalException} if that is {@link ArrivalState#REFUSED}.
	 */
	CompletableFuture<?> whenNotRefused();

	/**
	 * Completes when this member is established, or fails with an
	 * {@link ArrivalException} if it is refused, or cannot get its seeds or the state.
	 */
	CompletableFuture<ArrivalState> whenDecided();

	/** Completes when this member is established, however long that takes. */
	CompletableFuture<ArrivalState> whenEstablished();

	/**
	 * Completes when this many members are present, including this one, and the delegates
	 * have handled the states that have arrived by then.
	 */
	CompletableFuture<?> whenPresent(int members);

}
