package io.membership.cluster.internal.node;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

import io.membership.MemberStatus;
import io.membership.cluster.Cluster;
import io.membership.cluster.LeaveConfig;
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

	/** Completes on the event loop when this member has left. */
	private final CompletableFuture<@Nullable Void> left = new CompletableFuture<>();

	private final AtomicBoolean leaveBegun = new AtomicBoolean();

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
		if (!this.lifecycle.tryTransition(LifecycleState.ALIVE, LifecycleState.LEAVING)) {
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
		if (!hasLeaveBegun()) {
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
		boolean first = !this.leaveBegun.getAndSet(true);
		// After a lost name conflict, leave without announcing it. The cluster would
		// apply the announcement to the node that won the name.
		this.lifecycle.tryTransition(LifecycleState.NAME_LOST, LifecycleState.LEFT);
		this.lifecycle.tryTransition(LifecycleState.ALIVE, LifecycleState.LEAVING);
		return switch (this.lifecycle.state()) {
			case LEFT -> CompletableFuture.completedFuture(null);
			case LEAVING -> this.loopCalls.call((result) -> {
				this.left.thenAccept(result::complete);
				if (first) {
					beginLeave(this.context.config().leave());
				}
			});
			default -> CompletableFuture.failedFuture(new IllegalStateException("Leave called after Shutdown"));
		};
	}

	/**
	 * Leaves once the events have been gossiped, and notifies the members as soon as the
	 * events have been sent. Leaving at that point would use up the events' transmissions
	 * within milliseconds, so that a brief outage would lose both them and the leave.
	 */
	private void beginLeave(LeaveConfig config) {
		AtomicBoolean begun = new AtomicBoolean();
		Runnable leave = () -> {
			if (!begun.getAndSet(true)) {
				this.gossip.leave(this::broadcastLeaveIntent, config.propagateDelay(), this::completeLeave);
				this.context.schedule(config.propagateDelay(), this::completeLeave);
			}
		};
		this.context.schedule(config.broadcastTimeout(), leave);
		this.outgoingEvents.whenAllSent(() -> this.gossip.flushExtension(() -> {
			this.outgoingEvents.whenAllGossiped(leave);
			// A Serf agent would report a failure, because it has not seen the intent.
			if (!begun.get() && !this.gossip.hasThirdPartyMembers()) {
				this.gossip.sendLeaveAhead();
			}
		}));
	}

	private void completeLeave() {
		this.lifecycle.tryTransition(LifecycleState.LEAVING, LifecycleState.LEFT);
		this.left.complete(null);
	}

	/**
	 * Returns whether {@link #leave()} has been called; an announcement does not count.
	 */
	boolean hasLeaveBegun() {
		return this.leaveBegun.get();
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
