package io.membership.cluster.internal.node;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

import io.membership.MemberStatus;
import io.membership.cluster.Cluster;
import io.membership.cluster.LifecycleState;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.base.Lifecycle;
import io.membership.cluster.internal.events.OutgoingEvents;
import io.membership.cluster.internal.members.Intents;
import io.membership.gossip.internal.node.LayerContext;
import io.membership.gossip.internal.rules.MessageChecks;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.LoopCalls;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;

/**
 * Handles the application's requests to leave, or to force a failed member to leave.
 * Thread-safe.
 */
final class LeaveCoordinator {

	/**
	 * Time between Serf's leave intent and the gossip layer's leave message. A Serf agent
	 * processes queued messages newest first, and reports a failure if it handles the
	 * leave message before the intent.
	 */
	private static final Duration DELAY_AFTER_LEAVE_INTENT = Duration.ofMillis(200);

	private static final Duration INTENT_CHECK_INTERVAL = Duration.ofMillis(200);

	private static final int CHECKS_PER_INTENT_REPEAT = 25;

	/** As in Serf. */
	private static final Duration FORCE_LEAVE_TIMEOUT = Duration.ofSeconds(5);

	private final ClusterContext context;

	private final Lifecycle lifecycle;

	private final LayerContext gossip;

	private final Intents intents;

	private final OutgoingEvents outgoingEvents;

	private final LoopCalls loopCalls;

	/** Whether the leave has been announced, but has not begun. */
	private final AtomicBoolean repeatingLeaveIntent = new AtomicBoolean();

	private volatile boolean leaveBegun;

	LeaveCoordinator(ClusterContext context, Lifecycle lifecycle, LayerContext gossip, Intents intents,
			OutgoingEvents outgoingEvents, LoopCalls loopCalls) {
		this.context = context;
		this.lifecycle = lifecycle;
		this.gossip = gossip;
		this.intents = intents;
		this.outgoingEvents = outgoingEvents;
		this.loopCalls = loopCalls;
	}

	/** Announces the leave in advance, see {@link InternalCluster#announceLeave()}. */
	CompletableFuture<@Nullable Void> announceLeave() {
		// Set the flag before changing the state. Otherwise, a concurrent leave() could
		// see LEAVING without the flag, and fail with "Leave already in progress".
		if (this.lifecycle.state() != LifecycleState.ALIVE || this.repeatingLeaveIntent.getAndSet(true)) {
			return CompletableFuture.completedFuture(null);
		}
		if (!this.lifecycle.tryTransition(LifecycleState.ALIVE, LifecycleState.LEAVING)) {
			this.repeatingLeaveIntent.set(false);
			return CompletableFuture.completedFuture(null);
		}
		return this.loopCalls.call((result) -> {
			repeatLeaveIntent(0, 0);
			// Complete in a later task, so that the direct copies of the intent are sent
			// to the members first.
			this.context.runtime().execute(() -> result.complete(null));
		});
	}

	/**
	 * Repeats the intent before it times out on other members, and for new members, which
	 * do not learn it by push/pull.
	 */
	private void repeatLeaveIntent(int ticks, int knownMembers) {
		if (this.repeatingLeaveIntent.get()) {
			int members = this.gossip.memberlist().count(MemberStatus.ALIVE);
			if (ticks % CHECKS_PER_INTENT_REPEAT == 0 || members > knownMembers) {
				this.intents.broadcastLeave(this.context.name(), false, () -> {
				});
			}
			this.context.schedule(INTENT_CHECK_INTERVAL, () -> repeatLeaveIntent(ticks + 1, members));
		}
	}

	/** Leaves the cluster, see {@link Cluster#leave()}. */
	CompletableFuture<@Nullable Void> leave() {
		this.leaveBegun = true;
		// After a lost name conflict, leave without announcing it. The cluster would
		// apply the announcement to the node that won the name.
		this.lifecycle.tryTransition(LifecycleState.NAME_LOST, LifecycleState.LEFT);
		boolean first = this.lifecycle.tryTransition(LifecycleState.ALIVE, LifecycleState.LEAVING);
		boolean announced = this.repeatingLeaveIntent.getAndSet(false)
				&& this.lifecycle.state() == LifecycleState.LEAVING;
		if (!first && !announced) {
			return switch (this.lifecycle.state()) {
				case LEFT -> CompletableFuture.completedFuture(null);
				case LEAVING -> CompletableFuture.failedFuture(new IllegalStateException("Leave already in progress"));
				default -> CompletableFuture.failedFuture(new IllegalStateException("Leave called after Shutdown"));
			};
		}
		Duration limit = this.context.config().leave().propagateDelay();
		return this.loopCalls.call((result) -> {
			Runnable left = () -> {
				this.lifecycle.tryTransition(LifecycleState.LEAVING, LifecycleState.LEFT);
				result.complete(null);
			};
			AtomicBoolean begun = new AtomicBoolean();
			Runnable leave = () -> {
				if (!begun.getAndSet(true)) {
					this.gossip.leave(this::broadcastLeaveIntent, limit, left);
					this.context.schedule(limit, left);
				}
			};
			this.context.schedule(this.context.config().leave().broadcastTimeout(), leave);
			this.outgoingEvents.whenAllSent(() -> this.gossip.flushExtension(leave));
		});
	}

	/**
	 * Returns whether {@link #leave()} has been called; an announcement does not count.
	 */
	boolean hasLeaveBegun() {
		return this.leaveBegun;
	}

	/** Declares a failed member left, see {@link Cluster#forceLeave}. */
	CompletableFuture<@Nullable Void> forceLeave(String name, boolean prune) {
		if (MessageChecks.isNameTooLong(name)) {
			throw new IllegalArgumentException("'" + SafeText.of(name) + "' is too long for the name of a member");
		}
		if (name.equals(this.context.name())) {
			return CompletableFuture.failedFuture(new IllegalArgumentException(
					"A member cannot force itself to leave; use leave() on '" + name + "'"));
		}
		return this.loopCalls.call((result) -> {
			this.intents.broadcastLeave(name, prune, () -> result.complete(null));
			this.context.schedule(FORCE_LEAVE_TIMEOUT,
					() -> result.fail(new TimeoutException("timed out broadcasting node removal")));
		});
	}

	/**
	 * Broadcasts the leave intent, and then continues with the gossip layer's leave. It
	 * waits in between only if there are third-party members, because this library
	 * handles the two messages in either order.
	 */
	private void broadcastLeaveIntent(Runnable next) {
		if (this.gossip.hasThirdPartyMembers()) {
			this.intents.broadcastLeave(() -> this.context.schedule(DELAY_AFTER_LEAVE_INTENT, next));
		}
		else {
			this.intents.broadcastLeave(() -> {
			});
			next.run();
		}
	}

}
