package io.membership.gossip.internal.sync;

import java.util.concurrent.CompletableFuture;

import io.membership.internal.wire.Message;

/** What the state exchanges need of the {@link Arrival}, which is built after them. */
public interface ArrivalListener {

	boolean isEstablished();

	/** See {@link Arrival#onStateArrived}. */
	void onStateArrived(Message.PushPull remote, CompletableFuture<Boolean> handled);

}
