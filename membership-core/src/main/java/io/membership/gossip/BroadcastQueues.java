package io.membership.gossip;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

import io.membership.gossip.MemberlistMetrics.Counter;
import io.membership.multicast.Multicast;
import io.membership.runtime.MemoryBudget;
import io.membership.wire.Message;
import io.membership.wire.MessageCodec;
import org.jspecify.annotations.Nullable;

/**
 * Queues the broadcasts of the membership and of the application, and divides a packet
 * between them.
 * <p>
 * Membership goes first, but if it would fill packet after packet, the application gets a
 * share: it earns a part of the room in every packet, and once it has earned enough for
 * its next message, that much is reserved. (In memberlist user broadcasts can starve for
 * as long as membership traffic lasts: its issue 299.) Confined to the event loop, except
 * for the queue of the application.
 */
final class BroadcastQueues {

	/** A queue, and the members that its broadcasts go to; {@code null} for all. */
	private record Lane(TransmitLimitedQueue queue, @Nullable Predicate<Member> audience) {

		/** Whether a broadcast waits for a member; {@code null} for an unknown node. */
		private boolean hasFor(@Nullable Member target) {
			return this.queue.size() > 0 && (this.audience == null || (target != null && this.audience.test(target)));
		}

	}

	/** A message that its sender sends to every member. */
	private static final class Covered {

		private final Message message;

		private final byte[] encoded;

		/** Whether this member has accepted it as news. */
		private boolean applied;

		private Covered(Message message, byte[] encoded) {
			this.message = message;
			this.encoded = encoded;
		}

	}

	/** Half of the memory divided by the usual number of lanes. */
	private static final int LANES_IN_MEMORY = 10;

	private final TransmitLimitedQueue membership;

	/** Holds the broadcasts of {@link Memberlist#broadcast}. */
	private final TransmitLimitedQueue user;

	/** The queues of the application's side in the order in which they are drained. */
	private final List<Lane> lanes = new ArrayList<>();

	private final IntSupplier nodes;

	private final MemberlistConfig config;

	private final int userShare;

	private final MemberlistMetrics metrics;

	private final Multicast multicast;

	/** Tells failed members that they are considered failed. */
	private final TransmitLimitedQueue toTheDead;

	/** The message at hand, if its sender sends it to every member. */
	private @Nullable Covered covered;

	/** The latest such messages that may be held back until a node has answered. */
	private final Map<ByteBuffer, Boolean> coveredIntroductions = new RecentMap<>(256);

	private final MemoryBudget.Share memory;

	private Runnable onQueued = () -> {
	};

	private int credit;

	private long reportedDrops;

	private long reportedTransmits;

	/**
	 * Creates empty queues.
	 * @param config the settings
	 * @param nodes returns the size of the cluster
	 * @param maxMembership returns how many broadcasts about members may wait
	 * @param multicast sends what is new to all members at once, if all understand it
	 * @param metrics shows the size of the queues
	 * @param callbacks calls the owners of broadcasts of {@link Memberlist#broadcast}
	 * @param memory the memory for all queues
	 */
	BroadcastQueues(MemberlistConfig config, IntSupplier nodes, IntSupplier maxMembership, Multicast multicast,
			MemberlistMetrics metrics, Executor callbacks, MemoryBudget.Share memory) {
		this.memory = memory;
		int multiplier = config.gossip().retransmitMultiplier();
		this.membership = new TransmitLimitedQueue(nodes, multiplier, maxMembership, memory.limit() / 2, Runnable::run);
		this.nodes = nodes;
		this.config = config;
		this.user = newQueue(nodes, multiplier, callbacks);
		this.lanes.add(new Lane(this.user, null));
		this.multicast = multicast;
		this.toTheDead = newQueue(() -> 1, multiplier, Runnable::run);
		this.lanes.add(new Lane(this.toTheDead, (member) -> member.status() == MemberStatus.FAILED));
		this.userShare = config.gossip().userBroadcastShare();
		this.metrics = metrics;
	}

	/** Sets the listener that is called after every new broadcast. */
	void onQueued(Runnable listener) {
		this.onQueued = listener;
	}

	/**
	 * Queues a message about a node. It replaces an older one about the same node, and is
	 * encoded here, once.
	 */
	void membership(String node, Message message, @Nullable Runnable finished) {
		byte[] encoded = (this.covered != null && this.covered.message == message) ? this.covered.encoded
				: MessageCodec.encode(message);
		if (!isCovered(encoded)) {
			this.membership.queue(encoded, node, finished);
			queued();
		}
		else if (finished != null) {
			finished.run();
		}
	}

