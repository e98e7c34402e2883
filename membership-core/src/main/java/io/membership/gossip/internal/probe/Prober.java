package io.membership.gossip.internal.probe;

import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.membership.gossip.internal.MemberlistMetrics.ProbeOutcome;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import org.jspecify.annotations.Nullable;

/**
 * Probes one member per interval, in the table's random order (SWIM, section 4.3:
 * randomized round-robin probing bounds the detection time). Confined to the event loop.
 */
public final class Prober {

	private final NodeContext context;

	private final MemberTable table;

	/** Starts the probe of a member, and reports its outcome later. */
	private final BiConsumer<NodeRecord, Consumer<ProbeOutcome>> probe;

	private int nextIndex;

	private long nextDue;

	private boolean probing;

	private @Nullable NodeRecord again;

	private boolean tickMissed;

	public Prober(NodeContext context, MemberTable table, BiConsumer<NodeRecord, Consumer<ProbeOutcome>> probe) {
		this.context = context;
		this.table = table;
		this.probe = probe;
	}

	/** Starts probing after a random fraction of the interval. */
	public void start() {
		long interval = interval();
		long stagger = this.context.runtime().random().nextLong(interval);
		this.nextDue = this.context.now() + stagger;
		this.context.pauses().after(stagger, this::tick);
	}

	private void tick() {
		long now = this.context.now();
		this.nextDue = Math.max(this.nextDue + interval(), now);
		this.context.pauses().after(this.nextDue - now, this::tick);

		probeNext();
	}

	private void probeNext() {
		// An unanswered probe takes a whole interval, or several if this member is
		// degraded; the next one then starts immediately.
		this.tickMissed = this.probing;
		if (this.tickMissed) {
			return;
		}
		NodeRecord target = nextTarget();
		if (target != null) {
			this.probing = true;
			this.probe.accept(target, (outcome) -> ended(target, outcome));
		}
	}

	private void ended(NodeRecord target, ProbeOutcome outcome) {
		if (outcome == ProbeOutcome.VOID) {
			// the result does not count: the next round probes the same member
			this.again = target;
		}
		this.probing = false;
		if (this.tickMissed) {
			// only after the round has applied its outcome
			this.context.runtime().execute(this::probeNext);
		}
	}

	private @Nullable NodeRecord nextTarget() {
		NodeRecord repeated = this.again;
		this.again = null;
		if (repeated != null && isCandidate(repeated)) {
			return repeated;
		}
		for (int checked = 0; checked <= this.table.size(); checked++) {
			if (this.nextIndex >= this.table.size()) {
				this.table.purge();
				this.table.shuffle();
				this.nextIndex = 0;
				if (this.table.size() == 0) {
					return null;
				}
			}
			NodeRecord node = this.table.at(this.nextIndex++);
			if (isCandidate(node)) {
				return node;
			}
		}
		return null;
	}

	private boolean isCandidate(NodeRecord node) {
		return node.status().isPresent() && !this.context.isSelf(node.name) && this.table.get(node.name) == node;
	}

	private long interval() {
		return this.context.config().probe().interval().toNanos();
	}

}
