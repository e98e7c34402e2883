package io.membership.gossip.internal.probe;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;

import io.membership.MemberStatus;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.probe.IndirectPinger.Contact;
import io.membership.gossip.internal.send.AckHandlers;
import io.membership.gossip.internal.send.Pinger;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * Probes this member's predecessors on the ring whenever any member is suspected, because
 * hosts often fail together. Random probes would take many rounds to find and confirm all
 * of them, whereas on the ring each has several observers within one round.
 * <p>
 * A neighbor is suspected only if its host does not even accept a connection, which
 * spares a paused process, and only if another host has responded, which rules out a
 * local fault. Confined to the event loop.
 */
public final class NeighborProber {

	private static final int NEIGHBORS = 5;

	/** The number of neighbors to probe if none of the nearest responds. */
	private static final int MAX_NEIGHBORS = 20;

	/** Probe intervals without neighbor probes after a refuted suspicion. */
	private static final int BACKOFF = 15;

	private final NodeContext context;

	private final MemberTable table;

	private final AckHandlers acks;

	private final Pinger pinger;

	private final IndirectPinger indirectPinger;

	private final SuspicionPolicy policy;

	private final Comparator<NodeRecord> ring;

	/** The suspect that triggered the latest probes, until its suspicion ends. */
	private @Nullable NodeRecord cause;

	private boolean sweeping;

	private long notBefore;

	public NeighborProber(NodeContext context, MemberTable table, AckHandlers acks, Pinger pinger,
			IndirectPinger indirectPinger, SuspicionPolicy policy, SocketFailureDetector exits) {
		this.context = context;
		this.table = table;
		this.acks = acks;
		this.pinger = pinger;
		this.indirectPinger = indirectPinger;
		this.policy = policy;
		this.ring = Comparator.comparingLong(exits::distance);
		this.notBefore = context.now();
	}

	public void changed(NodeRecord node) {
		if (node == this.cause && node.status() != MemberStatus.SUSPECT) {
			this.cause = null;
			// on a lossy network, more probes would only cause more false alarms
			this.notBefore = this.context.now() + ((node.status() == MemberStatus.ALIVE) ? BACKOFF * interval() : 0);
		}
		// more probes would overload starved members and fail live ones
		if (node.status() == MemberStatus.SUSPECT && !this.sweeping && isAllowed()
				&& !this.context.pauses().isStarved()) {
			this.sweeping = true;
			this.cause = node;
			this.context.runtime().execute(() -> round(NEIGHBORS));
		}
	}

	/** Probes the nearest neighbors, and continues past the silent ones. */
	private void round(int count) {
		List<Probe> probes = this.table.all()
			.stream()
			.filter((node) -> node.status().isPresent() && !this.context.isSelf(node.name)
					&& (node.suspicion() == null || !node.suspicion().wasProbedAsNeighbor()))
			.sorted(this.ring)
			.limit(count)
			.map(Probe::new)
			.toList();
		long pauses = this.context.pauses().totalNanos();
		probes.forEach(Probe::start);
		this.context.pauses().after(interval(), () -> {
			probes.forEach((probe) -> this.acks.remove(probe.sequence));
			List<Probe> failed = probes.stream()
				.filter((probe) -> probe.contact == null || probe.contact == Contact.REFUSED)
				.toList();
			boolean isolated = probes.stream().allMatch((probe) -> probe.contact == null);
			// silence during a pause proves nothing, so the round is repeated
			boolean paused = pauses != this.context.pauses().totalNanos();
			this.sweeping = !failed.isEmpty() && isAllowed()
					&& (paused ? this.cause != null : !isolated || count < MAX_NEIGHBORS);
			if (this.sweeping) {
				if (!isolated && !paused) {
					failed.forEach(Probe::suspect);
				}
				round((isolated && !paused) ? MAX_NEIGHBORS : NEIGHBORS);
			}
		});
	}

	private boolean isAllowed() {
		return this.context.now() - this.notBefore >= 0 && this.context.config().suspicion().stallGuard();
	}

	private long interval() {
		return this.context.config().probe().interval().toNanos();
	}

	/** Takes one interval regardless of local health, and does not change it. */
	private final class Probe {

		private final long sequence = NeighborProber.this.acks.nextSequence();

		private final NodeRecord node;

		private final Message.NodeState probed;

		private @Nullable Contact contact;

		Probe(NodeRecord node) {
			this.node = node;
			this.probed = node.state();
		}

		void start() {
			long timeout = NeighborProber.this.context.config().probe().timeout().toNanos();
			NeighborProber.this.acks.register(this.sequence, (payload) -> this.contact = Contact.ANSWERED);
			NeighborProber.this.pinger.send(this.node, this.sequence, null);
			NeighborProber.this.context.pauses().after(timeout, () -> {
				if (this.contact == null) {
					NeighborProber.this.indirectPinger.askOthers(this.node, this.sequence);
					NeighborProber.this.indirectPinger.pingByStream(this.node, this.sequence, interval() - timeout,
							(progress) -> this.contact = Objects.requireNonNullElse(this.contact, progress));
				}
			});
		}

		void suspect() {
			if (this.node.state().hasAddressOf(this.probed)) {
				NeighborProber.this.policy.suspect(this.node, this.probed.incarnation(),
						this.contact == Contact.REFUSED);
			}
			if (this.node.suspicion() != null) {
				this.node.suspicion().onProbedAsNeighbor();
			}
		}

	}

}