	/** Queues a message about a node, even if its sender sends it to all members. */
	void gossip(String node, Message message) {
		this.membership.queue(MessageCodec.encode(message), node, null);
		queued();
	}

	/**
	 * Sends a message in which this member is the first to say something about a node:
	 * directly to all members if they understand that, else as
	 * {@link #membership(String, Message, Runnable)}.
	 */
	void announce(String node, Message message, @Nullable Runnable finished) {
		byte[] encoded = MessageCodec.encode(message);
		if (!multicast(encoded, finished)) {
			this.membership.queue(encoded, node, finished);
			queued();
		}
		else if (message instanceof Message.Dead) {
			this.toTheDead.queue(encoded, node, null);
			queued();
		}
	}

	/**
	 * Sends a message directly to all members, if all understand that; otherwise does
	 * nothing.
	 * @return whether it was sent
	 */
	boolean multicast(Message message) {
		return multicast(MessageCodec.encode(message), null);
	}

	/**
	 * Sends a message directly to all members.
	 * @return whether all understand that; if not, the message needs gossip
	 */
	private boolean multicast(byte[] encoded, @Nullable Runnable sent) {
		return reachesAll() && this.multicast.send(encoded, sent);
	}

	/** Returns whether there are other members, and all understand multicast. */
	boolean reachesAll() {
		int receivers = this.multicast.receivers();
		return receivers > 0 && receivers == this.nodes.getAsInt() - 1;
	}

	/**
	 * Handles a message that its sender sends to all members, and that needs no gossip
	 * for this reason.
	 * @param trusted whether the sender is a member; a stranger must not end any gossip
	 */
	void handleCovered(Message message, byte[] encoded, boolean trusted, Runnable handling) {
		Covered atHand = new Covered(message, encoded);
		this.covered = atHand;
		try {
			handling.run();
		}
		finally {
			this.covered = null;
		}
		if (!atHand.applied && message instanceof Message.Alive alive) {
			this.coveredIntroductions.put(ByteBuffer.wrap(encoded), Boolean.TRUE);
			if (trusted && this.multicast.receivers() == this.nodes.getAsInt() - 1) {
				// this member may be gossiping the same
				withdraw(alive.node(), encoded);
			}
		}
	}

	/**
	 * Stops the gossip of a message about a node.
	 * @return whether it was still queued
	 */
	boolean withdraw(String node, byte[] encoded) {
		boolean queued = this.membership.withdraw(node, encoded);
		if (queued) {
			report();
		}
		return queued;
	}

	private boolean isCovered(byte[] encoded) {
		if (this.covered != null) {
			boolean same = Arrays.equals(this.covered.encoded, encoded);
			this.covered.applied |= same;
			return same && reachesAll();
		}
		return !this.coveredIntroductions.isEmpty()
				&& this.coveredIntroductions.remove(ByteBuffer.wrap(encoded)) != null && reachesAll();
	}

	/** Creates a queue that is drained before that of {@link #user}. */
	BroadcastLane newLane() {
		return newLane(null, this.nodes);
	}

	/** Creates such a queue whose oldest broadcasts go first. */
	BroadcastLane newOrderedLane() {
		return newLane(TransmitLimitedQueue.oldestFirst(this.nodes, this.config.gossip().retransmitMultiplier(),
				this.config.gossip()::maxBroadcasts, laneMemory()), null);
	}

	/** Creates such a queue for broadcasts that go only to some members. */
	BroadcastLane newLane(@Nullable Predicate<Member> audience, IntSupplier size) {
		return newLane(newQueue(size, this.config.gossip().retransmitMultiplier(), Runnable::run), audience);
	}

	/** Creates such a queue that transmits each broadcast once. */
	BroadcastLane newOnceLane() {
		return newLane(newQueue(() -> 1, 1, Runnable::run), null);
	}

	private BroadcastLane newLane(TransmitLimitedQueue queue, @Nullable Predicate<Member> audience) {
		this.lanes.add(this.lanes.size() - 1, new Lane(queue, audience));
		return new BroadcastLane(queue, this::isCovered, this::multicast, this::queued);
	}

	/**
	 * Returns the queue of the application, which any thread may use. {@link #queued}
	 * must follow on the event loop.
	 */
	TransmitLimitedQueue user() {
		return this.user;
	}

	/** Takes the broadcasts for one packet to an unknown node. */
	List<byte[]> take(int overhead, int free) {
		return take(overhead, free, null, true);
	}

