package io.membership.cluster.internal.node;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.membership.cluster.Cluster;
import io.membership.cluster.internal.base.Lifecycle;
import io.membership.cluster.internal.members.Intents;
import io.membership.gossip.JoinResult;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.LoopCalls;

/**
 * Joins other members at the application's request, and announces this member after every
 * join. Confined to the event loop, except for {@link #join}.
 */
record JoinCoordinator(Lifecycle lifecycle, InternalMemberlist memberlist, StateExchange stateExchange, Intents intents,
		LoopCalls loopCalls) {

	/**
	 * Joins the cluster through known addresses, see {@link Cluster#join}. Any thread.
	 */
	CompletableFuture<JoinResult> join(Collection<String> addresses, boolean ignoreOld) {
		return join(addresses, () -> this.stateExchange.onJoinStarted(ignoreOld),
				() -> this.stateExchange.onJoinCompleted(ignoreOld));
	}

	/**
	 * Joins again after a lost name conflict. Unlike an application's join, this neither
	 * ignores all earlier user events nor requests a replay. The member therefore
	 * receives the events that it missed while it was withdrawn, subject only to the
	 * usual age check in {@code UserEvents}.
	 */
	void rejoin(Collection<String> addresses) {
		join(addresses, () -> {
		}, () -> {
		});
	}

	private CompletableFuture<JoinResult> join(Collection<String> addresses, Runnable onStarted, Runnable onCompleted) {
		if (!this.lifecycle.isAlive()) {
			return CompletableFuture.failedFuture(new IllegalStateException("Serf can't Join after Leave or Shutdown"));
		}
		List<String> copy = List.copyOf(addresses);
		boolean fromDelegate = this.memberlist.isDelegateThread();
		// Attach the callback on the event loop. If the join has already completed, the
		// callback runs on the attaching thread, and it uses state confined to the loop.
		return this.loopCalls.call((result) -> {
			onStarted.run();
			this.memberlist.join(copy, fromDelegate).thenApply((joined) -> {
				onCompleted.run();
				broadcastJoinIfReached(joined.reached());
				return joined;
			}).whenComplete(result::completeOrFail);
		});
	}

	/** Called before each attempt at the initial join through the configured seeds. */
	void onInitialJoinStarted() {
		this.stateExchange.setInitialJoinInProgress(true);
	}

	/** Called after each attempt at the initial join, even if it reached no member. */
	void onInitialJoinCompleted(int reached) {
		this.stateExchange.setInitialJoinInProgress(false);
		broadcastJoinIfReached(reached);
	}

	private void broadcastJoinIfReached(int reached) {
		// If this member has begun to leave, a join intent would revoke the leave.
		if (reached > 0 && this.lifecycle.isAlive()) {
			this.intents.broadcastJoin();
		}
	}

}
