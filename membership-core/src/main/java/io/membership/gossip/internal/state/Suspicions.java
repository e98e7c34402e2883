package io.membership.gossip.internal.state;

import java.util.function.Consumer;

import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.MemberlistMetrics.Counter;
import io.membership.gossip.MemberlistMetrics.SuspicionOutcome;
import io.membership.gossip.internal.send.Pinger;
import io.membership.gossip.internal.table.Formulas;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.gossip.internal.table.Suspicion;
import io.membership.wire.Message;

/**
 * Runs the suspicions of this member to their end. Confined to the event loop.
 * <p>
 * A suspicion that ends while this member was stalled is put off by the length of the
 * stall, and the suspected node is probed once more before it is declared dead: silence
 * during a stall proves nothing. Only the verdict of this member waits; it still believes
 * the verdicts of others.
 */
public final class Suspicions {

	/** In clusters up to this size all members watch a suspect, not only its accusers. */
	private static final int ALL_WATCH = 16;

	private final NodeContext context;

	private final MemberTable table;

	private final SuspicionLimiter brake;

	private final Pinger pinger;

	private final Runnable catchUp;

	private final Consumer<Message.Dead> verdict;

	/**
	 * Creates the keeper of the suspicions.
	 * @param context the member
	 * @param table the known nodes
	 * @param brake says whether this member must not accuse others at the moment
	 * @param pinger pings a suspected node once more after a stall
	 * @param catchUp asks another member for its state
	 * @param verdict declares a node dead
	 */
	public Suspicions(NodeContext context, MemberTable table, SuspicionLimiter brake, Pinger pinger, Runnable catchUp,
			Consumer<Message.Dead> verdict) {
		this.context = context;
		this.table = table;
		this.brake = brake;
		this.pinger = pinger;
		this.catchUp = catchUp;
		this.verdict = verdict;
	}

	/** Starts the suspicion of a node. */
	void start(NodeRecord node, String from) {
		MemberlistConfig config = this.context.config();
		int wanted = Formulas.wantedConfirmations(config.suspicion().multiplier(), this.table.clusterSize());
		Suspicion suspicion = new Suspicion(from, wanted, shortestTimeout(), longestTimeout(), this.context.now(),
				this.context.stalls().totalNanos());
		node.startSuspicion(suspicion);
		this.context.metrics().increment(SuspicionOutcome.STARTED);
		arm(node, suspicion);
		if (this.table.clusterSize() <= ALL_WATCH) {
			watch(node);
		}
	}

	/** Registers an accuser; returns whether to gossip the accusation. */
	boolean confirm(NodeRecord node, String from) {
		Suspicion suspicion = node.suspicion();
		if (suspicion == null) {
			return false;
		}
		boolean counts = suspicion.confirm(from);
		if (suspicion.isProven(this.table.othersCount())) {
			// after the accusation itself, which the caller may gossip
			this.context.runtime().execute(() -> conclude(node, suspicion));
		}
		else if (counts) {
			arm(node, suspicion);
		}
		return counts;
	}

	/**
	 * Notes that this member has seen that the process of a suspected node has ended. The
	 * verdict follows as soon as another member accuses the node, too.
	 */
	public void prove(NodeRecord node) {
		Suspicion suspicion = node.suspicion();
		if (suspicion != null) {
			suspicion.prove();
			suspicion.corroborate();
			if (suspicion.isProven(this.table.othersCount())) {
				conclude(node, suspicion);
			}
			else {
				arm(node, suspicion);
			}
		}
	}

	private void conclude(NodeRecord node, Suspicion suspicion) {
		if (node.suspicion() == suspicion) {
			node.endSuspicion();
			this.context.metrics().increment(SuspicionOutcome.EXPIRED);
			this.verdict.accept(new Message.Dead(node.incarnation(), node.name, this.context.name()));
		}
	}

