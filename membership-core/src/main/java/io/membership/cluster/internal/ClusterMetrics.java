package io.membership.cluster.internal;

import io.membership.MemberStatus;
import io.membership.cluster.Cluster;
import io.membership.internal.runtime.MailboxMetrics;

/**
 * Counters and gauges of a {@link Cluster}. May be read on any thread at any time.
 */
public interface ClusterMetrics {

	/** The available counters. */
	enum Counter {

		/** Queries received for the first time. */
		QUERIES,
		/** User events that gossip did not deliver before they were too old. */
		EVENTS_TOO_OLD,
		/**
		 * Local user events that were rejected because the send queue was full, or were
		 * still queued at shutdown.
		 */
		EVENTS_NOT_SENT,
		/**
		 * Queries that were not run, because their deadline had passed or too many were
		 * waiting.
		 */
		QUERIES_SKIPPED,
		/** Snapshot writes that failed. */
		SNAPSHOT_ERRORS,
		/** Conflicts about this member's name. */
		NAME_CONFLICTS

	}

	/** Values computed on each read. */
	enum Gauge {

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

	long count(Counter counter);

	/** Lamport times are unsigned. */
	long value(Gauge gauge);

	/** As in Serf, suspected members count as alive. */
	int members(MemberStatus state);

	/**
	 * Returns the mailbox metrics of all listeners of this member, including those of its
	 * services.
	 * @return a live view of the metrics
	 */
	MailboxMetrics listeners();

}
