package io.membership.gossip.internal.probe;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.membership.MemberStatus;
import io.membership.gossip.internal.send.AckHandlers;
import io.membership.gossip.internal.send.PacketSender;
import io.membership.gossip.internal.send.Pinger;
import io.membership.gossip.internal.send.Streams;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.gossip.internal.table.RecentMap;
import io.membership.runtime.TransportHandler.FrameReply;
import io.membership.wire.Message;
import io.membership.wire.MessageCodec;

/**
 * Detects almost immediately that another member's process has exited while its host is
 * still up. The host then closes the process's connections and refuses new ones, which
 * never happens for a process that is merely slow or paused.
 * <p>
 * Members form a ring ordered by the hashes of their names, and each keeps an idle
 * connection to its two predecessors if they support it. A closed connection only
 * triggers a check: the peer is suspected if it refuses two connections and answers
 * neither direct nor indirect pings. Declaring it failed requires confirmation by a
 * second member, usually the other watcher, except in a cluster of two. The loss of a
 * whole host is detected by regular probes. Confined to the event loop.
 */
public final class SocketFailureDetector {

	/** Number of members that watch each member. */
	static final int WATCHERS = 2;

	/** Maximum number of monitoring connections accepted from other members. */
	static final int MAX_HELD = 16;

	/**
	 * Connections are reopened after this time if the member is still a neighbor.
	 */
	private static final Duration KEPT = Duration.ofMinutes(5);

	/**
	 * How long to stop watching a member whose connection closed although it is alive.
	 */
	private static final Duration PAUSE = Duration.ofSeconds(30);

	/**
	 * The delay between the two connection attempts is the probe timeout divided by this.
	 */
	private static final int LOOKS_PER_TIMEOUT = 5;

	private static final int REMEMBERED = 256;

	private final NodeContext context;

	private final MemberTable table;

	private final AckHandlers acks;

	private final Pinger pinger;

	private final IndirectPinger indirectPinger;

	private final PacketSender sender;

	private final Streams streams;

	private final SuspicionPolicy suspicionPolicy;

	/** Names of the members to which a connection is open. */
	private final Set<String> watched = new HashSet<>();

	/** When members whose connection closed may be watched again. */
	private final Map<String, Long> pauses = new HashMap<>();

	/** Names of the members that are being checked. */
	private final Set<String> looks = new HashSet<>();

	/** When each member was last checked because a peer suspected it. */
	private final Map<String, Long> lookedAfter = new RecentMap<>(REMEMBERED);

	/** The connections that other members keep to this one, the oldest first. */
	private final Deque<FrameReply> held = new ArrayDeque<>();

	/** The members to watch, as of {@link #tableVersion}. */
	private List<NodeRecord> toWatch = List.of();

	private long tableVersion = -1;

	public SocketFailureDetector(NodeContext context, MemberTable table, AckHandlers acks, Pinger pinger,
			IndirectPinger indirectPinger, PacketSender sender, Streams streams, SuspicionPolicy suspicionPolicy) {
		this.context = context;
		this.table = table;
		this.acks = acks;
		this.pinger = pinger;
		this.indirectPinger = indirectPinger;
		this.sender = sender;
		this.streams = streams;
		this.suspicionPolicy = suspicionPolicy;
	}

	public void start() {
		if (this.context.config().probe().exitWatch()) {
			this.context.pauses().after(this.context.config().probe().interval().toNanos(), this::tick);
		}
	}

	private void tick() {
		this.context.pauses().atNextMultiple(this.context.config().probe().interval().toNanos(), this::tick);
		long now = this.context.now();
		this.pauses.values().removeIf((until) -> now - until >= 0);
		NodeRecord self = this.table.get(this.context.name());
		if (self == null) {
			return;
		}
		if (this.tableVersion != this.table.version()) {
			this.tableVersion = this.table.version();
			this.toWatch = neighbors(self, false);
		}
		for (NodeRecord node : this.toWatch) {
			if (!this.watched.contains(node.name) && !this.pauses.containsKey(node.name)) {
				watch(node);
			}
		}
	}

	/**
	 * Returns the nearest members on the ring that support socket-based detection.
	 * @param after whether to return those after the node, which watch it, or those
	 * before it
	 */
	private List<NodeRecord> neighbors(NodeRecord node, boolean after) {
		int place = place(node);
		Comparator<NodeRecord> distance = Comparator
			.comparingLong(
					(NodeRecord other) -> Integer.toUnsignedLong(after ? place(other) - place : place - place(other)))
			.thenComparing((other) -> other.name);
		List<NodeRecord> nearest = new ArrayList<>();
		for (NodeRecord other : this.table.all()) {
			// the distance comes first, because it rules out most nodes
			boolean nearer = nearest.size() < WATCHERS || distance.compare(other, nearest.get(WATCHERS - 1)) < 0;
			if (nearer && other != node && other.status().isPresent() && other.understands(Message.Alive.EXIT_WATCH)) {
				if (nearest.size() == WATCHERS) {
					nearest.remove(WATCHERS - 1);
				}
				nearest.add(other);
				nearest.sort(distance);
			}
		}
		return nearest;
	}

