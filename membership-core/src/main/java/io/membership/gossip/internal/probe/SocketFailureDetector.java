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

	/** Number of members that watch each member. One of them must survive it. */
	static final int WATCHERS = 5;

	/** Maximum number of connections held for other members. */
	static final int MAX_HELD = 32;

	/**
	 * Watches are renewed before the idle timeout of common NAT gateways, four minutes.
	 */
	private static final Duration RENEWAL = Duration.ofMinutes(3);

	/** How long a live member may be unwatched before that is reported. */
	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private static final int MAX_BACKOFF_DOUBLINGS = 5;

	/**
	 * Number of short delays after which watches are opened even if the cluster grows.
	 */
	private static final int MAX_DELAYS = 10;

	private final NodeContext context;

	private final MemberTable table;

	private final Pinger pinger;

	private final Streams streams;

	private final FailureDeclarer failures;

	/** The members that this one watches, by name. */
	private final Map<String, Neighbor> neighbors = new LinkedHashMap<>();

	/** The connections of this member's watchers, the oldest first; some are closed. */
	private final Deque<FrameReply> held = new ArrayDeque<>();

	/** The distance of the farthest neighbor, if there are {@value #WATCHERS}. */
	private long reach = Long.MAX_VALUE;

	private boolean updatePending;

	private boolean left;

	public SocketFailureDetector(NodeContext context, MemberTable table, Pinger pinger, Streams streams,
			FailureDeclarer failures) {
		this.context = context;
		this.table = table;
		this.pinger = pinger;
		this.streams = streams;
		this.failures = failures;
		if (context.config().probe().exitWatch()) {
			table.onPublished(this::changed);
		}
	}

	private void changed(NodeRecord node) {
		if (this.context.isSelf(node.name) && node.status() == MemberStatus.LEFT) {
			// a watcher that the leave has not reached yet would report the exit as a
			// failure
			this.left = true;
			this.held.forEach(FrameReply::close);
			this.held.clear();
		}
		if (!this.updatePending && distance(node) <= this.reach) {
			this.updatePending = true;
			updateWhenSettled(MAX_DELAYS);
		}
	}

	/**
	 * Waits while the cluster grows, because a wave of joins would replace most of the
	 * connections that are opened during it.
	 */
	private void updateWhenSettled(int delays) {
		int size = this.table.clusterSize();
		this.context.pauses().after(shortDelay(), () -> {
			if (delays > 1 && this.table.clusterSize() > size) {
				updateWhenSettled(delays - 1);
			}
			else {
				update();
			}
		});
	}

	private long shortDelay() {
		return this.context.config().probe().interval().toNanos() / 5;
	}

	private void update() {
		this.updatePending = false;
		List<NodeRecord> nearest = this.table.isSelfPresent() ? predecessors() : List.of();
		this.reach = (nearest.size() == WATCHERS) ? distance(nearest.get(WATCHERS - 1)) : Long.MAX_VALUE;
		for (Neighbor neighbor : List.copyOf(this.neighbors.values())) {
			if (!nearest.contains(neighbor.node) || !neighbor.isCurrent()) {
				this.neighbors.remove(neighbor.node.name);
				neighbor.watch.close();
			}
		}
		for (int rank = 0; rank < nearest.size(); rank++) {
			NodeRecord node = nearest.get(rank);
			this.neighbors.computeIfAbsent(node.name, (name) -> new Neighbor(node)).rank = rank;
		}
	}

	/** Returns the nearest members before this one on the ring that can be watched. */
	private List<NodeRecord> predecessors() {
		Comparator<NodeRecord> distance = Comparator.comparingLong(this::distance).thenComparing((other) -> other.name);
		List<NodeRecord> nearest = new ArrayList<>();
		for (NodeRecord other : this.table.all()) {
			// the distance comes first, because it rules out most nodes
			boolean nearer = nearest.size() < WATCHERS || distance.compare(other, nearest.get(WATCHERS - 1)) < 0;
			if (nearer && !this.context.isSelf(other.name) && other.status().isPresent()
					&& other.understands(Message.Alive.EXIT_WATCH)) {
				if (nearest.size() == WATCHERS) {
					nearest.remove(WATCHERS - 1);
				}
				nearest.add(other);
				nearest.sort(distance);
			}
		}
		return nearest;
	}

	/** Returns how far a node is before this member on the ring. */
	long distance(NodeRecord node) {
		// names often differ in their last character only
		return Integer.toUnsignedLong((this.context.name().hashCode() - node.name.hashCode()) * 0x9e3779b9);
	}

	/**
	 * Holds a connection of a watcher. The watcher's identity does not matter: its source
	 * address may be translated, and this member may be too new to know it.
	 */
	public void accept(InetSocketAddress from, byte[] request, FrameReply connection, StreamCodec codec) {
		boolean resetOnExit = Arrays.equals(request, ExitWatch.request(this.context.name(), true));
		if (!resetOnExit && !Arrays.equals(request, ExitWatch.request(this.context.name(), false))) {
			this.context.refusals().dropped(GossipDrop.WATCH_REFUSED, from.getAddress().getHostAddress());
			connection.close();
			return;
		}
		if (this.left) {
			connection.close();
			return;
		}
		byte[] frame = codec.encodeReply(ExitWatch.reply(this.context.runId()));
		this.context.metrics().stream(Direction.OUT, frame.length);
		connection.hold(frame, resetOnExit);
		this.held.add(connection);
		if (this.held.size() > MAX_HELD) {
			this.held.remove().close();
		}
	}

	/** Keeps a watch on one run of a member. */
	private final class Neighbor implements ExitWatch.Listener {

		private final NodeRecord node;

		private final InetSocketAddress address;

		private final long run;

		private ExitWatch watch;

		/** The number of the member's watchers that are nearer to it. */
		private int rank;

		private int failures;

		private long failingSince;

		private boolean answered;

		private Neighbor(NodeRecord node) {
			this.node = node;
			this.address = node.address();
			this.run = node.state().run();
			this.watch = open();
		}

		private boolean isCurrent() {
			return this.node.isAt(this.address) && this.node.state().run() == this.run;
		}

		private ExitWatch open() {
			return ExitWatch.open(SocketFailureDetector.this.context, SocketFailureDetector.this.streams, this.node,
					RENEWAL, this);
		}

		private void reopen() {
			if (SocketFailureDetector.this.neighbors.get(this.node.name) == this) {
				this.watch = open();
			}
		}

		@Override
		public void expired() {
			this.failures = 0;
			reopen();
		}

		@Override
		public void failed(boolean wasStable) {
			NodeContext context = SocketFailureDetector.this.context;
			if (wasStable || this.failures == 0) {
				this.failures = 0;
				this.failingSince = context.now();
			}
			if (this.failures > 1 && context.now() - this.failingSince > PATIENCE.toNanos()
					&& this.node.status() == MemberStatus.ALIVE) {
				context.refusals().dropped(GossipDrop.WATCH_FAILED, this.node.describe());
			}
			context.pauses().after(shortDelay() << Math.min(this.failures++, MAX_BACKOFF_DOUBLINGS), this::reopen);
		}

		/**
		 * Gives a process that restarts immediately the time to answer a ping. The
		 * watchers take turns, so that usually only one broadcasts the verdict.
		 */
		@Override
		public void exited(long exitedRun) {
			NodeContext context = SocketFailureDetector.this.context;
			this.answered = false;
			SocketFailureDetector.this.pinger.ping(this.node, (acked) -> this.answered |= acked);
			context.pauses().after(context.config().probe().timeout().toNanos() / 25 * (5 + this.rank), () -> {
				if (!this.answered && isCurrent() && exitedRun == this.run) {
					SocketFailureDetector.this.failures.declareDead(
							new Message.Dead(this.node.incarnation(), this.node.name, context.name(), exitedRun));
				}
				failed(true);
			});
		}

	}

}
