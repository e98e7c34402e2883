package io.membership.internal.spi;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * A member's memory budget for data exchanged with peers, in bytes. It is divided into
 * shares, so that a flood of one kind leaves room for everything else. The sizes are
 * estimates, measured by {@code MemoryBudgetTests}. Thread-safe.
 */
public final class MemoryBudget {

	/** Uses of the memory, with their share in percent. */
	public enum Use {

		/** Known members with their metadata and tags, in all layers. */
		MEMBERS(25),
		/**
		 * The service catalog. It can be larger than everything else together, so its
		 * share is in addition to the budget.
		 */
		SERVICES(100),
		/** Members that Serf's layer remembers after gossip has forgotten them. */
		FORMER_MEMBERS(4),
		/** Joins and leaves of members that are not known yet. */
		INTENTS(2),
		/** Recent user events, which a push/pull repeats. */
		EVENTS(7),
		/** Recent queries. */
		QUERIES(3),

		/** Which direct queries have arrived, and their latest replies. */
		CALLS(3),
		/**
		 * Answers to queries that are too large for a packet: those to this member until
		 * their query ends, and those of this member until they are sent. It equals
		 * {@link #STREAMS}, so that an answer that has arrived also fits here.
		 */
		ANSWERS(20),
		/** Broadcasts that wait to be gossiped, except those of the application. */
		BROADCASTS(5),
		/** This member's changes of all states, until they are acknowledged. */
		TOPIC_STATES(25),

		/** This member's remote events, until they are acknowledged. */
		TOPIC_EVENTS(25),

		/** Received topic messages that wait for an earlier one or for a listener. */
		TOPIC_REORDER(2),

		/** Large topic messages whose fragments are arriving. */
		TOPIC_REASSEMBLY(3),

		/**
		 * Delivered topic messages that this member relays if their sender crashes.
		 */
		TOPIC_RELAY(3),
		/**
		 * Messages on streams. The limit applies twice: to those that are still arriving,
		 * and separately to those that are being handled. Input that waits for a TLS
		 * handshake, unsent packets over TCP, and both directions of the links each have
		 * the same limit.
		 */
		STREAMS(20),
		/**
		 * Calls that wait for the states of all channels. It exceeds {@link #STREAMS}, so
		 * that the largest message fits and leaves room for other channels.
		 */
		STATE_CALLS(25),
		/**
		 * Events that wait for one listener of the application. It exceeds
		 * {@link #STREAMS}, so that all messages that arrive together also fit here.
		 */
		LISTENERS(25);

		private final int percent;

		Use(int percent) {
			this.percent = percent;
		}

	}

	private static final int DEFAULT_HEAP_DIVISOR = 4;

	private final long limitBytes;

	private final Map<Use, Share> shares = new EnumMap<>(Use.class);

	private volatile double fullestQueueUsage;

	/**
	 * Creates a budget.
	 * @param limitBytes size in bytes
	 */
	public MemoryBudget(long limitBytes) {
		this.limitBytes = limitBytes;
		for (Use use : Use.values()) {
			this.shares.put(use, new Share(limitBytes / 100 * use.percent));
		}
	}

	/**
	 * Creates the budget of a member.
	 * @param configured its size in bytes; 0 for a quarter of the heap
	 * @param heap the maximum size of the heap
	 */
	public static MemoryBudget of(long configured, long heap) {
		return new MemoryBudget((configured > 0) ? configured : heap / DEFAULT_HEAP_DIVISOR);
	}

	/**
	 * Returns the share for a use.
	 * @return its share, always the same
	 */
	public Share share(Use use) {
		return Objects.requireNonNull(this.shares.get(use));
	}

	/**
	 * Returns the size of the budget.
	 * @return the size in bytes
	 */
	public long limit() {
		return this.limitBytes;
	}

	/**
	 * Returns how much is in use, all shares together except {@link Use#SERVICES}.
	 * @return the size in bytes
	 */
	public long used() {
		return this.shares.values()
			.stream()
			.filter((share) -> share != share(Use.SERVICES))
			.mapToLong(Share::used)
			.sum();
	}

	/**
	 * Records the usage of the fullest broadcast queue. Each queue has a separate limit,
	 * so it drops messages long before {@link Use#BROADCASTS} is full.
	 */
	public void setFullestQueueUsage(double usage) {
		this.fullestQueueUsage = usage;
	}

	/**
	 * Returns the usage of the fullest share or broadcast queue that rejects data when it
	 * is full. The other shares are meant to fill up and replace their oldest entries, or
	 * have their own gauge.
	 * @return its used bytes divided by its limit
	 */
	public double fullestShareUsage() {
		return Stream
			.of(Use.MEMBERS, Use.ANSWERS, Use.TOPIC_REORDER, Use.TOPIC_REASSEMBLY, Use.STREAMS, Use.STATE_CALLS)
			.mapToDouble((use) -> share(use).used() / (double) Math.max(1, share(use).limit()))
			.reduce(this.fullestQueueUsage, Math::max);
	}

	/** The memory for one use. */
	public static final class Share {

		private final long limitBytes;

		private final AtomicLong usedBytes = new AtomicLong();

		private Share(long limitBytes) {
			this.limitBytes = limitBytes;
		}

		/**
		 * Reserves memory if enough is available.
		 * @param bytes how much
		 * @return whether there was enough
		 */
		public boolean tryReserve(long bytes) {
			if (this.usedBytes.addAndGet(bytes) <= this.limitBytes) {
				return true;
			}
			this.usedBytes.addAndGet(-bytes);
			return false;
		}

		/**
		 * Changes the used memory, even beyond the limit, for data that cannot be
		 * rejected.
		 * @param bytes how much more; negative to release memory
		 */
		public void adjustUsed(long bytes) {
			this.usedBytes.addAndGet(bytes);
		}

		/**
		 * Returns how much is in use.
		 * @return the size in bytes
		 */
		public long used() {
			return this.usedBytes.get();
		}

		/**
		 * Returns the size of the share.
		 * @return the size in bytes
		 */
		public long limit() {
			return this.limitBytes;
		}

	}

}