	private static int place(NodeRecord node) {
		// names often differ in their last character only
		return node.name.hashCode() * 0x9e3779b9;
	}

	private void watch(NodeRecord node) {
		this.watched.add(node.name);
		InetSocketAddress address = node.address();
		this.streams.exchange(address, new Message.Extension(Message.Extension.Kind.WATCH,
				this.context.name().getBytes(StandardCharsets.UTF_8)), KEPT, new Streams.ReplyHandler() {

					@Override
					public void replied(Message reply) {
						ended(node, address, false);
					}

					@Override
					public void failed(IOException cause) {
						ended(node, address, !(cause instanceof SocketTimeoutException));
					}

				});
	}

	private void ended(NodeRecord node, InetSocketAddress address, boolean look) {
		this.watched.remove(node.name);
		if (look && node.isAt(address)) {
			this.pauses.put(node.name, this.context.now() + PAUSE.toNanos());
			look(node);
		}
	}

	/**
	 * Checks a member that a peer suspects, if the local member is one of its watchers.
	 */
	public void accused(String name) {
		NodeRecord node = this.table.get(name);
		if (!this.context.config().probe().exitWatch() || node == null || node.status() != MemberStatus.SUSPECT
				|| this.looks.contains(name)) {
			return;
		}
		Long before = this.lookedAfter.get(name);
		boolean again = before != null
				&& this.context.now() - before < this.context.config().probe().interval().toNanos();
		if (!again && neighbors(node, true).stream().anyMatch((watcher) -> this.context.isSelf(watcher.name))) {
			look(node);
		}
	}

	/** Checks a member whose host refused the connection of a probe. */
	void refused(NodeRecord node) {
		if (this.context.config().probe().exitWatch()) {
			look(node);
		}
	}

	private void look(NodeRecord node) {
		if (isPresent(node) && this.looks.add(node.name)) {
			this.lookedAfter.put(node.name, this.context.now());
			new Look(node).begin();
		}
	}

	private boolean isPresent(NodeRecord node) {
		return node.status().isPresent() && this.table.get(node.name) == node;
	}

	/**
	 * Keeps the connection of a member that watches this one open.
	 * @return whether the message came from a member that may do so
	 */
	public boolean hold(InetSocketAddress from, byte[] message, FrameReply connection) {
		String name = new String(message, StandardCharsets.UTF_8);
		NodeRecord watcher = this.table.get(name);
		if (watcher == null || !watcher.status().isPresent()
				|| !watcher.address().getAddress().equals(from.getAddress())) {
			return false;
		}
		connection.hold();
		this.held.add(connection);
		if (this.held.size() > MAX_HELD) {
			this.held.remove().close();
		}
		return true;
	}

	/** Checks whether a member's process has exited. */
	private final class Look {

		private final NodeRecord node;

		private final InetSocketAddress address;

		private final long incarnation;

		private final long sequence;

		private boolean answered;

		private int refusals;

		private Look(NodeRecord node) {
			this.node = node;
			this.address = node.address();
			this.incarnation = node.incarnation();
			this.sequence = SocketFailureDetector.this.acks.nextSequence();
		}

		private void begin() {
			SocketFailureDetector.this.acks.register(this.sequence, (payload) -> this.answered = true);
			SocketFailureDetector.this.pinger.send(this.node, this.sequence, null);
			connect();
			SocketFailureDetector.this.context.pauses().after(timeout(), this::end);
		}

		private long timeout() {
			return SocketFailureDetector.this.context.config().probe().timeout().toNanos();
		}

		private void connect() {
			SocketFailureDetector.this.indirectPinger.pingByStream(this.node, this.sequence, timeout(),
					() -> this.answered = true, this::refused);
		}

		private void refused() {
			this.refusals++;
			if (this.refusals == 1) {
				SocketFailureDetector.this.indirectPinger.askOthers(this.node, this.sequence);
				SocketFailureDetector.this.context.pauses().after(timeout() / LOOKS_PER_TIMEOUT, this::connect);
			}
			else if (!this.answered && isPresent(this.node) && this.node.isAt(this.address)
					&& this.node.incarnation() == this.incarnation) {
				accuse();
			}
		}

		private void accuse() {
			Message.Suspect suspect = new Message.Suspect(this.incarnation, this.node.name,
					SocketFailureDetector.this.context.name());
			List<NodeRecord> watchers = neighbors(this.node, true);
			SocketFailureDetector.this.suspicionPolicy.ended(this.node, this.incarnation);
			for (NodeRecord watcher : watchers) {
				if (!SocketFailureDetector.this.context.isSelf(watcher.name)) {
					SocketFailureDetector.this.sender.sendAlone(watcher, List.of(MessageCodec.encode(suspect)), null);
				}
			}
		}

		private void end() {
			SocketFailureDetector.this.acks.remove(this.sequence);
			SocketFailureDetector.this.looks.remove(this.node.name);
		}

	}

}
