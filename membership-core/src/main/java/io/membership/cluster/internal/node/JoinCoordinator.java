package io.membership.cluster.internal.node;

import java.util.Collection;
import java.util.concurrent.CompletableFuture;

import io.membership.cluster.Cluster;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.base.Lifecycle;
import io.membership.cluster.internal.members.Intents;
import io.membership.gossip.JoinResult;
import io.membership.gossip.Memberlist;
import io.membership.internal.runtime.LoopCalls;

/**
 * Joins other members at the application's request, and announces this member after every
 * join. Confined to the event loop, except for {@link #join}.
 */
record JoinCoordinator(ClusterContext context, Lifecycle lifecycle, Memberlist memberlist, StateExchange stateExchange,
		Intents intents, LoopCalls loopCalls) {

	/**
	 * Joins the cluster through known addresses, see {@link Cluster#join}. Any thread.
	 */
	CompletableFuture<JoinResult> join(Collection<String> addresses, boolean ignoreOld) {
		if (!this.lifecycle.isAlive()) {
			return CompletableFuture.failedFuture(new IllegalStateException("Serf can't Join after Leave or Shutdown"));
		}
		if (ignoreOld) {
			this.context.runtime().execute(() -> this.stateExchange.trackJoinIgnoringOldEvents(true));
		}
		CompletableFuture<JoinResult> joined = this.memberlist.join(addresses);
		joined.thenAccept((result) -> {
			if (ignoreOld) {
				this.stateExchange.trackJoinIgnoringOldEvents(false);
			}
			broadcastJoinIfReached(result.reached());
		});
		return this.loopCalls.completeOffLoop(joined);
	}

	/** Called when the first join through the configured seeds begins. */
	void onInitialJoinStarted() {
		this.stateExchange.setInitialJoinInProgress(true);
	}

	/** Called when the first join through the configured seeds has ended. */
	void onInitialJoinCompleted(int reached) {
		this.stateExchange.setInitialJoinInProgress(false);
		broadcastJoinIfReached(reached);
	}

	private void broadcastJoinIfReached(int reached) {
		// a join that ends while this member leaves must not revoke the leave
		if (reached > 0 && this.lifecycle.isAlive()) {
			this.intents.broadcastJoin();
		}
	}

}
