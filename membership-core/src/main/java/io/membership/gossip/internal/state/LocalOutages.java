package io.membership.gossip.internal.state;

import java.time.Duration;
import java.util.function.BooleanSupplier;

import io.membership.gossip.internal.address.AddressRules;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.StatusCodes;
import org.jspecify.annotations.Nullable;

/**
 * Reports that other members may have taken this one for failed: one of them says so, or
 * it was paused for longer than a suspicion lasts.
 * <p>
 * A verdict arrives many times, before and after its refutation, and may concern an
 * earlier run. All its copies name the same incarnation, which the refutation ends, so
 * each incarnation of this run is reported at most once. Confined to the event loop.
 */
public final class LocalOutages {

	/**
	 * How long a verdict counts as the result of a pause. If no peer has noticed the
	 * pause, the incarnation stays, and a later verdict on it is another outage.
	 */
	private static final long VERDICT_DELAY_NANOS = Duration.ofMinutes(1).toNanos();

	private final NodeContext context;

	private final MemberTable table;

	private final Suspicions suspicions;

	private final BooleanSupplier established;

	private final Runnable report;

	private long incarnation;

	/** Verdicts up to this incarnation were reported, or concern an earlier run. */
	private long handledIncarnation;

	private @Nullable Long firstPeerNanos;

	private long pausedIncarnation;

	private long pauseEndNanos;

	public LocalOutages(NodeContext context, MemberTable table, Suspicions suspicions, BooleanSupplier established,
			Runnable report) {
		this.context = context;
		this.table = table;
		this.suspicions = suspicions;
		this.established = established;
		this.report = report;
		table.addPublishListener(this::onNodeChanged);
		context.pauseDetector().setPauseListener(this::onPause);
	}

	void onDead(Message.Dead dead) {
		if (this.context.isSelf(dead.node()) && !this.context.isSelf(dead.from()) && mayBeThisRun(dead.exited())) {
			onVerdict(dead.incarnation());
		}
	}

	void onEntry(Message.NodeState entry) {
		NodeRecord self = this.context.isSelf(entry.name()) ? this.table.get(entry.name()) : null;
		if (self == null) {
			return;
		}
		if (!mayBeThisRun(entry.run()) || !self.isAt(AddressRules.ofWire(entry.addr(), entry.port()))) {
			// The dead message about that process will name neither its run nor its
			// address.
			markHandled(Math.min(entry.incarnation(), this.incarnation));
		}
		else if (entry.state() == StatusCodes.MEMBERLIST_DEAD) {
			onVerdict(entry.incarnation());
		}
	}

	private void onVerdict(long accused) {
		if (accused <= this.handledIncarnation || accused > this.incarnation || !canHaveFailed()) {
			return;
		}
		// The packets that arrived during a pause are handled before its timers.
		this.context.pauseDetector().recordPauseIfHeartbeatLate();
		markHandled(accused);
		if (accused > this.pausedIncarnation || this.context.now() - this.pauseEndNanos > VERDICT_DELAY_NANOS) {
			this.report.run();
		}
	}

	private void onPause(long nanos) {
		if (nanos > this.suspicions.minTimeoutNanos() && this.table.othersCount() > 0 && this.table.isSelfPresent()) {
			this.pausedIncarnation = this.incarnation;
			this.pauseEndNanos = this.context.now();
			this.report.run();
		}
	}

	private void onNodeChanged(NodeRecord node) {
		if (this.context.isSelf(node.name)) {
			if (this.firstPeerNanos != null) {
				// A pause belongs to the incarnation before the refutation.
				this.context.pauseDetector().recordPauseIfHeartbeatLate();
			}
			// An incarnation is skipped only to supersede another run.
			if (!canHaveFailed() || node.incarnation() > this.incarnation + 1) {
				markHandled(node.incarnation() - 1);
			}
			this.incarnation = node.incarnation();
		}
		if (this.firstPeerNanos == null && this.table.othersCount() > 0) {
			this.firstPeerNanos = this.context.now();
		}
	}

	/**
	 * Returns whether a verdict can concern this run. A restarted seed is established
	 * before its peers find it, and they then report the failure of its earlier run.
	 */
	private boolean canHaveFailed() {
		return this.established.getAsBoolean() && this.table.isSelfPresent() && this.firstPeerNanos != null
				&& this.context.now() - this.firstPeerNanos >= this.suspicions.minTimeoutNanos();
	}

	private boolean mayBeThisRun(long run) {
		return run == 0 || run == this.context.runId();
	}

	private void markHandled(long upTo) {
		this.handledIncarnation = Math.max(this.handledIncarnation, upTo);
	}

}
