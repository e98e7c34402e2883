package io.membership.gossip.internal.probe;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import io.membership.MemberStatus;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.MemberlistMetrics.Direction;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.send.Pinger;
import io.membership.gossip.internal.send.Streams;
import io.membership.gossip.internal.state.FailureDeclarer;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.runtime.TransportHandler.FrameReply;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.StreamCodec;

/**
 * Detects almost immediately that another member's process has exited while its host is
 * still up.
 * <p>
 * Members form a ring ordered by the hashes of their names, and each holds an
 * {@link ExitWatch} on its nearest predecessors. A watch that proves the exit yields a
 * confirmed failure. A watch that ends in any other way is only reopened: refused and
 * closed connections prove nothing, because firewalls and proxies cause them too, so
 * regular probes decide. Confined to the event loop.
 */
public final class SocketFailureDetector {

	/**
	 * Number of members that watch each member. If all of them crash together with it,
	 * its failure is left to the regular probes.
	 */
	static final int WATCHERS_PER_MEMBER = 5;

	/** Maximum number of connections held for other members. */
	static final int MAX_WATCHER_CONNECTIONS = 32;

	/**
	 * Watches are renewed before the idle timeout of common NAT gateways, four minutes.
	 */
	private static final Duration WATCH_RENEWAL_INTERVAL = Duration.ofMinutes(3);

	/** How long a live member may be unwatched before that is reported. */
	private static final Duration WATCH_FAILURE_REPORT_DELAY = Duration.ofSeconds(10);

	private static final int MAX_BACKOFF_DOUBLINGS = 5;

	/**
	 * How many times in a row an update of the watches waits for the cluster to stop
	 * growing.
	 */
	private static final int MAX_UPDATE_DEFERRALS = 10;

	private final NodeContext context;

	private final MemberTable table;

	private final Pinger pinger;

	private final Streams streams;

	private final FailureDeclarer failureDeclarer;

	/** The members that this one watches, by name. */
	private final Map<String, Neighbor> watchedNeighbors = new LinkedHashMap<>();

	/** The connections of this member's watchers, the oldest first; some are closed. */
	private final Deque<FrameReply> watcherConnections = new ArrayDeque<>();

	/**
	 * The ring distance of the farthest watched member, or {@code Long.MAX_VALUE} while
	 * fewer than {@value #WATCHERS_PER_MEMBER} are watched. Changes of more distant
	 * members cannot affect the watches.
	 */
	private long farthestNeighborDistance = Long.MAX_VALUE;

	private boolean watchUpdatePending;

	private boolean localMemberLeft;

	public SocketFailureDetector(NodeContext context, MemberTable table, Pinger pinger, Streams streams,
			FailureDeclarer failureDeclarer) {
		this.context = context;
		this.table = table;
		this.pinger = pinger;
		this.streams = streams;
		this.failureDeclarer = failureDeclarer;
		if (context.config().probe().exitWatch()) {
			table.addPublishListener(this::onNodeChanged);
		}
	}

	private void onNodeChanged(NodeRecord node) {
		if (this.context.isSelf(node.name) && node.status() == MemberStatus.LEFT) {
			// Close the watches before the process exits. Otherwise, a watcher that has
			// not received the leave yet would report the exit as a failure.
			this.localMemberLeft = true;
			this.watcherConnections.forEach(FrameReply::close);
			this.watcherConnections.clear();
		}
		boolean relevant = node.supportsExtension(Message.Alive.CAPABILITY_EXIT_WATCH)
				|| this.watchedNeighbors.containsKey(node.name);
		if (relevant && !this.watchUpdatePending && ringDistance(node) <= this.farthestNeighborDistance) {
			this.watchUpdatePending = true;
			updateWatchesWhenStable(MAX_UPDATE_DEFERRALS);
		}
	}

	/**
	 * Waits while the cluster grows, because a wave of joins would replace most of the
	 * connections that are opened during it.
	 */
	private void updateWatchesWhenStable(int delays) {
		int size = this.table.clusterSize();
		this.context.pauseDetector().schedule(watchUpdateDelayNanos(), () -> {
			if (delays > 1 && this.table.clusterSize() > size) {
				updateWatchesWhenStable(delays - 1);
			}
			else {
				updateWatches();
			}
		});
	}

	private long watchUpdateDelayNanos() {
		return this.context.config().probe().interval().toNanos() / 5;
	}

	private void updateWatches() {
		this.watchUpdatePending = false;
		List<NodeRecord> nearest = this.table.isSelfPresent() ? nearestPredecessors(WATCHERS_PER_MEMBER,
				(node) -> node.supportsExtension(Message.Alive.CAPABILITY_EXIT_WATCH)) : List.of();
		this.farthestNeighborDistance = (nearest.size() == WATCHERS_PER_MEMBER)
				? ringDistance(nearest.get(WATCHERS_PER_MEMBER - 1)) : Long.MAX_VALUE;
		for (Neighbor neighbor : List.copyOf(this.watchedNeighbors.values())) {
			if (!nearest.contains(neighbor.node) || !neighbor.hasSameAddressAndRun()) {
				this.watchedNeighbors.remove(neighbor.node.name);
				neighbor.watch.close();
			}
		}
		for (int rank = 0; rank < nearest.size(); rank++) {
			NodeRecord node = nearest.get(rank);
			this.watchedNeighbors.computeIfAbsent(node.name, (name) -> new Neighbor(node)).watcherRank = rank;
		}
	}

