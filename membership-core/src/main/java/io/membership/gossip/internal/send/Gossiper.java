package io.membership.gossip.internal.send;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.membership.MemberStatus;
import io.membership.gossip.GossipConfig;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.runtime.RecentMap;

/**
 * Sends queued broadcasts to a few random members in every gossip interval, including
 * recently failed members so that they can refute.
 * <p>
 * A new broadcast does not have to wait for the next round: a few rounds may run early,
 * from a budget that regular rounds refill. While the backlog exceeds one round, rounds
 * run as fast as {@link GossipConfig#bandwidth()} allows. An idle member sets no timer.
 * Confined to the event loop.
 */
public final class Gossiper {

	private static final int MAX_EARLY_ROUNDS = 2;

	private static final long MIN_PAUSE_NANOS = 1_000_000;

	/** Maximum size of a small cluster, including failed and left members. */
	private static final int SMALL = 32;

	/** Low, because every member relays every broadcast. */
	private static final long BASE_BANDWIDTH = 128 << 10;

	/**
	 * Broadcasts per second for which a small cluster gets bandwidth. At a much higher
	 * rate, a brief delay would make an event too old for a Lamport buffer.
	 */
	private static final long SMALL_CLUSTER_RATE = 800;

	private final NodeContext context;

	private final MemberTable table;

	private final BroadcastQueues queues;

	private final PacketSender sender;

	private final DirectCopies copies;

	private int earlyRounds = MAX_EARLY_ROUNDS;

	private long rounds;

	/** The number of the latest round that each node of a small cluster was in. */
	private final Map<String, Long> latestRounds = new RecentMap<>(2 * SMALL);

	private boolean earlyPending;

	private boolean ticking;

	/**
	 * The time of a regular round, which keeps members desynchronized after an idle
	 * period.
	 */
	private long phase;

	/**
	 * Whether the latest round targeted an alive member; if not, speeding up is
	 * pointless.
	 */
	private boolean heard;

	private int receivers;

	public Gossiper(NodeContext context, MemberTable table, BroadcastQueues queues, PacketSender sender) {
		this.context = context;
		this.table = table;
		this.copies = new DirectCopies(context, table, queues, sender);
		this.queues = queues;
		this.sender = sender;
	}

	public void start() {
		this.queues.onQueued(this::queued);
		tickAfter(this.context.runtime().random().nextLong(interval()));
	}

	private void queued() {
		this.copies.queued();
		if (!this.ticking) {
			tickAfter(interval() - (this.context.now() - this.phase) % interval());
		}
		if (this.context.config().gossip().immediate()) {
			soon();
		}
	}

	private void soon() {
		if (this.earlyPending || this.earlyRounds == 0) {
			return;
		}
		this.earlyPending = true;
		// after the current event loop task, so that related broadcasts share packets
		this.context.runtime().execute(() -> {
			this.earlyPending = false;
			if (this.earlyRounds > 0 && !this.queues.isEmpty() && round()) {
				this.earlyRounds--;
			}
		});
	}

	private void tick() {
		this.phase = this.context.now();
		long pause = pause();
		if (pause == interval()) {
			this.earlyRounds = Math.min(MAX_EARLY_ROUNDS, this.earlyRounds + 1);
		}
		this.ticking = false;
		if (!this.queues.isEmpty() || this.earlyRounds < MAX_EARLY_ROUNDS) {
			tickAfter(pause);
			round();
		}
	}

	private void tickAfter(long nanos) {
		this.context.pauses().after(nanos, this::tick);
		this.ticking = true;
	}

	private long pause() {
		GossipConfig config = this.context.config().gossip();
		long roundBytes = (long) this.receivers * config.udpBufferSize();
		long bandwidth = Objects.requireNonNullElseGet(config.bandwidth(), this::defaultBandwidth);
		if (bandwidth == 0 || this.queues.bytes() <= roundBytes || !this.heard) {
			return interval();
		}
		return Math.min(interval(), Math.max(MIN_PAUSE_NANOS, roundBytes * 1_000_000_000L / bandwidth));
	}

	private long defaultBandwidth() {
		long needed = (this.table.clusterSize() <= SMALL) ? SMALL_CLUSTER_RATE * this.queues.bytesPerBroadcast() : 0;
		return Math.max(BASE_BANDWIDTH, needed);
	}

	private long interval() {
		return this.context.config().gossip().interval().toNanos();
	}

	private boolean round() {
		if (this.queues.isEmpty()) {
			return false;
		}
		List<NodeRecord> chosen = audience(this.context.config().gossip().nodes());
		// suspected and failed members are unlikely to receive it; in a small cluster
		// they would use up the few transmissions that the others need
		this.heard = chosen.stream().anyMatch((node) -> node.status() == MemberStatus.ALIVE);
		this.receivers = chosen.size();
		boolean sent = false;
		for (NodeRecord node : chosen) {
			sent |= this.sender.gossip(node, !this.heard || node.status() == MemberStatus.ALIVE);
		}
		return sent;
	}

	/**
	 * Selects random members or, in a small cluster, the least recently selected ones.
	 * The few transmissions of a broadcast then reach everyone, because no member gets
	 * two.
	 */
	private List<NodeRecord> audience(int count) {
		if (this.table.size() > SMALL) {
			return this.table.random(count, this::isAudience);
		}
		List<NodeRecord> all = this.table.random(SMALL, this::isAudience);
		all.sort(Comparator.comparingLong((node) -> this.latestRounds.getOrDefault(node.name, 0L)));
		List<NodeRecord> chosen = all.subList(0, Math.min(count, all.size()));
		this.rounds++;
		chosen.forEach((node) -> this.latestRounds.put(node.name, this.rounds));
		return chosen;
	}

	private boolean isAudience(NodeRecord node) {
		return mayListen(node) && !this.context.isSelf(node.name);
	}

	private boolean mayListen(NodeRecord node) {
		return switch (node.status()) {
			case ALIVE, SUSPECT, LEAVING -> true;
			case FAILED -> this.context.now()
					- node.statusChangedNanos() <= this.context.config().gossip().toTheDeadTime().toNanos();
			case LEFT -> false;
		};
	}

}