	/** Shortens the suspicion of a node, if there is one, as all confirmations would. */
	public void corroborate(NodeRecord node) {
		if (node.suspicion() != null) {
			node.suspicion().corroborate();
			arm(node, node.suspicion());
		}
	}

	/**
	 * Ends a suspicion that has waited in vain for confirmations, because the other
	 * members have declared the node dead already and no longer probe it.
	 */
	void failedElsewhere(NodeRecord node) {
		if (node.suspicion() != null && node.suspicion().hasAskedForAdvice()) {
			conclude(node, node.suspicion());
		}
	}

	/**
	 * Pings a suspect that this member accuses after each probe time-out until the
	 * suspicion ends. The broadcast of the accusation has a limited number of
	 * transmissions; if the network to the suspect is interrupted just then, it would
	 * learn of the suspicion by chance only, and possibly too late. If neither a
	 * refutation nor confirmations arrive, this member may have missed a verdict or a
	 * move, and asks another one for its state.
	 */
	public void watch(NodeRecord node) {
		Suspicion suspicion = node.suspicion();
		if (suspicion != null && this.context.config().suspicion().stallGuard() && suspicion.startWatch()) {
			watch(node, suspicion);
		}
	}

	private void watch(NodeRecord node, Suspicion suspicion) {
		this.context.stalls().after(this.context.config().probe().timeout().toNanos(), () -> {
			if (node.suspicion() != suspicion) {
				return;
			}
			this.pinger.ping(node, (answered) -> {
				if (answered && node.suspicion() == suspicion && suspicion.reprieve(this.context.now())) {
					arm(node, suspicion);
				}
				else if (!answered && node.suspicion() == suspicion && suspicion.needsAdvice(this.context.now())) {
					this.catchUp.run();
				}
			});
			watch(node, suspicion);
		});
	}

	/** Returns how long a suspicion of today lasts at most, in nanoseconds. */
	public long longestTimeout() {
		return shortestTimeout() * this.context.config().suspicion().maxTimeoutMultiplier();
	}

	private long shortestTimeout() {
		MemberlistConfig config = this.context.config();
		return Formulas.suspicionTimeout(config.suspicion().multiplier(), this.table.clusterSize(),
				config.probe().interval().toNanos());
	}

	/** Ends the suspicion of a node, if there is one, without a verdict. */
	void end(NodeRecord node) {
		node.endSuspicion();
	}

	private void arm(NodeRecord node, Suspicion suspicion) {
		this.context.stalls().after(suspicion.remaining(this.context.now()), () -> expire(node, suspicion));
	}

	private void expire(NodeRecord node, Suspicion suspicion) {
		// a timer of a suspicion that has ended, or whose end has moved, is stale
		if (node.suspicion() != suspicion || suspicion.remaining(this.context.now()) > 0) {
			return;
		}
		long held = suspicion.isOnlyOf(this.context.name()) ? this.brake.remaining(this.context.now()) : 0;
		boolean guarded = this.context.config().suspicion().stallGuard();
		if (guarded && suspicion.extendForStalls(this.context.stalls().totalNanos())) {
			this.context.metrics().increment(Counter.ACCUSATIONS_SUPPRESSED);
			this.catchUp.run();
			arm(node, suspicion);
		}
		else if (held > 0) {
			suspicion.requireFreshProbe();
			this.context.stalls().after(held, () -> expire(node, suspicion));
		}
		else if (guarded && suspicion.takeFreshProbeNeeded()) {
			probeOnceMore(node, suspicion);
		}
		else {
			conclude(node, suspicion);
		}
	}

	private void probeOnceMore(NodeRecord node, Suspicion suspicion) {
		this.pinger.ping(node, (answered) -> {
			if (node.suspicion() != suspicion) {
				return;
			}
			if (answered) {
				// it lives and has just been told of the suspicion: time to refute
				suspicion.extendByMinimum(this.context.now());
				arm(node, suspicion);
			}
			else {
				expire(node, suspicion);
			}
		});
	}

}
