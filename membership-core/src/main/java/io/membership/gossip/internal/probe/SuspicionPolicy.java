package io.membership.gossip.internal.probe;

import java.time.Duration;

import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.state.Awareness;
import io.membership.gossip.internal.state.StateMachine;
import io.membership.gossip.internal.state.SuspicionLimiter;
import io.membership.gossip.internal.state.Suspicions;
import io.membership.gossip.internal.sync.PushPull;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.spi.RateLimit;
import io.membership.internal.wire.Message;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies probe outcomes: updates local health and suspects unresponsive members.
 * Confined to the event loop.
 * <p>
 * Only unconfirmed suspicions count toward the {@link SuspicionLimiter}. If another
 * member suspects the same peer, if the relays cannot reach it either, or if its host
 * refuses connections, the fault is not local.
 */
public final class SuspicionPolicy {

	/** Number of peers with which a member that assumes a local fault exchanges state. */
	private static final int PUSH_PULL_PEERS_WHEN_CUT_OFF = 2;

	private static final Logger logger = LoggerFactory.getLogger(SuspicionPolicy.class);

	private final NodeContext context;

	private final MemberTable table;

	private final Awareness awareness;

	private final SuspicionLimiter limiter;

	private final Suspicions suspicions;

	private final StateMachine stateMachine;

	private final PushPull pushPull;

	private final RateLimit suspicionLogLimit = new RateLimit(Duration.ofSeconds(10));

	public SuspicionPolicy(NodeContext context, MemberTable table, Awareness awareness, SuspicionLimiter limiter,
			Suspicions suspicions, StateMachine stateMachine, PushPull pushPull) {
		this.context = context;
		this.table = table;
		this.awareness = awareness;
		this.limiter = limiter;
		this.suspicions = suspicions;
		this.stateMachine = stateMachine;
		this.pushPull = pushPull;
	}

	void onProbeAnswered() {
		this.awareness.adjustScore(-1);
		this.limiter.onProbeAnswered(this.table.clusterSize());
	}

	/** Records a probe that is void because the local member was paused. */
	void onPauseDuringProbe() {
		this.awareness.adjustScore(1);
		this.context.metrics().increment(Counter.ACCUSATIONS_SUPPRESSED);
	}

	/**
	 * Suspects a member that did not answer a probe.
	 * @param incarnation the incarnation that was probed
	 * @param missing the number of expected nacks that did not arrive; 1 if none was
	 * expected
	 */
	void onProbeUnanswered(NodeRecord target, long incarnation, int missing) {
		this.awareness.adjustScore(missing);
		long now = this.context.now();
		boolean held = this.limiter.remainingBlockNanos(now) > 0;
		if (missing > 0 && isSoleAccuser(target)
				&& !this.limiter.tryAcquire(this.table.clusterSize(), now, this.suspicions.maxTimeoutNanos())) {
			this.context.metrics().increment(Counter.ACCUSATIONS_SUPPRESSED);
			if (!held) {
				assumeLocalFault(target);
			}
			this.pushPull.exchangeNowWithRandomMembers(PUSH_PULL_PEERS_WHEN_CUT_OFF);
			return;
		}
		suspectMember(target, incarnation, false);
	}

	/**
	 * Suspects a member, given that the fault is not local.
	 * @param incarnation the incarnation that was probed
	 * @param refused whether its host refuses connections. That shortens the suspicion,
	 * but does not prove an exit, because a firewall can do it too
	 */
	void suspectMember(NodeRecord target, long incarnation, boolean refused) {
		this.stateMachine.onSuspect(new Message.Suspect(incarnation, target.name, this.context.name()));
		if (target.suspicion() != null && this.suspicionLogLimit.tryAcquire(this.context.now())) {
			target.suspicion().onLogged();
			logger.info("Suspecting member {}: no response to a probe{}", target.describe(),
					refused ? ", and its host refuses the connection" : "");
		}
		if (refused) {
			this.suspicions.confirmFully(target);
		}
		this.suspicions.keepPinging(target);
	}

	private boolean isSoleAccuser(NodeRecord target) {
		return this.context.config().suspicion().stallGuard()
				&& (target.suspicion() == null || target.suspicion().isOnlyAccuser(this.context.name()));
	}

	private void assumeLocalFault(NodeRecord target) {
		this.awareness.setWorstScore();
		logger.warn("Several members do not respond, most recently {}. This member may be cut off from them, "
				+ "so it delays further suspicions", target.describe());
	}

}
