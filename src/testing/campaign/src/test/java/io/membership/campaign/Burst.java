package io.membership.campaign;

import java.time.Duration;
import java.util.SplittableRandom;

/** The messages that one process sends as fast as its back pressure allows. */
final class Burst {

	private static final Duration RETRY = Duration.ofMillis(10);

	private final CampaignCluster cluster;

	private final MemberRun sender;

	private final Load load;

	private final SplittableRandom random;

	private int remaining;

	/** How many more messages may be sent before an earlier one completes. */
	private int credit;

	Burst(CampaignCluster cluster, MemberRun sender, Load load, int count, long seed) {
		this.cluster = cluster;
		this.sender = sender;
		this.load = load;
		this.random = new SplittableRandom(seed);
		this.remaining = count;
		// some applications ignore back pressure, above all if their queue is large
		boolean fits = load.kind == MessageKind.EVENT && count <= cluster.scenario.settings().queueCapacity();
		boolean unpaced = fits || this.random.nextInt(3) == 0;
		// the smaller bursts must last as long as the large one
		this.credit = (count < load.count) ? 50 : unpaced ? count : 200;
	}

	void proceed() {
		while (isActive() && this.credit > 0) {
			if (this.cluster.ledger.send(this.sender, this.load.kind, this.load.size(this.random),
					() -> this.credit++) == null) {
				break;
			}
			this.credit--;
			this.remaining--;
		}
		if (isActive()) {
			this.cluster.after(RETRY, this::proceed);
		}
	}

	boolean isActive() {
		return this.remaining > 0 && this.sender.isUp();
	}

	/**
	 * The kinds of bursts. Most are ten times an internal limit, with the memory of
	 * {@link Memory#BUDGET}.
	 */
	enum Load {

		/** Exceeds the Lamport buffer, the window, and the smaller queue and mailbox. */
		EVENTS(MessageKind.EVENT, 5200, 1, 64),

		/** Exceeds the bytes of a mailbox as well. Gossip takes a minute to carry it. */
		LARGE_EVENTS(MessageKind.EVENT, 2000, MessageKind.MAX_SERF_BYTES, MessageKind.MAX_SERF_BYTES),

		/** Exceeds the Lamport buffer of queries. */
		QUERIES(MessageKind.QUERY, 5200, 1, 64),

		/** Exceeds the window and the send buffer, with sizes around one segment. */
		REMOTE_EVENTS(MessageKind.REMOTE_EVENT, 1500, 1, 2000),

		/** Exceeds the memory for reassembly. */
		LARGEST_REMOTE_EVENTS(MessageKind.REMOTE_EVENT, 2, MessageKind.MAX_BYTES, MessageKind.MAX_BYTES),

		/** Exceeds the send queue and the bytes of the mailbox. */
		HEAVY_REMOTE_EVENTS(MessageKind.REMOTE_EVENT, 210, 50_000, 150_000),

		/** Exceeds the number of messages in the mailbox. */
		MANY_REMOTE_EVENTS(MessageKind.REMOTE_EVENT, 100_000, 1, 8);

		final MessageKind kind;

		final int count;

		private final int minBytes;

		private final int maxBytes;

		Load(MessageKind kind, int count, int minBytes, int maxBytes) {
			this.kind = kind;
			this.count = count;
			this.minBytes = minBytes;
			this.maxBytes = maxBytes;
		}

		int size(SplittableRandom random) {
			return random.nextInt(this.minBytes, this.maxBytes + 1);
		}

		/** Whether it takes seconds of CPU time, so that few scenarios have it. */
		boolean isExpensive() {
			return this == HEAVY_REMOTE_EVENTS || this == MANY_REMOTE_EVENTS || this == LARGE_EVENTS;
		}

	}

}
