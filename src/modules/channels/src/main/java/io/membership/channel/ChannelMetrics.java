package io.membership.channel;

/**
 * Counters of a {@link StateChannel}, which are not reset when the channel is closed and
 * reopened. Thread-safe, and not intended to be implemented by applications.
 *
 * @since 0.1.0
 */
public interface ChannelMetrics {

	/** The available counters. */
	enum Counter {

		/**
		 * Bytes of changes and exchanges sent. A change counts once for each member;
		 * protocol overhead and retransmissions do not count.
		 */
		BYTES_SENT,
		/** Bytes of changes and exchanges received. */
		BYTES_RECEIVED,
		/** Changes received from other members. */
		CHANGES_RECEIVED,
		/** Exchanges initiated by this member, excluding catch-up requests. */
		EXCHANGES,
		/** Exchanges that failed because the other member was not reached. */
		EXCHANGES_FAILED,
		/**
		 * Messages that were invalid, were too large to send or accept, or belonged to no
		 * current exchange.
		 */
		REFUSED,
		/** Messages dropped because the state was stuck; an exchange recovers them. */
		OVERFLOWED,
		/**
		 * Changes that were too large or found the send queue full; the other members
		 * fetch them by an exchange.
		 */
		DEFERRED

	}

	/**
	 * Returns the value of a counter.
	 * @param counter the counter
	 * @return the count since this member first opened the channel
	 */
	long count(Counter counter);

	/**
	 * Returns the number of bytes sent so far.
	 * @return the number of bytes
	 */
	default long bytesSent() {
		return count(Counter.BYTES_SENT);
	}

	/**
	 * Returns the number of bytes received so far.
	 * @return the number of bytes
	 */
	default long bytesReceived() {
		return count(Counter.BYTES_RECEIVED);
	}

}