	/**
	 * Takes the broadcasts for one packet.
	 * @param overhead bytes that each message costs in addition
	 * @param free bytes that are free in the packet
	 * @param target the member that the packet goes to, if known
	 * @param counts whether this is one of the limited transmissions of the broadcasts
	 * @return the encoded messages, those about the membership first
	 */
	List<byte[]> take(int overhead, int free, @Nullable Member target, boolean counts) {
		List<byte[]> parts = takeQueued(overhead, free, target, counts);
		int left = free - bytesOf(parts, overhead);
		addDigest(parts, left - overhead, target);
		return parts;
	}

	private List<byte[]> takeQueued(int overhead, int free, @Nullable Member target, boolean counts) {
		if (isEmpty()) {
			return new ArrayList<>();
		}
		int reserved = reserve(overhead, free, target);
		List<byte[]> parts = new ArrayList<>(this.membership.take(overhead, free - reserved, counts));
		int left = free - bytesOf(parts, overhead);
		int offered = left;
		for (Lane lane : this.lanes) {
			if (!lane.hasFor(target)) {
				continue;
			}
			for (byte[] part : lane.queue().take(overhead, left, counts)) {
				parts.add(part);
				left -= overhead + part.length;
			}
		}
		if (reserved > 0) {
			this.credit = Math.max(0, this.credit - (offered - left));
		}
		report();
		return parts;
	}

	private static int bytesOf(List<byte[]> parts, int overhead) {
		int bytes = 0;
		for (byte[] part : parts) {
			bytes += overhead + part.length;
		}
		return bytes;
	}

	private void addDigest(List<byte[]> parts, int room, @Nullable Member target) {
		if (target != null && this.multicast.reaches(target.name())) {
			byte[] digest = this.multicast.digest(room - 1);
			if (digest != null) {
				parts.add(MessageCodec.encode(new Message.User(digest)));
			}
		}
	}

	boolean isEmpty() {
		return this.membership.size() == 0 && userSize() == 0;
	}

	/** Returns the size of all waiting broadcasts. */
	long bytes() {
		return this.membership.bytes() + sum(TransmitLimitedQueue::bytes);
	}

	/** Whether any broadcast waits for a member. */
	boolean hasFor(@Nullable Member target) {
		if (this.membership.size() > 0) {
			return true;
		}
		for (Lane lane : this.lanes) {
			if (lane.hasFor(target)) {
				return true;
			}
		}
		return false;
	}

	private int reserve(int overhead, int free, @Nullable Member target) {
		int next = this.lanes.stream()
			.filter((lane) -> lane.hasFor(target))
			.mapToInt((lane) -> lane.queue().firstLength())
			.findFirst()
			.orElse(0);
		if (next == 0 || free <= 0) {
			this.credit = 0;
			return 0;
		}
		this.credit = Math.min(free, this.credit + free * this.userShare / 100);
		return (this.credit >= next + overhead) ? Math.min(this.credit, free) : 0;
	}

	private TransmitLimitedQueue newQueue(IntSupplier size, int multiplier, Executor callbacks) {
		return new TransmitLimitedQueue(size, multiplier, this.config.gossip()::maxBroadcasts, laneMemory(), callbacks);
	}

	/** Each queue of the application's side may take a part of the other half. */
	private long laneMemory() {
		return this.memory.limit() / LANES_IN_MEMORY;
	}

	private int userSize() {
		return (int) sum(TransmitLimitedQueue::size);
	}

	private long sum(ToLongFunction<TransmitLimitedQueue> figure) {
		long sum = 0;
		for (Lane lane : this.lanes) {
			sum += figure.applyAsLong(lane.queue());
		}
		return sum;
	}

	/** Gossips soon, because there is something new to gossip. */
	void queued() {
		report();
		this.onQueued.run();
	}

	private void report() {
		int userSize = userSize();
		this.metrics.queues(this.membership.size() + userSize, bytes(), userSize);
		this.memory.add(this.membership.memory() + sum(TransmitLimitedQueue::memory) - this.memory.used());
		long drops = sum(TransmitLimitedQueue::dropped);
		this.metrics.add(Counter.BROADCASTS_DROPPED, drops - this.reportedDrops);
		this.reportedDrops = drops;
		long transmits = this.membership.transmitted() + sum(TransmitLimitedQueue::transmitted);
		this.metrics.add(Counter.TRANSMITS, transmits - this.reportedTransmits);
		this.reportedTransmits = transmits;
	}

}
