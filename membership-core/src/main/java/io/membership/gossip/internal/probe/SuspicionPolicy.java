package io.membership.gossip.internal.probe;

import io.membership.SafeText;
import io.membership.gossip.MemberlistMetrics.Counter;
import io.membership.gossip.internal.state.Awareness;
import io.membership.gossip.internal.state.StateMachine;
import io.membership.gossip.internal.state.SuspicionLimiter;
import io.membership.gossip.internal.state.Suspicions;
import io.membership.gossip.internal.sync.PushPull;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.wire.Message;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Draws the conclusions from probes: about the health of this member, and about members
 * that do not answer. Confined to the event loop.
 * <p>
 * Only accusations that this member makes alone count for the {@link SuspicionLimiter}.
 * If another member accuses the same one, if the helpers report that they cannot reach it
 * either, or if its host refuses connections, this member is not the cause.
 */
public final class SuspicionPolicy {

	/** A member that doubts itself asks this many others for what they know. */
	private static final int ADVISERS = 2;

	private static final Logger logger = LoggerFactory.getLogger(SuspicionPolicy.class);

	private final NodeContext context;

	private final MemberTable table;

	private final Awareness awareness;

	private final SuspicionLimiter brake;

	private final Suspicions suspicions;

	private final StateMachine state;

	private final PushPull pushPull;

	public SuspicionPolicy(NodeContext context, MemberTable table, Awareness awareness, SuspicionLimiter brake,
			Suspicions suspicions, StateMachine state, PushPull pushPull) {
		this.context = context;
		this.table = table;
		this.awareness = awareness;
		this.brake = brake;
		this.suspicions = suspicions;
		this.state = state;
		this.pushPull = pushPull;
	}

	/** Notes that a member has answered a probe. */
	void answered() {
		this.awareness.apply(-1);
		this.brake.answered(this.table.clusterSize());
	}

	/** Notes that a probe does not count, because this member was stalled. */
	void stalled() {
		this.awareness.apply(1);
		this.context.metrics().increment(Counter.ACCUSATIONS_SUPPRESSED);
	}

	/**
	 * Accuses a member that did not answer a probe.
	 * @param incarnation the incarnation that was probed
	 * @param missing how many of those that should have answered instead did not either
	 */
	void unanswered(NodeRecord target, long incarnation, int missing) {
		this.awareness.apply(missing);
		long now = this.context.now();
		boolean held = this.brake.remaining(now) > 0;
		if (missing > 0 && isAlone(target)
				&& !this.brake.allows(this.table.clusterSize(), now, this.suspicions.longestTimeout())) {
			this.context.metrics().increment(Counter.ACCUSATIONS_SUPPRESSED);
			if (!held) {
				doubt(target);
			}
			this.pushPull.now(ADVISERS);
			return;
		}
		this.state.suspect(new Message.Suspect(incarnation, target.name, this.context.name()));
		this.suspicions.watch(target);
	}

	/**
	 * Accuses a member whose host refuses connections: its process has ended, and the
	 * answer of the host proves that the network of this member works.
	 * @param incarnation the incarnation that was probed
	 */
	void gone(NodeRecord target, long incarnation) {
		this.state.suspect(new Message.Suspect(incarnation, target.name, this.context.name()));
		this.suspicions.corroborate(target);
	}

	/**
	 * Accuses a member whose process has ended without doubt. The verdict needs one more
	 * accuser, but no time.
	 * @param incarnation the incarnation that was looked at
	 */
	void ended(NodeRecord target, long incarnation) {
		this.state.suspect(new Message.Suspect(incarnation, target.name, this.context.name()));
		this.suspicions.prove(target);
	}

	private boolean isAlone(NodeRecord target) {
		return this.context.config().suspicion().stallGuard()
				&& (target.suspicion() == null || target.suspicion().isOnlyOf(this.context.name()));
	}

	private void doubt(NodeRecord target) {
		this.awareness.toWorst();
		this.context.metrics().increment(Counter.ACCUSATION_BRAKES);
		logger.atWarn()
			.addKeyValue("member", SafeText.of(target.name))
			.log("Too many members do not answer, the latest is {}; this member assumes that it is the cause and "
					+ "accuses no others for now", target.describe());
	}

}
