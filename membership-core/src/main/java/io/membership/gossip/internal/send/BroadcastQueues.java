package io.membership.gossip.internal.send;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

import io.membership.MemberStatus;
import io.membership.gossip.Member;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.MemberlistMetrics.Counter;
import io.membership.gossip.TransmitLimitedQueue;
import io.membership.gossip.internal.table.GossipCounters;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.runtime.MemoryBudget;
import org.jspecify.annotations.Nullable;

/**
 * Queues membership and application broadcasts, and divides each packet between them.
 * {@link BroadcastQueue} decides which messages need gossip.
 * <p>
 * Membership has priority, but cannot starve the application: the application earns
 * credit with every packet, and once it has enough for its next message, that space is
 * reserved. (In memberlist, user broadcasts can starve for as long as membership traffic
 * lasts; see its issue 299.) Confined to the event loop, except for the application's
 * queue.
 */
public final class BroadcastQueues {

	/** A queue, and the members that its broadcasts go to; {@code null} for all. */
	private record Lane(TransmitLimitedQueue queue, @Nullable Predicate<Member> audience) {

		/**
		 * Whether a broadcast is queued for a member; {@code null} means an unknown node.
		 */
		private boolean hasFor(@Nullable Member target) {
			return this.queue.size() > 0 && (this.audience == null || (target != null && this.audience.test(target)));
		}

	}

	/** Half of the memory divided by the usual number of queues. */
	private static final int QUEUES_IN_MEMORY = 10;

	private final TransmitLimitedQueue membership;

	/** Holds the broadcasts of {@link Memberlist#broadcast}. */
	private final TransmitLimitedQueue user;

	/** The non-membership queues, in the order in which they are drained. */
	private final List<Lane> lanes = new ArrayList<>();

	private final List<TransmitLimitedQueue> gossipOnly = new ArrayList<>();

	private final IntSupplier nodes;

	private final MemberlistConfig config;

	private final int userShare;

	private final GossipCounters metrics;

	/** Notifies failed members that they are considered failed. */
	private final TransmitLimitedQueue toTheDead;

