package io.membership.gossip.internal.sync;

import java.util.concurrent.CompletableFuture;

import io.membership.internal.wire.Message;

/** What the state exchanges need of the {@link Arrival}, which is built after them. */
public interface ArrivalListener {

	boolean isEstablished();

	/**
	 * Called for each state that is about to be merged, whoever has started the exchange.
	 * @param requested whether it is the reply to a join of this member
	 * @param handled completes when the delegates are done, with whether they succeeded
	 */
	void onStateArrived(Message.PushPull remote, boolean requested, CompletableFuture<Boolean> handled);

}
