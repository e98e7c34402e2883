package io.membership.gossip.internal.node;

import java.util.concurrent.CompletableFuture;

import io.membership.gossip.Delegates;
import io.membership.gossip.Memberlist;
import io.membership.gossip.internal.sync.Reconnector;
import io.membership.internal.spi.MailboxMetrics;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.RunningListeners;

/**
 * A protocol layered on gossip, as Serf is on memberlist. Unlike an application's
 * delegates, a layer's delegates are called synchronously <em>on the event loop</em>,
 * though never from within a call into the {@link Memberlist}. They must not block, and
 * the layer must call application code on another thread. The merge and alive delegates,
 * which can veto, and the observer are still called off the event loop.
 */
public interface ProtocolLayer extends Reconnector.FirstJoinListener {

	/**
	 * Returns the callbacks of the layer. Called once.
	 * @return the delegates; merge, alive and observer are called off the event loop
	 */
	Delegates delegates();

	/**
	 * Returns the mailbox metrics of the application listeners that subscribed to the
	 * layer. They become part of the member's metrics.
	 */
	MailboxMetrics listenerMetrics();

	/** Returns the tracker of those listeners' calls, which the whole member shares. */
	RunningListeners runningListeners();

	/**
	 * Called by {@link Memberlist#start()} on the calling thread, before the sockets are
	 * bound.
	 */
	void onStarting();

	/**
	 * Called when the sockets of the member are bound, by {@link Memberlist#start()} on
	 * the calling thread. From then on the layer can run tasks on the event loop.
	 * @param runtime the member's event loop, clock and randomness
	 * @param context the parts of the member that the layer may use
	 */
	void onBound(NodeRuntime runtime, LayerContext context);

	/**
	 * Called on the event loop when the member has started, before any delegate.
	 * @return the metadata of the member's first announcement
	 */
	byte[] onStarted();

	/**
	 * Called on any thread when the shutdown begins.
	 * @return completes when the sockets may be closed
	 */
	CompletableFuture<Void> onStopping();

	/**
	 * Called on the blocking executor when the event loop has stopped, to complete
	 * pending calls and log what was not sent.
	 */
	void onStopped();

}