	/**
	 * Local messages that go once to each gossip-only member. Random gossip alone depends
	 * on the relays of those members, which fall behind in a burst until Serf discards
	 * the events as too old.
	 */
	private final TransmitLimitedQueue toEach;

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
	 * @param maxMembership returns the capacity of the membership queue
	 * @param metrics receives the queue depths
	 * @param callbacks runs the callbacks of {@link Memberlist#broadcast}
	 * @param memory the memory for all queues
	 */
	public BroadcastQueues(MemberlistConfig config, IntSupplier nodes, IntSupplier maxMembership,
			GossipCounters metrics, Executor callbacks, MemoryBudget.Share memory) {
		this.memory = memory;

		int multiplier = config.gossip().retransmitMultiplier();
		this.membership = new TransmitLimitedQueue(nodes, multiplier, maxMembership, memory.limit() / 2, Runnable::run);
		this.nodes = nodes;
		this.config = config;
		this.user = newQueue(nodes, multiplier, callbacks);
		this.lanes.add(new Lane(this.user, null));
		this.toTheDead = newQueue(() -> 1, multiplier, Runnable::run);
		this.lanes.add(new Lane(this.toTheDead, (member) -> member.status() == MemberStatus.FAILED));
		this.toEach = newQueue(
				TransmitLimitedQueue.oldestFirst(() -> 1, 1, config.gossip()::maxBroadcasts, queueMemory()),
				(member) -> false);
		this.gossipOnly.add(this.toEach);
		this.userShare = config.gossip().userBroadcastShare();
		this.metrics = metrics;
	}

	/** Sets the listener that is called after every new broadcast. */
	void onQueued(Runnable listener) {
		this.onQueued = listener;
	}

	/** Returns the queue of the membership updates. */
	public TransmitLimitedQueue membership() {
		return this.membership;
	}

	/** Queues a message about a node that goes only to failed members. */
	void toTheDead(String node, byte[] encoded) {
		this.toTheDead.queue(encoded, node, null);
		queued();
	}

	/** Creates a queue that is drained before that of {@link #user}. */
	TransmitLimitedQueue newQueue(boolean oldestFirst) {
		return newQueue(oldestFirst ? newOrderedQueue()
				: newQueue(this.nodes, this.config.gossip().retransmitMultiplier(), Runnable::run), null);
	}

	private TransmitLimitedQueue newOrderedQueue() {
		return TransmitLimitedQueue.oldestFirst(this.nodes, this.config.gossip().retransmitMultiplier(),
				this.config.gossip()::maxBroadcasts, queueMemory());
	}

	/** Creates a queue for the members that lack direct broadcast. */
	TransmitLimitedQueue newGossipOnlyQueue() {
		TransmitLimitedQueue queue = newQueue(newOrderedQueue(), MemberTable::isGossipOnly);
		this.gossipOnly.add(queue);
		return queue;
	}

	TransmitLimitedQueue toEach() {
		return this.toEach;
	}

	/** Takes the messages for one packet that goes to each gossip-only member. */
	List<byte[]> takeForEach(int overhead, int free) {
		List<byte[]> parts = this.toEach.take(overhead, free);
		report();
		return parts;
	}

	/**
	 * Ends the gossip for the members that lack direct broadcast, when the last one is
	 * gone.
	 */
	void clearGossipOnly() {
		this.gossipOnly.forEach(TransmitLimitedQueue::clear);
		report();
	}

	/** Creates a queue that transmits each broadcast once. */
	public TransmitLimitedQueue newSendOnceQueue() {
		return newQueue(newQueue(() -> 1, 1, Runnable::run), null);
	}

	private TransmitLimitedQueue newQueue(TransmitLimitedQueue queue, @Nullable Predicate<Member> audience) {
		// before the queues of the application and for failed members
		this.lanes.add(this.lanes.size() - 2, new Lane(queue, audience));
		return queue;
	}

	/**
	 * Returns the queue of the application, which any thread may use. {@link #queued}
	 * must follow on the event loop.
	 */
	public TransmitLimitedQueue user() {
		return this.user;
	}

	/** Takes the broadcasts for one packet to an unknown node. */
	public List<byte[]> take(int overhead, int free) {
		return take(overhead, free, null, true);
	}

	/**
	 * Takes the broadcasts for one packet.
	 * @param overhead bytes that each message costs in addition
	 * @param free bytes that are free in the packet
	 * @param target the member that the packet goes to, if known
	 * @param counts whether this counts toward the transmit limit
	 * @return the encoded messages, those about the membership first
	 */
	List<byte[]> take(int overhead, int free, @Nullable Member target, boolean counts) {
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

	/** Returns the space that messages take in a packet. */
	static int bytesOf(List<byte[]> parts, int overhead) {
		int bytes = 0;
		for (byte[] part : parts) {
			bytes += overhead + part.length;
		}
		return bytes;
	}

	boolean isEmpty() {
		return this.membership.size() == 0 && userSize() == 0;
	}

	/** Returns the size of all queued broadcasts. */
	long bytes() {
		return this.membership.bytes() + sum(TransmitLimitedQueue::bytes);
	}

	/** Whether any broadcast is queued for a member. */
	boolean hasFor(@Nullable Member target) {
		return this.membership.size() > 0 || this.lanes.stream().anyMatch((lane) -> lane.hasFor(target));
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
		return new TransmitLimitedQueue(size, multiplier, this.config.gossip()::maxBroadcasts, queueMemory(),
				callbacks);
	}

	/** The non-membership queues share the other half of the memory. */
	private long queueMemory() {
		return this.memory.limit() / QUEUES_IN_MEMORY;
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

	/** Requests an early gossip round for a new broadcast. */
	public void queued() {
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
