package io.membership.gossip.internal.send;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import java.util.function.ToLongFunction;

import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.context.GossipCounters;
import io.membership.gossip.internal.rules.Formulas;
import io.membership.internal.runtime.MemoryBudget;

/**
 * Queues membership and application broadcasts, and divides each packet between them.
 * <p>
 * Membership has priority, but cannot starve the application: the application earns
 * credit with every packet, and once it has enough for its next message, that space is
 * reserved. (In memberlist, user broadcasts can starve for as long as membership traffic
 * lasts; see its issue 299.) Confined to the event loop, except for the application's
 * queue.
 */
public final class BroadcastQueues {

	/** Divides half of the memory among the usual five queues. */
	private static final int QUEUES_IN_MEMORY = 10;

	private final DefaultTransmitLimitedQueue membership;

	/** Holds the broadcasts of {@link Memberlist#broadcast}. */
	private final DefaultTransmitLimitedQueue user;

	/** The non-membership queues, in the order in which they are drained. */
	private final List<DefaultTransmitLimitedQueue> lanes = new ArrayList<>();

	private final IntSupplier nodes;

	private final MemberlistConfig config;

	private final int multiplier;

	private final int userShare;

	private final GossipCounters metrics;

	/** The direct copies of membership updates and intents, which go first. */
	private final DefaultTransmitLimitedQueue updateCopies;

	/** The direct copies of all other messages. */
	private final DefaultTransmitLimitedQueue messageCopies;

	private final BroadcastQueue updates;

	private final MemoryBudget.Share memory;

	private Runnable onQueued = () -> {
	};

	private int credit;

	private long reportedDrops;

	/**
	 * Creates empty queues.
	 * @param nodes returns the size of the cluster
	 * @param maxMembership returns the capacity of the membership queue
	 * @param metrics receives the queue depths
	 * @param callbacks runs the callbacks of {@link Memberlist#broadcast}
	 * @param memory the memory for all queues
	 */
	public BroadcastQueues(MemberlistConfig config, IntSupplier nodes, IntSupplier maxMembership,
			GossipCounters metrics, Executor callbacks, MemoryBudget.Share memory) {
		this.memory = memory;

		this.multiplier = config.gossip().retransmitMultiplier();
		this.membership = new DefaultTransmitLimitedQueue(nodes, this.multiplier, maxMembership, memory.limit() / 2,
				Runnable::run);
		this.nodes = nodes;
		this.config = config;
		this.user = newQueue(nodes, this.multiplier, callbacks);
		this.lanes.add(this.user);
		this.updateCopies = newOrderedQueue(() -> 1, 1);
		this.messageCopies = newOrderedQueue(() -> 1, 1);
		this.updates = withCopies(this.membership, this.updateCopies);
		this.userShare = config.gossip().userBroadcastShare();
		this.metrics = metrics;
	}

	/** Sets the listener that is called after every new broadcast. */
	void onQueued(Runnable listener) {
		this.onQueued = listener;
	}

	/** Returns the queue of the membership updates, which are named after their node. */
	public BroadcastQueue updates() {
		return this.updates;
	}

	/** Returns the membership updates that wait to be gossiped. */
	public DefaultTransmitLimitedQueue membership() {
		return this.membership;
	}

	/**
	 * Creates a queue for the upper layer whose copies stay in order with those of the
	 * membership updates.
	 */
	public BroadcastQueue newUpdateQueue() {
		return withCopies(addLane(newQueue(this.nodes, this.multiplier, Runnable::run)), this.updateCopies);
	}

	/**
	 * Creates a queue for other messages of the upper layer.
	 * @param oldestFirst whether gossip prefers older messages
	 */
	public BroadcastQueue newMessageQueue(boolean oldestFirst) {
		return withCopies(addLane(oldestFirst ? newOrderedQueue(this.nodes, this.multiplier)
				: newQueue(this.nodes, this.multiplier, Runnable::run)), this.messageCopies);
	}

	private BroadcastQueue withCopies(DefaultTransmitLimitedQueue gossip, DefaultTransmitLimitedQueue copies) {
		return new BroadcastQueue(gossip, this.config.gossip().direct() ? copies : null, this::queued);
	}

	/**
	 * Queues are drained in the order of their creation, the application's last.
	 */
	private DefaultTransmitLimitedQueue addLane(DefaultTransmitLimitedQueue queue) {
		this.lanes.add(this.lanes.size() - 1, queue);
		return queue;
	}

	private DefaultTransmitLimitedQueue newOrderedQueue(IntSupplier size, int multiplier) {
		return DefaultTransmitLimitedQueue.oldestFirst(size, multiplier, this.config.gossip()::maxBroadcasts,
				queueMemory());
	}