	/** Returns the nearest present members before this one on the ring that match. */
	List<NodeRecord> nearestPredecessors(int count, Predicate<NodeRecord> condition) {
		Comparator<NodeRecord> distance = Comparator.comparingLong(this::ringDistance)
			.thenComparing((other) -> other.name);
		List<NodeRecord> nearest = new ArrayList<>();
		for (NodeRecord other : this.table.all()) {
			// Check the distance first, because it rules out most nodes.
			boolean nearer = nearest.size() < count || distance.compare(other, nearest.get(count - 1)) < 0;
			if (nearer && !this.context.isSelf(other.name) && other.status().isPresent() && condition.test(other)) {
				if (nearest.size() == count) {
					nearest.remove(count - 1);
				}
				nearest.add(other);
				nearest.sort(distance);
			}
		}
		return nearest;
	}

	/** Returns how far a node is before this member on the ring. */
	private long ringDistance(NodeRecord node) {
		// Names often differ only in their last character, which gives them consecutive
		// hash codes. The multiplication spreads such names around the ring.
		return Integer.toUnsignedLong((this.context.name().hashCode() - node.name.hashCode()) * 0x9e3779b9);
	}

	/**
	 * Holds a connection of a watcher. The watcher's identity does not matter: its source
	 * address may be translated, and this member may be too new to know it.
	 */
	public void acceptWatchRequest(InetSocketAddress from, byte[] request, FrameReply connection, StreamCodec codec) {
		boolean resetOnExit = Arrays.equals(request, ExitWatch.encodeRequest(this.context.name(), true));
		if (!resetOnExit && !Arrays.equals(request, ExitWatch.encodeRequest(this.context.name(), false))) {
			this.context.refusals().recordDrop(GossipDrop.WATCH_REFUSED, from.getAddress().getHostAddress());
			connection.close();
			return;
		}
		if (this.localMemberLeft) {
			connection.close();
			return;
		}
		byte[] frame = codec.encodeReply(ExitWatch.createReply(this.context.runId()));
		this.context.metrics().addBytes(Direction.OUT, frame.length);
		connection.sendAndKeepOpen(frame, resetOnExit);
		this.watcherConnections.add(connection);
		if (this.watcherConnections.size() > MAX_WATCHER_CONNECTIONS) {
			this.watcherConnections.remove().close();
		}
	}

	/** Keeps a watch on one run of a member. */
	private final class Neighbor implements ExitWatch.Listener {

		private final NodeRecord node;

		private final InetSocketAddress address;

		private final long runId;

		private ExitWatch watch;

		/** The number of the member's watchers that are nearer to it. */
		private int watcherRank;

		private int consecutiveWatchFailures;

		private long failingSinceNanos;

		private boolean pingAnswered;

		private Neighbor(NodeRecord node) {
			this.node = node;
			this.address = node.address();
			this.runId = node.state().run();
			this.watch = openWatch();
		}

		private boolean hasSameAddressAndRun() {
			return this.node.isAt(this.address) && this.node.state().run() == this.runId;
		}

		private ExitWatch openWatch() {
			return ExitWatch.open(SocketFailureDetector.this.context, SocketFailureDetector.this.streams, this.node,
					WATCH_RENEWAL_INTERVAL, this);
		}

		private void reopenWatch() {
			if (SocketFailureDetector.this.watchedNeighbors.get(this.node.name) == this) {
				this.watch = openWatch();
			}
		}

		@Override
		public void onWatchExpired() {
			this.consecutiveWatchFailures = 0;
			reopenWatch();
		}

		@Override
		public void onWatchFailed(boolean wasStable) {
			NodeContext context = SocketFailureDetector.this.context;
			if (wasStable || this.consecutiveWatchFailures == 0) {
				this.consecutiveWatchFailures = 0;
				this.failingSinceNanos = context.now();
			}
			if (this.consecutiveWatchFailures > 1
					&& context.now() - this.failingSinceNanos > WATCH_FAILURE_REPORT_DELAY.toNanos()
					&& this.node.status() == MemberStatus.ALIVE) {
				context.refusals().recordDrop(GossipDrop.WATCH_FAILED, this.node.describe());
			}
			context.pauseDetector()
				.schedule(watchUpdateDelayNanos() << Math.min(this.consecutiveWatchFailures++, MAX_BACKOFF_DOUBLINGS),
						this::reopenWatch);
		}

		/**
		 * Gives a process that restarts immediately the time to answer a ping. The
		 * watchers take turns, so that usually only one broadcasts the verdict.
		 */
		@Override
		public void onProcessExit(long exitedRun) {
			NodeContext context = SocketFailureDetector.this.context;
			this.pingAnswered = false;
			SocketFailureDetector.this.pinger.ping(this.node, (acked) -> this.pingAnswered |= acked);
			context.pauseDetector()
				.schedule(context.config().probe().timeout().toNanos() / 25 * (5 + this.watcherRank), () -> {
					// The evidence applies only to the run that exited. If the member has
					// restarted or moved since, the verdict would hit a live process.
					if (!this.pingAnswered && hasSameAddressAndRun() && exitedRun == this.runId) {
						SocketFailureDetector.this.failureDeclarer.declareDead(
								new Message.Dead(this.node.incarnation(), this.node.name, context.name(), exitedRun));
					}
					onWatchFailed(true);
				});
		}

	}

}
