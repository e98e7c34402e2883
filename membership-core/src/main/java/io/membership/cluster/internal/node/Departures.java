package io.membership.cluster.internal.node;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

import io.membership.MemberStatus;
import io.membership.cluster.Cluster;
import io.membership.cluster.LifecycleState;
import io.membership.cluster.internal.InternalCluster;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.base.Lifecycle;
import io.membership.cluster.internal.events.OutgoingEvents;
import io.membership.cluster.internal.members.Intents;
import io.membership.gossip.internal.node.LayerContext;
import io.membership.internal.runtime.LoopCalls;
import org.jspecify.annotations.Nullable;

/**
 * Handles the application's requests to leave, or to force a failed member to leave.
 * Thread-safe.
 */
final class Departures {

	/**
	 * A Serf agent processes queued messages newest first, and reports a failure if the
	 * leave precedes its intent.
	 */
	private static final Duration HEAD_START = Duration.ofMillis(200);

	private static final Duration TICK = Duration.ofMillis(200);

	private static final int TICKS_PER_INTENT = 25;

	private final ClusterContext context;

	private final Lifecycle lifecycle;

	private final LayerContext gossip;

	private final Intents intents;

	private final OutgoingEvents events;

	private final LoopCalls calls;

	/** Whether the leave has been announced, but has not begun. */
	private final AtomicBoolean lingering = new AtomicBoolean();

	Departures(ClusterContext context, Lifecycle lifecycle, LayerContext gossip, Intents intents, OutgoingEvents events,
			LoopCalls calls) {
		this.context = context;
		this.lifecycle = lifecycle;
		this.gossip = gossip;
		this.intents = intents;
		this.events = events;
		this.calls = calls;
	}

	/** Announces the leave in advance, see {@link InternalCluster#announceLeave()}. */
	CompletableFuture<@Nullable Void> announceLeave() {
		// set first, so that a concurrent leave does not mistake this for another leave
		if (this.lifecycle.state() != LifecycleState.ALIVE || this.lingering.getAndSet(true)) {
			return CompletableFuture.completedFuture(null);
		}
		if (!this.lifecycle.change(LifecycleState.ALIVE, LifecycleState.LEAVING)) {
			this.lingering.set(false);
			return CompletableFuture.completedFuture(null);
		}
		return this.calls.call((result) -> {
			linger(0, 0);
			// the direct copies are sent first
			this.context.runtime().execute(() -> result.complete(null));
		});
	}

	/**
	 * Repeats the intent before it times out on other members, and for new members, which
	 * do not learn it by push/pull.
	 */
	private void linger(int ticks, int knownMembers) {
		if (this.lingering.get()) {
			int members = this.gossip.memberlist().count(MemberStatus.ALIVE);
			if (ticks % TICKS_PER_INTENT == 0 || members > knownMembers) {
				this.intents.leave(this.context.name(), false, () -> {
				});
			}
			this.context.after(TICK, () -> linger(ticks + 1, members));
		}
	}

	/** Leaves the cluster, see {@link Cluster#leave()}. */
	CompletableFuture<@Nullable Void> leave() {
		// the cluster associates this name with another node, which must not be reported
		// as left
		this.lifecycle.change(LifecycleState.NAME_LOST, LifecycleState.LEFT);
		boolean first = this.lifecycle.change(LifecycleState.ALIVE, LifecycleState.LEAVING);
		boolean announced = this.lingering.getAndSet(false) && this.lifecycle.state() == LifecycleState.LEAVING;
		if (!first && !announced) {
			return switch (this.lifecycle.state()) {
				case LEFT -> CompletableFuture.completedFuture(null);
				case LEAVING -> CompletableFuture.failedFuture(new IllegalStateException("Leave already in progress"));
				default -> CompletableFuture.failedFuture(new IllegalStateException("Leave called after Shutdown"));
			};
		}
		Duration limit = this.context.config().leave().propagateDelay();
		return this.calls.call((result) -> {
			Runnable left = () -> {
				this.lifecycle.change(LifecycleState.LEAVING, LifecycleState.LEFT);
				result.complete(null);
			};
			AtomicBoolean begun = new AtomicBoolean();
			Runnable leave = () -> {
				if (!begun.getAndSet(true)) {
					this.gossip.leave(this::announce, limit, left);
					this.context.after(limit, left);
				}
			};
			this.context.after(this.context.config().leave().broadcastTimeout(), leave);
			this.events.whenSent(() -> this.gossip.flush(leave));
		});
	}

	/** Declares a failed member left, see {@link Cluster#forceLeave}. */
	CompletableFuture<@Nullable Void> force(String name, boolean prune) {
		if (name.equals(this.context.name())) {
			return CompletableFuture.failedFuture(new IllegalArgumentException(
					"A member cannot force itself to leave; use leave() on '" + name + "'"));
		}
		return this.calls.call((result) -> {
			this.intents.leave(name, prune, () -> result.complete(null));
			this.context.after(this.context.config().leave().broadcastTimeout(),
					() -> result.fail(new TimeoutException("timed out broadcasting node removal")));
		});
	}

	/**
	 * Members of this library report a leave correctly even if it overtakes its intent.
	 */
	private void announce(Runnable next) {
		if (this.gossip.hasForeignMembers()) {
			this.intents.leave(() -> this.context.after(HEAD_START, next));
		}
		else {
			this.intents.leave(() -> {
			});
			next.run();
		}
	}

}
