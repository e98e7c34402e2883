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
import io.membership.internal.spi.LruMap;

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

	private static final long MIN_ROUND_DELAY_NANOS = 1_000_000;

	/** Maximum size of a small cluster. */
	private static final int MAX_SMALL_CLUSTER_SIZE = 32;

	/**
	 * The minimum default bandwidth. It is low because every member relays every
	 * broadcast.
	 */
	private static final long BASE_BYTES_PER_SECOND = 128 << 10;

	/**
	 * The broadcast rate for which the default bandwidth of a small cluster is sized.
	 * Receivers accept only user events with recent Lamport times, so at a much higher
	 * rate, they would reject a briefly delayed event as too old.
	 */
	private static final long SMALL_CLUSTER_BROADCASTS_PER_SECOND = 800;

	private final NodeContext context;

	private final MemberTable table;

	private final BroadcastQueues queues;

	private final PacketSender sender;

	private final DirectCopies directCopies;

	private int remainingEarlyRounds = MAX_EARLY_ROUNDS;

	private long roundNumber;

	/**
	 * For each node of a small cluster, the latest round that selected it as a target.
	 */
	private final Map<String, Long> lastRoundByNode = new LruMap<>(2 * MAX_SMALL_CLUSTER_SIZE);

	private boolean earlyRoundPending;

	private boolean roundScheduled;

	/**
	 * When the latest regular round ran. After an idle period, rounds resume in the same
	 * phase. Otherwise, all members that receive a broadcast would gossip in lockstep.
	 */
	private long lastRegularRoundNanos;

	/**
	 * Whether the latest round targeted an alive member; if not, speeding up is
	 * pointless.
	 */
	private boolean lastRoundHadAliveTarget;

	private int lastRoundTargetCount;

	private long lastSuspectRoundNanos;

	public Gossiper(NodeContext context, MemberTable table, BroadcastQueues queues, PacketSender sender) {
		this.context = context;
		this.table = table;
		this.directCopies = new DirectCopies(context, table, queues, sender);
		this.queues = queues;
		this.sender = sender;
		this.lastSuspectRoundNanos = context.now();
	}

	public void start() {
		this.queues.setQueuedListener(this::onBroadcastQueued);
		scheduleRound(this.context.runtime().random().nextLong(gossipIntervalNanos()));
	}

	/**
	 * Sends each member a direct copy of a message, after the waiting ones. It starts no
	 * early round.
	 */
	public void sendDirectOnly(byte[] encoded) {
		if (this.context.config().gossip().direct()) {
			this.queues.queueDirectCopy(encoded);
			this.directCopies.onBroadcastQueued();
		}
	}

	private void onBroadcastQueued() {
		this.directCopies.onBroadcastQueued();
		if (!this.roundScheduled) {
			scheduleRound(
					gossipIntervalNanos() - (this.context.now() - this.lastRegularRoundNanos) % gossipIntervalNanos());
		}
		if (this.context.config().gossip().immediate()) {
			requestEarlyRound();
		}
	}

	private void requestEarlyRound() {
		if (this.earlyRoundPending || this.remainingEarlyRounds == 0) {
			return;
		}
		this.earlyRoundPending = true;
		// Wait for the current task to end, so that its broadcasts share packets.
		this.context.runtime().execute(() -> {
			this.earlyRoundPending = false;
			if (this.remainingEarlyRounds > 0 && !this.queues.isEmpty() && sendRound()) {
				this.remainingEarlyRounds--;
			}
		});
	}

	private void onRoundTimer() {
		this.lastRegularRoundNanos = this.context.now();
		long pause = nextRoundDelayNanos();
		if (pause == gossipIntervalNanos()) {
			this.remainingEarlyRounds = Math.min(MAX_EARLY_ROUNDS, this.remainingEarlyRounds + 1);
		}
		this.roundScheduled = false;
		if (!this.queues.isEmpty() || this.remainingEarlyRounds < MAX_EARLY_ROUNDS) {
			scheduleRound(pause);
			sendRound();
		}
	}

	private void scheduleRound(long nanos) {
		this.context.pauseDetector().schedule(nanos, this::onRoundTimer);
		this.roundScheduled = true;
	}

	private long nextRoundDelayNanos() {
		GossipConfig config = this.context.config().gossip();
		long roundBytes = (long) this.lastRoundTargetCount * config.udpBufferSize();
		long bandwidth = Objects.requireNonNullElseGet(config.bandwidth(), this::defaultBandwidth);
		if (bandwidth == 0 || this.queues.queuedBytes() <= roundBytes || !this.lastRoundHadAliveTarget) {
			return gossipIntervalNanos();
		}
		return Math.min(gossipIntervalNanos(),
				Math.max(MIN_ROUND_DELAY_NANOS, roundBytes * 1_000_000_000L / bandwidth));
	}

	private long defaultBandwidth() {
		long needed = (this.table.clusterSize() <= MAX_SMALL_CLUSTER_SIZE)
				? SMALL_CLUSTER_BROADCASTS_PER_SECOND * this.queues.transmittedBytesPerBroadcast() : 0;
		return Math.max(BASE_BYTES_PER_SECOND, needed);
	}

	private long gossipIntervalNanos() {
		return this.context.config().gossip().interval().toNanos();
	}

	private boolean sendRound() {
		if (this.queues.isEmpty()) {
			return false;
		}
		List<NodeRecord> chosen = selectTargets(this.context.config().gossip().nodes());
		// Packets to suspected and failed members are unlikely to arrive, so they do not
		// count as transmissions unless no target is alive. In a small cluster, they
		// would otherwise use up the few transmissions that the alive members need.
		this.lastRoundHadAliveTarget = chosen.stream().anyMatch((node) -> node.status() == MemberStatus.ALIVE);
		this.lastRoundTargetCount = chosen.size();
		boolean includeSuspects = tryIncludeSuspects();
		boolean sent = false;
		for (NodeRecord node : chosen) {
			if (node.status() != MemberStatus.SUSPECT || includeSuspects) {
				sent |= this.sender.sendGossip(node,
						!this.lastRoundHadAliveTarget || node.status() == MemberStatus.ALIVE);
			}
		}
		return sent;
	}

	/**
	 * Suspects get gossip only at the regular pace, and otherwise rely on direct copies.
	 * Their packets do not count as transmissions, so faster rounds would send a slow
	 * member more than a healthy one, and keep it suspected. The application's broadcasts
	 * have no direct copies, so they are exempt.
	 */
	private boolean tryIncludeSuspects() {
		if (this.context.config().gossip().direct() && this.queues.userQueue().size() == 0
				&& nextRoundDelayNanos() < gossipIntervalNanos()
				&& this.context.now() - this.lastSuspectRoundNanos < gossipIntervalNanos()) {
			return false;
		}
		this.lastSuspectRoundNanos = this.context.now();
		return true;
	}

	/**
	 * Selects random members or, in a small cluster, the least recently selected ones.
	 * The few transmissions of a broadcast then reach as many members as possible.
	 */
	private List<NodeRecord> selectTargets(int count) {
		if (this.table.size() > MAX_SMALL_CLUSTER_SIZE) {
			return this.table.pickRandom(count, this::isGossipTarget);
		}
		List<NodeRecord> all = this.table.pickRandom(MAX_SMALL_CLUSTER_SIZE, this::isGossipTarget);
		all.sort(Comparator.comparingLong((node) -> this.lastRoundByNode.getOrDefault(node.name, 0L)));
		List<NodeRecord> chosen = all.subList(0, Math.min(count, all.size()));
		this.roundNumber++;
		chosen.forEach((node) -> this.lastRoundByNode.put(node.name, this.roundNumber));
		return chosen;
	}

	private boolean isGossipTarget(NodeRecord node) {
		return isPresentOrRecentlyFailed(node) && !this.context.isSelf(node.name);
	}

	private boolean isPresentOrRecentlyFailed(NodeRecord node) {
		return switch (node.status()) {
			case ALIVE, SUSPECT, LEAVING -> true;
			case FAILED -> this.context.now()
					- node.statusChangedNanos() <= this.context.config().gossip().toTheDeadTime().toNanos();
			case LEFT -> false;
		};
	}

}
