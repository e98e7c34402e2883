package io.membership.cluster.internal;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;

import io.membership.MemberStatus;
import io.membership.cluster.Cluster;
import io.membership.internal.spi.MailboxMetrics;

/**
 * Counters and gauges of a {@link Cluster}. May be read on any thread at any time.
 */
public final class ClusterMetrics {

	private final AtomicLongArray counters = new AtomicLongArray(Counter.values().length);

	private final Map<Gauge, LongSupplier> gauges = new ConcurrentHashMap<>();

	private final ToIntFunction<MemberStatus> memberCountByStatus;

	private final MailboxMetrics listenerMetrics = new MailboxMetrics();

	public ClusterMetrics(ToIntFunction<MemberStatus> memberCountByStatus) {
		this.memberCountByStatus = memberCountByStatus;
	}

	public long count(Counter counter) {
		return this.counters.get(counter.ordinal());
	}

	/** Returns the current value of a gauge. Lamport times are unsigned. */
	public long value(Gauge gauge) {
		return this.gauges.getOrDefault(gauge, () -> 0).getAsLong();
	}

	/** As in Serf, members with the status SUSPECT also count as alive. */
	public int members(MemberStatus state) {
		return this.memberCountByStatus.applyAsInt(state);
	}

	/**
	 * Returns the mailbox metrics of all listeners of this member, including those of its
	 * services.
	 * @return a live view of the metrics
	 */
	public MailboxMetrics listeners() {
		return this.listenerMetrics;
	}

	public void increment(Counter counter) {
		add(counter, 1);
	}

	public void add(Counter counter, long count) {
		this.counters.addAndGet(counter.ordinal(), count);
	}

	/** Sets the source of a gauge. The source must be thread-safe. */
	public void registerGauge(Gauge gauge, LongSupplier source) {
		this.gauges.put(gauge, source);
	}

	/** The available counters. */
	public enum Counter {

		/** Queries received for the first time. */
		QUERIES,
		/** User events that gossip did not deliver before they were too old. */
		EVENTS_TOO_OLD,
		/**
		 * Local user events that were rejected because the send queue was full, were
		 * still queued at shutdown, or exceeded the number that a member keeps while it
		 * is alone.
		 */
		EVENTS_NOT_SENT,
		/**
		 * Queries that were not run, for example because their deadline had passed or too
		 * many were waiting. Excludes most calls over UDP that expired during a pause.
		 */
		QUERIES_SKIPPED,
		/** Snapshot writes that failed. */
		SNAPSHOT_ERRORS,
		/** Conflicts about this member's name. */
		NAME_CONFLICTS

	}

	/** Values computed on each read. */
	public enum Gauge {

		/** Lamport time of the membership. */
		MEMBER_TIME,
		/** Lamport time of the user events. */
		EVENT_TIME,
		/** Lamport time of the queries. */
		QUERY_TIME,
		/** Intents waiting to be gossiped. */
		INTENT_QUEUE,
		/** User events waiting to be gossiped. */
		EVENT_QUEUE,
		/** Queries waiting to be gossiped. */
		QUERY_QUEUE,
		/**
		 * Number of times that this member's coordinate was reset because it was invalid.
		 */
		COORDINATE_RESETS

	}

}