	boolean hasCopies() {
		return this.updateCopies.size() > 0 || this.messageCopies.size() > 0;
	}

	List<byte[]> takeCopies(int overhead, int free) {
		DefaultTransmitLimitedQueue copies = (this.updateCopies.size() > 0) ? this.updateCopies : this.messageCopies;
		// the first one always goes, so that it cannot block the others
		List<byte[]> parts = copies.take(overhead, Math.max(free, copies.firstLength() + overhead));
		report();
		return parts;
	}

	public DefaultTransmitLimitedQueue newSendOnceQueue() {
		return addLane(newQueue(() -> 1, 1, Runnable::run));
	}

	/**
	 * Returns the queue of the application, which any thread may use. {@link #queued}
	 * must follow on the event loop.
	 */
	public DefaultTransmitLimitedQueue user() {
		return this.user;
	}

	/** Takes the broadcasts for one packet, which counts toward their transmit limit. */
	public List<byte[]> take(int overhead, int free) {
		return take(overhead, free, true);
	}

	/**
	 * Takes the broadcasts for one packet.
	 * @param overhead bytes that each message costs in addition
	 * @param free bytes that are free in the packet
	 * @param counts whether this counts toward the transmit limit
	 * @return the encoded messages, those about the membership first
	 */
	List<byte[]> take(int overhead, int free, boolean counts) {
		if (isEmpty()) {
			return new ArrayList<>();
		}
		int reserved = reserve(overhead, free);
		List<byte[]> parts = new ArrayList<>(this.membership.take(overhead, free - reserved, counts));
		int left = free - bytesOf(parts, overhead);
		int offered = left;
		for (DefaultTransmitLimitedQueue queue : this.lanes) {
			for (byte[] part : queue.take(overhead, left, counts)) {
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

	long bytes() {
		return this.membership.bytes() + sum(DefaultTransmitLimitedQueue::bytes);
	}

	/** Returns the size of all transmissions of an average queued broadcast. */
	long bytesPerBroadcast() {
		int transmits = Formulas.retransmitLimit(this.multiplier, this.nodes.getAsInt());
		return transmits * bytes() / Math.max(1, this.membership.size() + userSize());
	}

	private int reserve(int overhead, int free) {
		int next = this.lanes.stream()
			.filter((queue) -> queue.size() > 0)
			.mapToInt(DefaultTransmitLimitedQueue::firstLength)
			.findFirst()
			.orElse(0);
		if (next == 0 || free <= 0) {
			this.credit = 0;
			return 0;
		}
		// credit beyond what the queues can use would reserve space that stays empty
		long usable = Math.min(free, sum(DefaultTransmitLimitedQueue::bytes) + (long) overhead * userSize());
		this.credit = (int) Math.min(usable, this.credit + free * this.userShare / 100);
		return (this.credit >= next + overhead) ? this.credit : 0;
	}

	private DefaultTransmitLimitedQueue newQueue(IntSupplier size, int multiplier, Executor callbacks) {
		return new DefaultTransmitLimitedQueue(size, multiplier, this.config.gossip()::maxBroadcasts, queueMemory(),
				callbacks);
	}

	/** The non-membership queues share the other half of the memory. */
	private long queueMemory() {
		return this.memory.limit() / QUEUES_IN_MEMORY;
	}

	private int userSize() {
		return (int) sum(DefaultTransmitLimitedQueue::size);
	}

	private long sum(ToLongFunction<DefaultTransmitLimitedQueue> metric) {
		long sum = 0;
		for (DefaultTransmitLimitedQueue queue : this.lanes) {
			sum += metric.applyAsLong(queue);
		}
		return sum;
	}

	/** Requests the direct copies and an early gossip round for a new broadcast. */
	public void queued() {
		report();
		this.onQueued.run();
	}

	private void report() {
		// a message with direct copies is in two queues, and either may drain first
		this.metrics.queues(
				Math.max(this.membership.size() + userSize(), this.updateCopies.size() + this.messageCopies.size()),
				Math.max(bytes(), this.updateCopies.bytes() + this.messageCopies.bytes()));
		this.memory.add(this.membership.memory() + sum(DefaultTransmitLimitedQueue::memory) + this.updateCopies.memory()
				+ this.messageCopies.memory() - this.memory.used());
		long drops = sum(DefaultTransmitLimitedQueue::dropped);
		this.metrics.add(Counter.BROADCASTS_DROPPED, drops - this.reportedDrops);
		this.reportedDrops = drops;
	}

}
