package io.membership.gossip.internal;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.MailboxMetrics;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.wire.MessageType;
import io.membership.internal.wire.WireDrop;

/**
 * The counters and gauges of one member. Counters are monotonic; gauges are at most a
 * fraction of a second old. Every method is lock-free, takes constant time and may be
 * called from any thread. Most values are written by the event loop.
 */
public interface MemberlistMetrics {

	/** The direction of traffic. */
	enum Direction {

		IN, OUT

	}

	/** The outcome of a probe. */
	enum ProbeOutcome {

		/** Direct ack in time. */
		DIRECT,
		/** Ack after the direct timeout, or through an indirect probe. */
		INDIRECT,
		/** Answered over TCP only, which means that UDP does not work between the two. */
		TCP,
		/** No answer: the member is suspected. */
		FAILED,
		/**
		 * No answer, but the local member was paused meanwhile, so the probe is ignored.
		 */
		VOID

	}

	/** The start or outcome of a suspicion. */
	enum SuspicionOutcome {

		STARTED,
		/** The suspected member refuted. */
		REFUTED,
		/**
		 * No refutation arrived in time, so the local member declared the suspect failed.
		 */
		EXPIRED,
		/** Another member declared the failure first, or the suspect left. */
		OVERTAKEN

	}

	/** Counters without a dimension. */
	enum Counter {

		/** User broadcasts dropped because the queue was full. */
		BROADCASTS_DROPPED,
		/** Suspicions about the local member that it refuted. */
		REFUTATIONS,
		/** Pauses of the event loop. */
		STALLS,
		/** Suspicions suppressed because the local member was unhealthy. */
		ACCUSATIONS_SUPPRESSED,
		/**
		 * Times that the local member stopped suspecting peers because too many were
		 * unresponsive.
		 */
		ACCUSATION_BRAKES,
		/** Push/pull exchanges started by this member that succeeded. */
		PUSH_PULLS,
		/** Push/pull exchanges started by this member that failed. */
		PUSH_PULLS_FAILED,
		/** Attempts to reach seeds and lost members in the background. */
		REJOIN_ATTEMPTS,
		/** Claims of a known member's name by another address. */
		NAME_CONFLICTS

	}

	long count(Counter counter);

	/**
	 * Returns how many probes ended with an outcome.
	 */
	long probes(ProbeOutcome outcome);

	/**
	 * Returns how many suspicions had an outcome.
	 */
	long suspicions(SuspicionOutcome outcome);

	/**
	 * Returns how much inbound traffic was dropped for a reason.
	 * @return how many packets, messages or streams
	 */
	long drops(DropReason reason);

	/**
	 * Counts inbound traffic that was dropped. May be called on any thread.
	 */
	void increment(DropReason reason);

	/**
	 * Registers an action that runs when traffic is dropped for a reason that has not
	 * occurred before. It runs on the event loop or a transport thread, and must not
	 * block.
	 */
	void onNewDropReason(Runnable action);

	/**
	 * Returns the reasons of all layers, each name once.
	 */
	static List<DropReason> dropReasons() {
		Map<String, DropReason> reasons = new LinkedHashMap<>();
		Stream.<DropReason[]>of(WireDrop.values(), TransportDrop.values(), GossipDrop.values())
			.flatMap(Arrays::stream)
			.forEach((reason) -> reasons.putIfAbsent(reason.name(), reason));
		return List.copyOf(reasons.values());
	}

	/**
	 * Returns how many messages were received, in packets and on streams.
	 */
	long messagesReceived(MessageType type);

	/**
	 * Returns the number of bytes in packets and stream frames, without IP, UDP and TCP
	 * headers.
	 */
	long bytes(Direction direction);

	/**
	 * Returns the local health score of Lifeguard: 0 is healthy, and higher values
	 * indicate local problems.
	 */
	int healthScore();

	/**
	 * Returns the number of broadcasts that this member has accepted and not finished
	 * sending. It includes membership updates, user events and queries that are being
	 * gossiped, user events that are throttled, and the messages in the send queues of
	 * optional modules, such as remote events.
	 */
	int broadcastQueueDepth();

	/**
	 * Returns the total size of the broadcasts in {@link #broadcastQueueDepth()}.
	 * @return the size in bytes
	 */
	long broadcastQueueBytes();

	/**
	 * Returns the metrics of the mailboxes of the application's listeners and delegates.
	 * Underneath Serf's layer, these are the metrics of that layer.
	 */
	MailboxMetrics listenerMetrics();

	/**
	 * Returns the longest pause of the event loop so far.
	 * @return nanoseconds
	 */
	long maxStallNanos();

	/**
	 * Returns the latest pause of the event loop.
	 * @return nanoseconds; 0 if there was none
	 */
	long lastStallNanos();

	/**
	 * Returns the total duration of all pauses of the event loop.
	 * @return nanoseconds since the creation of the member
	 */
	long totalStallNanos();

	/**
	 * Returns whether the event loop is still recovering from a pause.
	 * @return {@code true} until it has recovered
	 */
	boolean isStalled();

	/**
	 * Returns whether this machine no longer has the address that the member advertises.
	 * It is checked every few seconds, unless the advertise address was configured.
	 * @return {@code true} until the address returns or the member is restarted
	 */
	boolean isAddressLost();

	/**
	 * Returns whether this member stays out of its cluster because the other members
	 * cannot reach its advertised address, which may be {@link #isAddressLost() lost}.
	 * @return {@code false} for a member that had no peers when it lost its address
	 */
	boolean isUnreachable();

	/**
	 * Returns the time of the event loop's latest heartbeat.
	 * @return {@link System#nanoTime()} of that moment
	 */
	long heartbeatNanoTime();

	/**
	 * Returns when a push/pull exchange last succeeded, in either direction; the start if
	 * none did.
	 * @return {@link System#nanoTime()} of that moment
	 */
	long lastPushPullNanoTime();

	/**
	 * Returns the memory used for data received from peers.
	 * @return the estimated size in bytes
	 */
	long memoryUsed();

	/**
	 * Returns the limit of {@link #memoryUsed()}.
	 * @return the size in bytes; 0 before the start
	 */
	long memoryLimit();

}
